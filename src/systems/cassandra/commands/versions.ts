import { UpgradeProblem, UpgradeValidator } from '../../../core/changes/transition';
import { compareMinors, majorOf, minorOf } from '../../../core/props/version';
import { github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';
import { TESTED_CASSANDRA_MINORS } from '../cassandra-version';

/**
 * Reports downgrades, skipped major versions and untested upgrades. A member can't read the files of a newer minor
 * version, and a major version reads only those of the one before.
 */
const cassandraTransition: UpgradeValidator = ({ version: from }, { version: to }) => {
  const objection = (expected: string, change: string): UpgradeProblem[] => [
    { got: `version ${from} -> ${to}`, expected, change },
  ];
  const direction = compareMinors(to, from);
  if (direction < 0) {
    return objection(
      `Cassandra ${minorOf(from)} or later, because older members can't read its files`,
      `keep the version, or create a new cluster. If no member has started with ${minorOf(from)}, let this rule through`,
    ).map((problem) => ({ ...problem, impossible: true }));
  }
  if (majorOf(to) > majorOf(from) + 1) {
    return objection('one major version at a time', `upgrade to Cassandra ${majorOf(from) + 1} first`);
  }
  if (direction === 0 || TESTED_CASSANDRA_MINORS.some((tested) => compareMinors(to, `${tested}.0`) <= 0)) return [];
  return objection(
    `Cassandra ${minorOf(from)}, because this library has not tested the upgrade to ${minorOf(to)}, and there is no way back`,
    'keep the version, or follow its upgrade notes on a copy of the cluster first, and then let this rule through',
  );
};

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
