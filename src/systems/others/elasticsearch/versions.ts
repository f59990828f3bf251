import { UpgradeValidator } from '../../../core/changes/transition';
import { compareMinors } from '../../../core/props/version';
import { github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';
import {
  compareSeries,
  firstAfter,
  Series,
  UpgradePath,
  upgradePathValidator,
} from '../../../support/versions/upgrade-path';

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

export const ELASTICSEARCH_FEATURES: SystemFeatures = {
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
};

export const ELASTICSEARCH_SOFTWARE: Record<string, Software> = {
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
};
