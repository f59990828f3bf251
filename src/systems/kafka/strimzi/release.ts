import { CatalogueEntry } from '../../../operators/vendor/entry';

/**
 * Strimzi 1.0.0 and later. Older versions use the API version v1beta2, which was removed.
 * Sources: install/cluster-operator, helm-charts/helm3, documentation/modules/deploying, CHANGELOG.md (Kubernetes 1.30)
 * and Makefile (release_single_file) at the tag 1.2.0 of https://github.com/strimzi/strimzi-kafka-operator.
 */
export const STRIMZI: CatalogueEntry = {
  name: 'strimzi',
  constructName: 'StrimziOperator',
  sources: [
    {
      since: '1.0.0',
      manifestsUrl:
        'https://github.com/strimzi/strimzi-kafka-operator/releases/download/{version}/strimzi-cluster-operator-{version}.yaml',
      minKubernetesMinor: 30,
    },
  ],
  minVersionReason: 'the library needs an operator that uses the API kafka.strimzi.io/v1',
  chart: {
    repository: 'oci://quay.io/strimzi-helm',
    name: 'strimzi-kafka-operator',
    limitedResourcePaths: ['resources'],
  },
  crdNames: [
    'kafkabridges.kafka.strimzi.io',
    'kafkaconnectors.kafka.strimzi.io',
    'kafkaconnects.kafka.strimzi.io',
    'kafkamirrormaker2s.kafka.strimzi.io',
    'kafkanodepools.kafka.strimzi.io',
    'kafkarebalances.kafka.strimzi.io',
    'kafkas.kafka.strimzi.io',
    'kafkatopics.kafka.strimzi.io',
    'kafkausers.kafka.strimzi.io',
    'strimzipodsets.core.strimzi.io',
  ],
  apiVersionByCrd: {
    'kafkanodepools.kafka.strimzi.io': 'v1',
    'kafkarebalances.kafka.strimzi.io': 'v1',
    'kafkas.kafka.strimzi.io': 'v1',
    'kafkatopics.kafka.strimzi.io': 'v1',
    'kafkausers.kafka.strimzi.io': 'v1',
  },
  namespaces: ['myproject'],
  versionedImages: ['quay.io/strimzi/operator', 'quay.io/strimzi/kafka'],
  imageVariables: /^STRIMZI_\w+_(IMAGE|IMAGES|MAVEN_BUILDER)$/,
  controllers: [{ name: 'strimzi-cluster-operator', mayHaveReplicas: true }],
  watch: {
    variable: 'STRIMZI_NAMESPACE',
    valueForAll: '*',
    // from proc-deploy-cluster-operator-watch-whole-cluster.adoc; a ClusterRoleBinding already has the name of the
    // first one
    bindings: [
      { name: 'strimzi-cluster-operator', nameForAll: 'strimzi-cluster-operator-namespaced' },
      { name: 'strimzi-cluster-operator-watched', nameForAll: 'strimzi-cluster-operator-watched' },
      {
        name: 'strimzi-cluster-operator-entity-operator-delegation',
        nameForAll: 'strimzi-cluster-operator-entity-operator-delegation',
      },
    ],
  },
  // The first five are from KafkaCluster.generateNetworkPolicy and similar methods: Strimzi creates these policies
  // itself. The last is from install/cluster-operator, 060-Deployment, which listens on no other ports.
  ports: [
    { number: 9090, from: 'operator', to: 'controllers and brokers: control plane' },
    { number: 9091, from: 'operator', to: 'brokers: replication listener' },
    { number: 8443, from: 'operator', to: 'brokers and controllers: agent' },
    // While Strimzi tries to apply a connector, it does not create the workers: both hold the lock of the KafkaConnect.
    { number: 8083, from: 'operator', to: 'Kafka Connect: REST', mayLackEndpoints: true },
    { number: 9090, from: 'operator', to: 'Cruise Control: REST' },
    { number: 8080, from: 'monitoring', to: 'operator: metrics', deployments: ['strimzi-cluster-operator'] },
  ],
  chosenImagesByKind: { 'kafka.strimzi.io/Kafka': 'all its pods' },
  deletionEffects: [
    'a CRD: every cluster, topic and user of its kind is deleted; PVCs stay unless their pool has deleteClaim: true',
    'the operator: clusters continue, but nothing is repaired or renewed; if its cluster deletes topics, a KafkaTopic waits for its finalizer',
  ],
  checkedVersions: ['1.2.0'],
};
