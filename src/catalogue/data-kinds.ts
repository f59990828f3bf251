import { kindOf, KubeObject } from '../core/manifests/kube-object';

/**
 * Custom resources that are a data system, or data in it. Their operators' reactions to changes were not looked up, but each operator deletes
 * what it created when the resource is deleted.
 * Sources: the definitions that each project publishes, from which group and kinds are copied.
 */
const DATA_KINDS: Record<string, string> = {
  'acid.zalan.do': 'postgresql',
  'cassandra.datastax.com': 'CassandraDatacenter',
  'ceph.rook.io': 'CephBlockPool CephCluster CephFilesystem CephObjectStore',
  'clickhouse-keeper.altinity.com': 'ClickHouseKeeperInstallation',
  'clickhouse.altinity.com': 'ClickHouseInstallation',
  'cluster.redpanda.com': 'Redpanda Topic',
  'databases.spotahome.com': 'RedisFailover',
  'elasticsearch.k8s.elastic.co': 'Elasticsearch',
  'flink.apache.org': 'FlinkDeployment FlinkSessionJob FlinkStateSnapshot',
  'k8s.mariadb.com': 'MariaDB',
  'k8ssandra.io': 'K8ssandraCluster',
  'kafka.banzaicloud.io': 'KafkaCluster KafkaTopic',
  'milvus.io': 'Milvus',
  'minio.min.io': 'Tenant',
  'mongodbcommunity.mongodb.com': 'MongoDBCommunity',
  'mysql.oracle.com': 'InnoDBCluster',
  'opensearch.opster.io': 'OpenSearchCluster',
  'opensearch.org': 'OpenSearchCluster',
  'operator.etcd.io': 'EtcdCluster',
  'pingcap.com': 'TidbCluster',
  'platform.confluent.io': 'KRaftController Kafka KafkaTopic Zookeeper',
  'postgres-operator.crunchydata.com': 'PostgresCluster',
  'postgresql.cnpg.io': 'Cluster Database',
  'psmdb.percona.com': 'PerconaServerMongoDB',
  'pxc.percona.com': 'PerconaXtraDBCluster',
  'rabbitmq.com': 'Queue RabbitmqCluster Vhost',
  'redis.redis.opstreelabs.in': 'Redis RedisCluster RedisReplication',
  'scylla.scylladb.com': 'ScyllaCluster ScyllaDBCluster ScyllaDBDatacenter',
  'solr.apache.org': 'SolrCloud',
  'valkey.io': 'ValkeyCluster ValkeyNode',
  'zookeeper.pravega.io': 'ZookeeperCluster',
};

const KINDS = new Set(
  Object.entries(DATA_KINDS).flatMap(([group, kinds]) => kinds.split(' ').map((kind) => `${group}/${kind}`)),
);

/** Whether the object is a data system of a known operator, or data in such a system. */
export function holdsData(object: KubeObject): boolean {
  return KINDS.has(kindOf(object));
}

/** Groups for networks, certificates, secrets, policies, autoscaling, delivery and batch work, and their subgroups. */
const GROUPS_WITHOUT_DATA = new RegExp(
  `(^|\\.)(${[
    'k8s.io',
    'x-k8s.io',
    'cert-manager.io',
    'external-secrets.io',
    'bitnami.com',
    'onepassword.com',
    'secrets.hashicorp.com',
    'istio.io',
    'linkerd.io',
    'cilium.io',
    'projectcalico.org',
    'traefik.io',
    'traefik.containo.us',
    'metallb.io',
    'konghq.com',
    'envoyproxy.io',
    'networking.gke.io',
    'cloud.google.com',
    'monitoring.googleapis.com',
    'k8s.aws',
    'karpenter.sh',
    'keda.sh',
    'kyverno.io',
    'gatekeeper.sh',
    'fluxcd.io',
    'flagger.app',
    'argoproj.io',
    'tekton.dev',
    'skaffold',
    'opentelemetry.io',
    'route.openshift.io',
    'security.openshift.io',
    'monitoring.coreos.com',
    'azmonitoring.coreos.com',
    'grafana.integreatly.org',
    'kubeflow.org',
    'volcano.sh',
    'sparkoperator.k8s.io',
    'spark.apache.org',
    'flink.apache.org',
    'barmancloud.cnpg.io',
  ]
    .join('|')
    .replaceAll('.', '\\.')})$`,
);

/** The exceptions in those groups. */
const WITH_DATA = /^(Prometheus|Alertmanager|ThanosRuler|Grafana|EventBus)$/;

/** The resources of database operators that configure a system, or are data in a system which has its own resource. */
const PARTS =
  /(Topic|Database|Queue|Vhost|Node|NodePool|User|Role|[Rr]olebinding|Permission|Policy|Exchange|Binding|Backup|BackupSchedule|Schedule|Restore|RestoreJob|Task|Pooler|Rebalance|Connect|Connector|Bridge|MirrorMaker2|ImageCatalog|Publication|Subscription|Grant|Kibana|RestClass|PodSet)$/;

const OPERATOR_GROUPS = [
  ...Object.keys(DATA_KINDS),
  'kafka.strimzi.io',
  'core.strimzi.io',
  'medusa.k8ssandra.io',
  'control.k8ssandra.io',
  'kibana.k8s.elastic.co',
];

/** Whether a custom resource is known to run no data system. */
export function holdsNoData({ apiVersion, kind }: KubeObject): boolean {
  const [group] = apiVersion.split('/');
  return GROUPS_WITHOUT_DATA.test(group) ? !WITH_DATA.test(kind) : OPERATOR_GROUPS.includes(group) && PARTS.test(kind);
}
