import { quorumCondition } from '../../../support/model/conditions/quorum';
import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { bitnamiFamily, singleFolderFamily, OFFICIAL_IMAGE } from '../../../support/model/data-definition';
import { mergedSettings, splitBy, SystemDefinition } from '../../../support/model/definition';
import { Settings } from '../../../support/model/read/settings';
import { SystemDesign, Pool } from '../../../support/model/system';

/** Elasticsearch and OpenSearch. */
export const ELASTICSEARCH: SystemDefinition = {
  engine: 'elasticsearch',
  title: 'Elasticsearch',
  sources: [
    'https://www.elastic.co/docs/deploy-manage/production-guidance/availability-and-resilience/resilience-in-small-clusters',
    'https://docs.opensearch.org/latest/tuning-your-cluster/',
  ],
  images: /^(elasticsearch(-oss)?|opensearch|opendistro-for-elasticsearch)$/,
  signs: {
    name: /elasticsearch|opensearch/,
    ports: [9300],
    command: /bin\/(elasticsearch|opensearch)(\s|$)/,
    variable: /^discovery\.(seed_hosts|type)$/,
  },
  data: {
    folders: [
      {
        variables: ['path.data', 'ELASTICSEARCH_DATA_DIR', 'OPENSEARCH_DATA_DIR'],
        pattern: /(?:\bpath\.data ?[=:]|^path:\n(?:[ \t]+.*\n)*?[ \t]+data:)\s*["']?([^\s"']+)/m,
      },
    ],
    families: [
      singleFolderFamily(
        OFFICIAL_IMAGE,
        ['library/elasticsearch', 'elasticsearch/elasticsearch', 'elasticsearch/elasticsearch-oss'],
        '/usr/share/elasticsearch/data',
      ),
      singleFolderFamily(OFFICIAL_IMAGE, ['opensearchproject/opensearch'], '/usr/share/opensearch/data', 'opensearch'),
      bitnamiFamily(['elasticsearch'], '/bitnami/elasticsearch/data'),
      bitnamiFamily(['opensearch'], '/bitnami/opensearch/data', 'opensearch'),
    ],
    firstStartVariables: /^OPENSEARCH_INITIAL_ADMIN_PASSWORD$/,
  },
  peerSettings: ['discovery.seed.hosts', 'cluster.hosts', 'discovery.zen.ping.unicast.hosts'],
  statelessRoles: ['coordinating node', 'other node'],
  roleOf: ({ settings }) => nodeRole(readNodeRoles(settings)),

  design(nodes) {
    const isZoneAware = /zone/.test(
      mergedSettings(nodes).get('cluster.routing.allocation.awareness.attributes')?.value ?? '',
    );
    const design = searchClusterDesign(
      nodes.map((pool) => ({ pool, roles: readNodeRoles(pool.settings) })),
      isZoneAware,
    );
    return { ...design, ...(nodes[0].image.includes('opensearch') && OPENSEARCH) };
  },
};

export const OPENSEARCH = { engine: 'opensearch', title: 'OpenSearch' };

/** Returns the roles in a node's settings. A node without the setting has all roles. */
export function readNodeRoles(settings: Settings): string[] {
  const listed =
    settings.findVariable('is.dedicated.node')?.value === 'no'
      ? undefined
      : settings.get('node.roles', 'node.type')?.value;
  if (listed !== undefined && listed !== '-') {
    return listed.match(/\w+/g)?.filter((role) => role !== 'coordinating') ?? [];
  }
  return ['master', 'data'].filter((role) => settings.get(`node.${role}`)?.value !== 'false');
}

const isMaster = (role: string) => role === 'master' || role === 'cluster_manager';
const isData = (role: string) => role.startsWith('data');

export function nodeRole(roles: readonly string[]): string {
  if (roles.some(isMaster)) return roles.some(isData) ? 'server' : 'master';
  if (roles.some(isData)) return 'data node';
  return roles.length === 0 ? 'coordinating node' : 'other node';
}

/**
 * Returns the conditions for the data tiers, the masters and the coordinating nodes. An index has one replica by
 * default, in the same data tier, and accepts writes while one copy is left.
 */
export function searchClusterDesign(
  nodes: readonly { pool: Pool; roles: readonly string[] }[],
  isZoneAware: boolean,
): SystemDesign {
  const poolsWhere = (test: (roles: readonly string[]) => boolean) =>
    nodes.filter(({ roles }) => test(roles)).map(({ pool }) => pool);
  const tiers = ['data_content', 'data_hot', 'data_warm', 'data_cold'].map((tier) =>
    poolsWhere((roles) => roles.includes(tier) || roles.includes('data')),
  );
  const distinctTiers = splitBy(
    tiers.filter((pools) => pools.length > 0),
    (pools) => pools.map(({ name }) => name).join(),
  ).map(([pools]) => pools);
  const [masters, coordinators] = [
    poolsWhere((roles) => roles.some(isMaster)),
    poolsWhere((roles) => roles.length === 0),
  ];
  return {
    conditions: [
      ...distinctTiers.map((pools) =>
        replicatedDataCondition(pools, {
          unit: 'shard',
          copies: 2,
          racks: isZoneAware ? 'zone' : undefined,
          change: 'keep one replica of each index',
        }),
      ),
      ...(masters.length > 0 ? [quorumCondition(masters)] : []),
      ...(coordinators.length > 0 ? [statelessCondition(coordinators)] : []),
    ],
  };
}
