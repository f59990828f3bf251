import { cassandraChanges } from './changes/cassandra-changes';
import { CASSANDRA_SCALING } from './changes/scaling';
import { CASSANDRA_OPERATORS } from './k8ssandra/model';
import { K8SSANDRA_RESOURCES } from './k8ssandra/resources';
import { CASSANDRA } from './model';
import { CASSANDRA_PROFILE } from './profile';
import { CASSANDRA_SETTINGS } from './settings';
import { CASSANDRA_STEPS } from './steps';
import { CASSANDRA_FEATURES, CASSANDRA_SOFTWARE } from './versions';
import { SystemSupport } from '../../../support/system-support';
import { MEDUSA_BACKUPS } from '../k8ssandra/backup-schedule';

export const CASSANDRA_SUPPORT: SystemSupport = {
  server: { model: CASSANDRA, settings: CASSANDRA_SETTINGS, steps: CASSANDRA_STEPS, features: CASSANDRA_FEATURES },
  software: CASSANDRA_SOFTWARE,
  operators: [CASSANDRA_OPERATORS],
  resources: K8SSANDRA_RESOURCES,
  constructs: {
    cassandra: {
      title: 'Cassandra',
      type: 'data',
      components: { node: 'StatefulSet' },
      resource: 'K8ssandraCluster',
      serviceSuffix: '',
      compare: cassandraChanges,
      manualScaling: CASSANDRA_SCALING,
      readsZoneOfPod: (variables) => variables.includes('ZONE_LABEL') && !variables.includes('READS_NODE'),
    },
  },
  profiles: [CASSANDRA_PROFILE],
  backupSchedule: MEDUSA_BACKUPS,
};
