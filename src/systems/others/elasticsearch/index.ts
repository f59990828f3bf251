import { ECK } from './eck';
import { ELASTICSEARCH } from './model';
import { OPENSEARCH_OPERATOR } from './opensearch-operator';
import { UpgradeValidator } from '../../../core/changes/transition';
import { compareMinors } from '../../../core/props/version';
import { moreOf, SystemSteps } from '../../../support/model/procedure';
import { isRaised } from '../../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../../support/settings/table';
import { SettingsFields, SystemSupport } from '../../../support/system-support';
import { github } from '../../../support/versions/feature';
import {
  compareSeries,
  firstAfter,
  Series,
  UpgradePath,
  upgradePathValidator,
} from '../../../support/versions/upgrade-path';

/** Elasticsearch and OpenSearch. */
const ELASTICSEARCH_SETTINGS: SettingsTable = {
  manual: 'https://www.elastic.co/docs/reference/elasticsearch/configuration-reference',
  program: /^(elasticsearch|opensearch|eswrapper)$/,
  prefix: /^(elasticsearch|opensearch|es\.setting)\./,
  folders: 'path.data data_dir',
  rules: [
    {
      names: 'node.roles node.data node.master',
      harm: needsReview('a node that loses a role refuses to start with its shards', 'move them away first'),
    },
    {
      names: 'cluster.name cluster.initial_master_nodes cluster.initial_cluster_manager_nodes discovery.type',
      harm: needsReview('the nodes may not find their cluster, or form a second one'),
    },
    {
      names: `
        cluster.max_shards_per_node=1000 search.max_buckets=65536 indices.query.bool.max_clause_count=1024
        http.max_content_length=100mb`,
      isHarmless: isRaised(),
    },
  ],
  harmless: `
    logger.* thread_pool.*.queue_size indices.memory.* indices.*.cache.size indices.recovery.max_*
    cluster.routing.allocation.node_concurrent_* cluster.routing.allocation.cluster_concurrent_rebalance
    search.default_search_timeout transport.connect_timeout http.compression script.max_compilations_rate
    xpack.monitoring.collection.enabled ingest.geoip.downloader.enabled`,
};

/** Source: https://www.elastic.co/docs/deploy-manage/distributed-architecture/discovery-cluster-formation */
const ELASTICSEARCH_STEPS: SystemSteps = {
  copyTool: 'a snapshot',

  withoutOperator: [
    {
      clause: moreOf('servers|masters|members'),
      steps: ({ clause }) => ({
        prepare: [
          'set discovery.seed_hosts, and remove discovery.type: single-node and cluster.initial_master_nodes, with which new servers form another cluster',
        ],
        members: [clause],
      }),
    },
  ],
};

/**
 * https://www.elastic.co/docs/deploy-manage/upgrade/deployment-or-cluster/upgrade-717: the last minor version leads to
 * the next major version. 9.0 is the exception, which only 8.18 leads to.
 */
const ELASTICSEARCH_LAST_MINORS: Series[] = [
  [5, 6],
  [6, 8],
  [7, 17],
  [8, 19],
];
const ELASTICSEARCH_UPGRADES: UpgradePath = {
  title: 'Elasticsearch',
  furthestStep(from, to) {
    if (compareSeries(to, [9, 0]) === 0 && compareSeries(from, [7, 17]) >= 0) return firstAfter(from, [[8, 18]]);
    return firstAfter(from, ELASTICSEARCH_LAST_MINORS);
  },
};
const elasticsearchUpgrade: UpgradeValidator = (from, to) =>
  /^v?8\.19\b/.test(from.version) && /^v?9\.0\b/.test(to.version)
    ? [
        {
          got: `version ${from.version} -> ${to.version}`,
          expected: 'Elasticsearch 9.1 or later, because 9.0 is older than 8.19',
          change: 'upgrade to 9.1 or later',
          impossible: true,
        },
      ]
    : upgradePathValidator(ELASTICSEARCH_UPGRADES)(from, to);

/** https://docs.opensearch.org/3.8/migrate-or-upgrade/rolling-upgrade/: 3.x needs 2.19. */
const OPENSEARCH_UPGRADES: UpgradePath = {
  title: 'OpenSearch',
  newestMinors: { 1: 3, 2: 19 },
  furthestStep: (from) => firstAfter(from, [[2, 19]]),
};

const OPENSEARCH_FIELDS: SettingsFields = {
  engine: 'elasticsearch',
  config: 'general.additionalConfig nodePools.*.additionalConfig',
};

export const ELASTICSEARCH_SUPPORT: SystemSupport = {
  server: {
    model: ELASTICSEARCH,
    settings: ELASTICSEARCH_SETTINGS,
    steps: ELASTICSEARCH_STEPS,
    features: {
      forks: { opensearch: () => '7.10.2' },
      features: [
        {
          name: 'discovery.seed_hosts',
          aliases: ['cluster.initial_master_nodes'],
          since: '7.0',
          source: 'https://www.elastic.co/guide/en/elasticsearch/reference/7.0/breaking-changes-7.0.html',
        },
        {
          name: 'node.roles',
          since: '7.9',
          written: /^\s*node\.roles\b/m,
          source: github('elastic/elasticsearch/issues/66409'),
        },
        {
          name: 'node.master',
          aliases: ['node.data'],
          until: '8.0',
          written: /^\s*node\.(?:master|data)\b/m,
          source: github('elastic/elasticsearch/pull/71163'),
        },
        {
          name: 'discovery.zen.ping.unicast.hosts',
          until: '8.0',
          source: 'https://www.elastic.co/guide/en/elasticsearch/reference/8.0/migrating-8.0.html',
        },
      ],
      inAllVersions:
        'discovery.type cluster.routing.allocation.awareness.attributes cluster.hosts is.dedicated.node node.type',
    },
  },
  software: {
    elasticsearch: {
      upgrade: elasticsearchUpgrade,
      // servers before 7.2 don't check, but downgrades were never supported
      patchDowngrade: {
        outcome: (_, to) => (compareMinors(to, '7.2') < 0 ? 'unknown' : 'refuses'),
        source: 'https://github.com/elastic/elasticsearch/pull/41731',
      },
    },
    opensearch: {
      upgrade: upgradePathValidator(OPENSEARCH_UPGRADES),
      patchDowngrade: { outcome: 'refuses', source: 'https://github.com/opensearch-project/OpenSearch/issues/2405' },
    },
  },
  operators: [ECK, OPENSEARCH_OPERATOR],
  resources: {
    'elasticsearch.k8s.elastic.co/Elasticsearch': {
      settings: { engine: 'elasticsearch', config: 'nodeSets.*.config' },
      versions: [{ path: 'spec.version', system: 'elasticsearch' }],
    },
    'opensearch.opster.io/OpenSearchCluster': {
      settings: OPENSEARCH_FIELDS,
      versions: [{ path: 'spec.general.version', system: 'opensearch' }],
    },
    'opensearch.org/OpenSearchCluster': {
      settings: OPENSEARCH_FIELDS,
      versions: [{ path: 'spec.general.version', system: 'opensearch' }],
    },
  },
  withoutProfile: [
    { names: ['elasticsearch', 'elastic'], title: 'Elasticsearch', operator: 'Elastic Cloud on Kubernetes' },
    { names: ['opensearch'], title: 'OpenSearch', operator: 'the OpenSearch operator' },
  ],
};
