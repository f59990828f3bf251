import { quorumCondition } from '../../../support/model/conditions/quorum';
import { bitnamiFamily, singleFolderFamily, OFFICIAL_IMAGE } from '../../../support/model/data-definition';
import { SystemDefinition } from '../../../support/model/definition';
import { moreOf, SystemSteps } from '../../../support/model/procedure';

export const CLICKHOUSE_KEEPER: SystemDefinition = {
  engine: 'clickhouse-keeper',
  title: 'ClickHouse Keeper',
  sources: [
    'https://github.com/ClickHouse/ClickHouse/blob/01700078d9717ae3f9b4e32b7e2f571574ec881a/docs/en/operations/clickhouse-keeper.md#recovering-after-losing-quorum',
  ],
  images: /^clickhouse-keeper$/,
  signs: { name: /\bkeeper\b/, ports: [9181, 9234], command: /clickhouse[- ]keeper\s/ },
  data: {
    folders: [{ pattern: /\blog_storage_path(?:>|: *["']?)([^\s"'<]+)/ }],
    families: [
      singleFolderFamily(OFFICIAL_IMAGE, ['clickhouse/clickhouse-keeper']),
      bitnamiFamily(['clickhouse-keeper'], '/bitnami/clickhouse-keeper'),
    ],
  },
  roleOf: () => 'server',
  design: (servers) => ({ conditions: [quorumCondition(servers)] }),
};

/** Source: https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper#recovering-after-losing-quorum */
export const CLICKHOUSE_KEEPER_STEPS: SystemSteps = {
  withoutOperator: [
    {
      clause: moreOf('servers'),
      steps: ({ clause }) => ({
        members: [
          'add one server to the raft_configuration of all servers, start it, and wait until it is a follower',
          `repeat that until you ${clause}, because several empty servers can elect an empty leader`,
        ],
      }),
    },
  ],
};
