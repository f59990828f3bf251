import { sparkChanges } from './changes';
import { readStream } from './changes/stream';
import { executorsOfDriver, SPARK_USAGE } from './cost';
import { APPLICATION_KIND, SCHEDULE_KIND } from './operator';
import { SPARK_PROFILE, SPARK_STREAMING_PROFILE } from './profile';
import { SystemSupport } from '../../../support/system-support';

export const SPARK_SUPPORT: SystemSupport = {
  resources: {
    'sparkoperator.k8s.io/ScheduledSparkApplication': { changes: SCHEDULE_KIND },
    'sparkoperator.k8s.io/SparkApplication': { changes: APPLICATION_KIND },
  },
  constructs: {
    spark: {
      title: 'Spark',
      type: 'batch',
      compare: sparkChanges,
      isStoppedByRestart: true,
      readSources: (processor) => readStream(processor)?.sources,
    },
  },
  usageReaders: SPARK_USAGE,
  profiles: [SPARK_STREAMING_PROFILE, SPARK_PROFILE],
  findLaunchedPods: executorsOfDriver,
};
