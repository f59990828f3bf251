import { UpgradeValidator } from '../../../core/changes/transition';
import { github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';
import { compareSeries, parseSeries, Series } from '../../../support/versions/upgrade-path';

const cloudNativePg = (version: string) => ({
  program: 'CloudNativePG',
  since: version,
  source: github(`cloudnative-pg/cloudnative-pg/blob/v${version}.0/api/v1/cluster_types.go`),
});

/**
 * https://www.postgresql.org/docs/current/upgrading.html: each major version has its own format of data. Before 10, the
 * first two numbers are the major version.
 */
const postgresqlUpgrade: UpgradeValidator = (from, to) => {
  const [before, after] = [from.version, to.version].map(parseSeries);
  const major = ([first, second]: Series) => (first >= 10 ? `${first}` : `${first}.${second}`);
  if (!before || !after || major(before) === major(after)) return [];
  const impossible = compareSeries(after, before) < 0;
  return [
    {
      got: `version ${from.version} -> ${to.version}`,
      expected: `PostgreSQL ${major(before)}, because the server does not start on the data of another major version`,
      change: impossible
        ? `keep the version, or copy the data with pg_dump into a new installation. If ${major(before)} never started, let this rule through`
        : 'copy the data with pg_dump into a new installation; or stop the server, run pg_upgrade, and then let this rule through',
      impossible,
    },
  ];
};

export const POSTGRESQL_FEATURES: SystemFeatures = {
  features: [
    {
      name: 'ANY 1 (*)',
      since: '10',
      instead: '*',
      written: /synchronous_standby_names\W+ANY\s+\d/i,
      source: 'https://www.postgresql.org/docs/release/10.0/',
    },
    {
      name: 'synchronous_node_count',
      program: 'Patroni',
      since: '2.0',
      source: github('patroni/patroni/blob/master/docs/releases.rst'),
    },
    {
      name: 'enable_pod_antiaffinity',
      aliases: ['pod_antiaffinity_topology_key'],
      program: "Zalando's operator",
      since: '1.2',
      source: github('zalando/postgres-operator/tree/v1.2.0/pkg/apis/acid.zalan.do/v1'),
    },
    { name: 'failoverQuorum', ...cloudNativePg('1.28') },
    { name: 'postgresql.synchronous', ...cloudNativePg('1.24') },
    { name: 'enablePDB', ...cloudNativePg('1.23') },
    { name: 'primaryUpdateMethod', ...cloudNativePg('1.15') },
  ],
  // Patroni had its synchronous modes before it supported Kubernetes, and CloudNativePG its affinity before its API
  inAllVersions: `
      fsync synchronous_commit synchronous_standby_names pg_stat_replication pg_dumpall
      synchronous_mode synchronous_mode_strict patronictl --set bootstrap.dcs
      POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS num.synchronous.replicas synchronous.commit.mode replication.mode node.type
      master.host primary.host affinity.podAntiAffinityType affinity.topologyKey`,
};

export const POSTGRESQL_SOFTWARE: Record<string, Software> = {
  postgresql: {
    upgrade: postgresqlUpgrade,
    patchDowngrade: { outcome: 'starts', source: 'https://www.postgresql.org/docs/current/upgrading.html' },
    hasManagedStandby: true,
  },
};
