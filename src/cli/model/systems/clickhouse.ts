import { bitnamiFamily, officialFamily } from '../data-definition';
import { ServerPool, splitBy, SystemDefinition } from '../definition';
import { replicatedDataPart } from '../parts/replicated-data';
import { UncertainPart, Pool } from '../system';
import { describeShards } from '../words';

export const CLICKHOUSE: SystemDefinition = {
  engine: 'clickhouse',
  title: 'ClickHouse',
  sources: [
    'https://clickhouse.com/docs/engines/table-engines/mergetree-family/replication',
    'https://clickhouse.com/docs/reference/settings/session-settings/insert-quorum',
  ],
  images: /^clickhouse(-server)?$/,
  signs: { name: /clickhouse/, ports: [8123], command: /clickhouse[- ]server\s/ },
  data: {
    folders: [{ variables: ['CLICKHOUSE_DATA_DIR'], pattern: /(?:<path>|^path: *["']?)([^\s"'<]+)/m, ambiguous: true }],
    families: [
      officialFamily(
        ['library/clickhouse', 'clickhouse/clickhouse-server', 'yandex/clickhouse-server'],
        '/var/lib/clickhouse',
      ),
      bitnamiFamily(['clickhouse'], '/bitnami/clickhouse/data'),
    ],
  },
  roleOf: ({ names, command }) =>
    /\bkeeper\b/.test(names) || /clickhouse[- ]keeper\s/.test(command) ? undefined : 'server',

  design(servers) {
    const shards = splitBy(servers, shardOf);
    return { form: describeShards(shards.length), parts: shards.map(tablesPart) };
  },
};

function shardOf({ settings, labels, name }: ServerPool): string {
  return settings.variable('shard.id')?.value ?? labels.shard ?? /shard-?\d+/.exec(name)?.[0] ?? '';
}

/**
 * The servers of one shard. Only replicated table engines have copies, and an insert waits for them only with
 * insert_quorum.
 */
export function tablesPart(pools: readonly Pool[]): UncertainPart {
  const table = { of: 'table', change: 'use replicated tables with insert_quorum' };
  return {
    missing: 'clients choose the engine of each table',
    change: 'check that the tables are replicated and written with insert_quorum, then accept the finding',
    cases: [
      { when: 'with MergeTree', part: replicatedDataPart(pools, { ...table, copies: 1 }) },
      {
        when: 'with ReplicatedMergeTree',
        part: replicatedDataPart(pools, { ...table, copies: Infinity, acknowledgedBy: 1 }),
      },
      {
        when: 'with insert_quorum',
        part: replicatedDataPart(pools, { ...table, copies: Infinity, needs: 'majority', acknowledgedBy: 'majority' }),
      },
    ],
  };
}
