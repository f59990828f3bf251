/*
 * The names that suggest whether a chart, an image, a kind or a file involves data. A name that is wrongly matched as
 * data only adds a line of output. A wrong entry among the charts without data would hide data loss, so that list
 * matches only whole names.
 */

/** Names that are distinct enough to be found inside of another name. */
const DISTINCT_NAMES = new RegExp(
  [
    // relational databases
    'postgres|postgis|pgvecto|pgstac|timescale|cnpg|cloudnative-?pg|spilo|patroni|stackgres|supabase',
    'mysql|mariadb|percona|galera|vitess|mssql|sqlserver|sqlite|cockroach|yugabyte|spanner|database|datastore',
    // other databases, and search
    'mongo|cassandra|ssandra|scylla|couchbase|neo4j|aerospike|redis|valkey|dragonfly|zookeeper|etcd|tikv|firestore|bigtable',
    'clickhouse|bigquery|redshift|druid|pinot|starrocks|elasticsearch|elasticache|opensearch|meilisearch|typesense|qdrant|weaviate|milvus',
    // messages and streams
    'kafka|strimzi|confluent|redpanda|pulsar|rabbitmq|activemq|artemis|rocketmq|emqx|mosquitto|jetstream|servicebus|eventbus|eventhub|pubsub|kinesis|flink',
    // storage and backups
    'storage|filesystem|filestore|bucket|minio|seaweedfs|juicefs|longhorn|openebs|linstor|piraeus|topolvm|portworx|provisioner',
    'snapshot|backup|restore|velero|volsync|kopia|restic|k8up|barman|versity',
    // applications whose charts have a volume or a database by default
    'openbao|vaultwarden|victoria|harbor|gitea|gitlab|forgejo|jenkins|artifactory|sonarqube|nextcloud|wordpress|keycloak|airflow|jupyterhub',
    'immich|jellyfin|minecraft|mlflow|n8n|windmill',
  ].join('|'),
);

/** Names that count only as a whole word. */
const WHOLE_WORD_NAMES =
  /^((?!pdb$)[a-z]*db|dbs|pg|pgo|pxc|sql|rds|nats|sqs|queues?|topics?|vault|consul|solr|eck|loki|mimir|thanos|tempo|nexus|sentry|garage|s3|efs|ebs|nfs|smb|zfs|lvm|csi|ceph|rook|pv|pvcs?|volumes?|disks?|migrat(e|ions?))$/;

/** Tools that have the name of a system, and only read from it. */
const READER_SUFFIX = /(exporter|[-_]ui|[-_]dashboards?)$/;

/**
 * Whether a name contains that of a database, a broker or a kind of storage: `orders-db`, `SQLInstance`,
 * `apps/redis/values.yaml`.
 */
export function suggestsData(name: string): boolean {
  if (READER_SUFFIX.test(name)) return false;
  const words = name
    .replace(/([a-z\d])([A-Z])|([A-Z])(?=[A-Z][a-z])/g, (_, lower, upper, last) =>
      last === undefined ? `${lower} ${upper}` : `${last} `,
    )
    .toLowerCase()
    .split(/[^a-z\d]+/);
  return DISTINCT_NAMES.test(name.toLowerCase()) || words.some((word) => WHOLE_WORD_NAMES.test(word));
}

/**
 * Public charts that keep no data with their default values, and whose removal deletes none. Operators of databases,
 * storage drivers and GitOps tools are not among them, because other objects depend on their CRDs.
 */
const CHARTS_WITHOUT_DATA = new Set(
  [
    // routes and networks
    'ingress-nginx nginx-ingress traefik contour haproxy-ingress gateway-helm kgateway istiod oauth2-proxy',
    'aws-load-balancer-controller metallb cilium tigera-operator multus coredns node-local-dns external-dns',
    'cloudflared cloudflare-tunnel cloudflare-tunnel-ingress-controller tailscale-operator',
    // certificates and secrets
    'cert-manager trust-manager kubelet-csr-approver external-secrets sealed-secrets vault-secrets-operator',
    'secrets-store-csi-driver reflector reloader',
    // collectors of metrics and logs
    'metrics-server kube-state-metrics prometheus-adapter node-problem-detector alloy promtail k8s-monitoring',
    'fluent-bit opentelemetry-collector opentelemetry-operator victoria-logs-collector datadog falco tetragon',
    // scheduling and nodes
    'descheduler cluster-autoscaler vpa vertical-pod-autoscaler goldilocks kured node-feature-discovery',
    'nvidia-device-plugin aws-node-termination-handler spegel gatekeeper',
  ].flatMap((names) => names.split(' ')),
);

export function isChartWithoutData(chart: string): boolean {
  return CHARTS_WITHOUT_DATA.has(chart) || chart.endsWith('-exporter');
}
