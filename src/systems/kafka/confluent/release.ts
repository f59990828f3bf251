import { CatalogueEntry } from '../../../operators/vendor/entry';

/** The documentation of the supported version. */
export const DOCS = 'https://docs.confluent.io/operator/3.4';

/** The documentation of the latest version, for pages that were only read there. */
export const LATEST_DOCS = 'https://docs.confluent.io/operator/current';

/** The API group of Confluent's resources, and the prefix of its labels and annotations. */
export const GROUP = 'platform.confluent.io';

/** The version of the chart, by the version of the operator. It is also the tag of the operator's image. */
export const CHART_VERSIONS: Readonly<Record<string, string>> = { '3.4.0': '0.2038.1' };

/**
 * Confluent for Kubernetes. It is proprietary, so neither its manifests nor its CRDs can be vendored, and it was not
 * run.
 * Sources: https://docs.confluent.io/operator/3.4/release-notes.html; the values and CRDs of the chart for 3.1.2. Later
 * charts have more CRDs. The CRDs that the tests have used come from a public catalogue that names no release.
 *
 * None of Confluent's examples confirms these assumptions:
 * - The operator accepts cert-manager's ECDSA keys, and restarts the members after a renewal.
 * - The listener `external` advertises the names of the pods when it has no `externalAccess`.
 * - The Admin REST API creates topics with mTLS and ACLs on KRaft, and Apache Kafka's tools work with Confluent Server.
 * - The operator's init container complies with the Pod Security level `restricted`.
 * - The operator's exporter publishes the metrics under the names that the alerts use.
 *
 * Confluent's own text does not confirm these:
 * - Confluent Platform 8.2 contains Kafka 4.2, and the chart of 3.4.0 has the version above.
 * - The operator does not empty brokers in a cluster with several racks, change a topic's partitions or replication
 *   factor, or reset a removed setting of a topic. `check` assumes all three.
 *
 * The sync Job sets the ACLs, because a ConfluentRolebinding needs Confluent's Metadata Service with its own keys.
 */
export const CONFLUENT: CatalogueEntry = {
  name: 'confluent',
  constructName: 'ConfluentOperator',
  sources: [{ since: '3.4.0', minKubernetesMinor: 28 }],
  chart: {
    repository: 'https://packages.confluent.io/helm',
    name: 'confluent-for-kubernetes',
    resourcePaths: ['resources'],
  },
  crdNames: [
    'clusterlinks',
    'cmfrestclasses',
    'confluentrolebindings',
    'connectors',
    'connects',
    'controlcenters',
    'flinkapplications',
    'flinkenvironments',
    'gateways',
    'kafkarestclasses',
    'kafkarestproxies',
    'kafkas',
    'kafkatopics',
    'kraftcontrollers',
    'kraftmigrationjobs',
    'ksqldbs',
    'schemaexporters',
    'schemaimporters',
    'schemaregistries',
    'schemas',
    'usmagents',
    'zookeepers',
  ].map((plural) => `${plural}.${GROUP}`),
  apiVersionByCrd: Object.fromEntries(
    ['kafkarestclasses', 'kafkas', 'kafkatopics', 'kraftcontrollers'].map((plural) => [
      `${plural}.${GROUP}`,
      'v1beta1',
    ]),
  ),
  controllers: [{ name: 'confluent-operator', mayHaveReplicas: true }],
  hasChartWatchValues: true,
  ports: [
    { number: 8090, from: 'operator', to: 'brokers: Admin REST API' },
    { number: 7777, from: 'operator', to: 'brokers and controllers: Jolokia' },
    { number: 7778, from: 'monitoring', to: 'operator: metrics' },
  ],
  deletionEffects: [
    'a CRD: every cluster and topic of its kind is deleted; volumes stay only if their StorageClass has reclaimPolicy: Retain',
    'the operator: clusters continue, but renewed certificates are not loaded; a KafkaTopic that is deleted later waits for its finalizer, so delete topics first',
  ],
  checkedVersions: ['3.4.0'],
  testedVersions: [],
};

/**
 * The release of Confluent Platform that contains a release of Kafka. Their patch numbers are independent. Confluent
 * for Kubernetes 3.4 runs both. Confluent names the pair 4.3 and 8.3 in
 * https://docs.confluent.io/operator/3.4/co-upgrade-cp.html. The pair 4.2 and 8.2 comes from its users.
 */
export const CONFLUENT_PLATFORM_RELEASES: Readonly<Record<string, string>> = { 4.2: '8.2', 4.3: '8.3' };

/** The registry and the release in an image of Confluent Server. */
const SERVER_IMAGE = /^(?:(.+)\/)?confluentinc\/cp-server:(\d+\.\d+)\.\d+[^/]*$/;

/** Returns the release of Kafka in an image of Confluent Server, if it is known. */
export function findKafkaRelease(image: string): string | undefined {
  const platform = SERVER_IMAGE.exec(image)?.[2];
  return Object.keys(CONFLUENT_PLATFORM_RELEASES).find((kafka) => CONFLUENT_PLATFORM_RELEASES[kafka] === platform);
}
