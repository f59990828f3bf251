import { cassandraTransition } from './transition';
import { github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';

export const CASSANDRA_FEATURES: SystemFeatures = {
  features: [
    {
      name: 'write_consistency_levels_disallowed',
      since: '4.1',
      source: 'https://cassandra.apache.org/_/blog/Apache-Cassandra-4.1-Features-Guardrails-Framework.html',
    },
    {
      name: 'nodeAffinityLabels',
      program: 'cass-operator',
      since: '1.6',
      source: github('k8ssandra/cass-operator/tree/v1.6.0/operator/pkg/apis/cassandra/v1beta1'),
    },
  ],
  inAllVersions: 'ALTER KEYSPACE QUORUM system_auth UN seeds dc datacenter rack',
};

export const CASSANDRA_SOFTWARE: Record<string, Software> = {
  cassandra: {
    upgrade: cassandraTransition,
    hasVersionAnnotations: true,
    // an SSTable format differs from the others of its series only in ways that older servers can read
    patchDowngrade: {
      outcome: 'starts',
      source:
        'https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/io/sstable/format/Version.java',
    },
  },
  scylladb: {
    // its rollback is only for an upgrade that has not reached all nodes
    patchDowngrade: {
      outcome: 'unknown',
      source:
        'https://docs.scylladb.com/manual/master/upgrade/upgrade-guides/upgrade-guide-from-2026.x.y-to-2026.x.z.html',
    },
  },
};
