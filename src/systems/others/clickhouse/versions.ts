import { github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';

const altinity = (version: string) => ({
  program: "Altinity's operator",
  since: version,
  source: github(`Altinity/clickhouse-operator/tree/${version}.0/pkg/apis/clickhouse.altinity.com/v1`),
});

const CLICKHOUSE_UPGRADE = 'https://clickhouse.com/docs/operations/update';

export const CLICKHOUSE_FEATURES: SystemFeatures = {
  features: [
    {
      name: 'DETACH TABLE, ATTACH TABLE ... AS REPLICATED, SYSTEM RESTORE REPLICA',
      since: '24.12',
      instead:
        'stop its writers, create a ReplicatedMergeTree table with the same columns and keys, fill that with ALTER TABLE ... ATTACH PARTITION ... FROM, and swap the names',
      source: github('ClickHouse/ClickHouse/pull/65401'),
    },
    {
      name: 'BACKUP and RESTORE',
      since: '22.8',
      instead: 'clickhouse-backup',
      source: github('ClickHouse/ClickHouse/issues/50885'),
    },
    { name: 'podDistribution ShardAntiAffinity with topologyKey', ...altinity('0.16') },
    { name: 'podDistribution ShardAntiAffinity', ...altinity('0.8') },
  ],
  inAllVersions: 'ClickHouse MergeTree insert_quorum SYSTEM SYNC REPLICA shard.id',
};

export const CLICKHOUSE_KEEPER_FEATURES: SystemFeatures = {
  features: [
    {
      name: 'podDistribution ShardAntiAffinity',
      ...altinity('0.24'),
      source: github('Altinity/clickhouse-operator/tree/release-0.24.0/pkg/model/chk/normalizer'),
    },
  ],
  inAllVersions: 'raft_configuration',
};

export const CLICKHOUSE_SOFTWARE: Record<string, Software> = {
  'clickhouse': {
    patchDowngrade: { outcome: 'unknown', source: CLICKHOUSE_UPGRADE },
  },
  'clickhouse-keeper': {
    patchDowngrade: { outcome: 'unknown', source: CLICKHOUSE_UPGRADE },
  },
};
