import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { bitnamiFamily, officialFamily } from '../../../support/model/data-definition';
import { ServerPool, splitBy, SystemDefinition } from '../../../support/model/definition';
import { UncertainCondition, Pool } from '../../../support/model/system';
import { describeShards } from '../../../support/model/words';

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
    return { form: describeShards(shards.length), conditions: shards.map(tablesCondition) };
  },
};

function shardOf({ settings, labels, name }: ServerPool): string {
  return settings.findVariable('shard.id')?.value ?? labels.shard ?? /shard-?\d+/.exec(name)?.[0] ?? '';
}

/**
 * Returns the condition for the tables of one shard. Only replicated table engines have copies, and an insert waits for
 * them only with insert_quorum.
 */
export function tablesCondition(pools: readonly Pool[]): UncertainCondition {
  const table = { unit: 'table', change: 'use replicated tables with insert_quorum' };
  return {
    missingInformation: 'clients choose the engine of each table',
    change: 'check that the tables are replicated and written with insert_quorum, then accept the finding',
    cases: [
      { when: 'with MergeTree', condition: replicatedDataCondition(pools, { ...table, copies: 1 }) },
      {
        when: 'with ReplicatedMergeTree',
        condition: replicatedDataCondition(pools, { ...table, copies: Infinity, acknowledgedBy: 1 }),
      },
      {
        when: 'with insert_quorum',
        condition: replicatedDataCondition(pools, {
          ...table,
          copies: Infinity,
          requiredCopies: 'majority',
          acknowledgedBy: 'majority',
        }),
      },
    ],
  };
}
