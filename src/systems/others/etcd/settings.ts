import { allOf, isRaised, isWithin, keepsRatio, OFF_IS_SAFER } from '../../../support/settings/comparisons';
import { lowersDurability, needsReview, SettingsTable } from '../../../support/settings/table';

export const ETCD_SETTINGS: SettingsTable = {
  // also https://etcd.io/docs/v3.6/op-guide/maintenance/
  manual: 'https://etcd.io/docs/v3.6/op-guide/configuration/',
  program: /^etcd$/,
  prefix: /^etcd\./,
  folders: 'data-dir wal-dir',
  rules: [
    {
      names: 'unsafe-no-fsync=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('a crash of the node loses acknowledged writes, and can corrupt the database'),
    },
    {
      names: 'force-new-cluster=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability('each member leaves the cluster when it starts, and continues alone'),
    },
    {
      names: 'quota-backend-bytes=2147483648',
      isHarmless: isRaised(),
      harm: needsReview('a larger database refuses all writes', 'check its size with etcdctl endpoint status'),
    },
    { names: 'auto-compaction-*', harm: needsReview('the server may delete revisions that clients still read') },
    {
      names: 'heartbeat-interval election-timeout',
      isHarmless: allOf(isWithin(1, 50_000), keepsRatio('heartbeat-interval=100', 'election-timeout=1000', 5)),
      harm: needsReview('the election timeout must be at least five heartbeats, and at most 50 s'),
    },
    { names: 'max-request-bytes=1572864 max-txn-ops=128', isHarmless: isRaised() },
  ],
  harmless: `
    logger debug metrics listen-metrics-urls enable-pprof
    grpc-keepalive-* snapshot-count max-concurrent-streams warning-*-duration`,
};
