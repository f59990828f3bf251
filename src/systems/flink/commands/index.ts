import { readDeclaredRun } from './changes/declared-run';
import { flinkChanges } from './changes/flink-changes';
import { FLINK_USAGE } from './cost';
import { FLINK_JOB_KIND } from './operator';
import { FLINK_PROFILE } from './profile';
import { SystemSupport } from '../../../support/system-support';

export const FLINK_SUPPORT: SystemSupport = {
  resources: {
    'flink.apache.org/FlinkDeployment': { changes: FLINK_JOB_KIND, policySuffixes: ['-leader', '-worker'] },
    'flink.apache.org/FlinkSessionJob': { changes: FLINK_JOB_KIND },
  },
  constructs: {
    flink: {
      title: 'Flink',
      type: 'stream',
      components: { leader: 'Job', worker: 'Deployment' },
      resource: 'FlinkDeployment',
      serviceSuffix: '-rest',
      compare: flinkChanges,
      isStoppedByRestart: true,
      readSources: (processor) => readDeclaredRun(processor)?.sources,
    },
  },
  usageReaders: FLINK_USAGE,
  profiles: [FLINK_PROFILE],
};
