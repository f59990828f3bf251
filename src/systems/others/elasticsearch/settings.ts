import { isRaised } from '../../../support/settings/comparisons';
import { needsReview, SettingsTable } from '../../../support/settings/table';

/** Elasticsearch and OpenSearch. */
export const ELASTICSEARCH_SETTINGS: SettingsTable = {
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
