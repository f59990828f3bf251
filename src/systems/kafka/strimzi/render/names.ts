import { refuse } from '../../../../core/guarantees/message';
import { WorkloadPlan } from '../../../../core/plan';
import { dnsName } from '../../../../core/platform/network';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { STRIMZI_CLUSTER_LABEL } from '../identity';

/**
 * The names of objects with Strimzi. Pools, topics and users are objects of the namespace, so all names
 * contain the cluster's name, and two clusters in one namespace never share an object.
 */

/** The longest label value, host name or Service name. */
const MAX_LABEL_LENGTH = 63;
/** The longest common name in X.509 certificates, which also limits the names of KafkaUsers with a certificate. */
const MAX_COMMON_NAME_LENGTH = 64;

/** Names of Secrets that Strimzi creates for each cluster. The user operator would overwrite them. */
const RESERVED_SECRET_SUFFIXES = [
  'cluster-ca',
  'cluster-ca-cert',
  'clients-ca',
  'clients-ca-cert',
  'cluster-operator-certs',
  'cruise-control-certs',
  'cruise-control-api',
  'entity-topic-operator-certs',
  'entity-user-operator-certs',
  'kafka-brokers',
  'kafka-exporter-certs',
];

/** Returns the metadata of an object, with the label by which Strimzi finds it. */
export function metadataWithClusterLabel(plan: WorkloadPlan, name: string, component?: string): Manifest['metadata'] {
  const base = objectMetadata(plan, name, component);
  return { ...base, labels: { ...base!.labels, [STRIMZI_CLUSTER_LABEL]: plan.name } };
}

/** Returns the name of a component's node pool. */
export function poolName(plan: WorkloadPlan, component: string): string {
  return `${plan.name}-${component}`;
}

/** Returns the selector of a component's pods. */
export function poolSelector(plan: WorkloadPlan, component: string): Record<string, string> {
  return { [STRIMZI_CLUSTER_LABEL]: plan.name, 'strimzi.io/pool-name': poolName(plan, component) };
}

/** Returns the headless Service of all nodes, with the port on which only brokers listen: KafkaCluster.java. */
export function replicationAddress({ name, namespaceName, site }: WorkloadPlan): string {
  return `${dnsName(site, `${name}-kafka-brokers.${namespaceName}.svc`)}:9091`;
}

/** Returns the name of a user's object, which is also the name of its Secret and its name in Kafka. */
export function userObjectName(plan: WorkloadPlan, user: string): string {
  return `${plan.name}-${user}`;
}

/** Returns the Secrets that Strimzi creates for a cluster and its users. */
export function createdSecrets(plan: WorkloadPlan): string[] {
  const userSecrets = (plan.principals ?? []).map(({ name }) => userObjectName(plan, name));
  return [...RESERVED_SECRET_SUFFIXES.map((suffix) => `${plan.name}-${suffix}`), ...userSecrets];
}

export function checkUserName(path: string, plan: WorkloadPlan, user: string): void {
  const name = userObjectName(plan, user);
  const what = `addUser('${user}')`;
  if (RESERVED_SECRET_SUFFIXES.includes(user)) {
    refuse({
      path,
      what,
      got: `a user whose Secret would be ${name}`,
      expected: 'a Secret name that Strimzi does not use for the cluster itself',
      change: `write addUser('${user}-app')`,
    });
  }
  if (name.length > MAX_COMMON_NAME_LENGTH) {
    refuse({
      path,
      what,
      got: `the KafkaUser ${name} with ${name.length} characters`,
      expected: `at most ${MAX_COMMON_NAME_LENGTH}, because it is the common name of a certificate`,
      change: 'shorten the user name or clusterName',
    });
  }
}

/**
 * Checks the longest names that Strimzi derives: host names, labels, Services, and the common name of the topic
 * operator's certificate.
 */
export function checkStrimziNames(path: string, plan: WorkloadPlan): void {
  const certificate = `${plan.name}-entity-topic-operator`;
  if (certificate.length > MAX_COMMON_NAME_LENGTH) {
    refuse({
      path,
      what: 'name',
      got: `the certificate of ${certificate} with ${certificate.length} characters, which Strimzi derives from it`,
      expected: `at most ${MAX_COMMON_NAME_LENGTH}`,
      change: `shorten ${plan.name} to ${MAX_COMMON_NAME_LENGTH - (certificate.length - plan.name.length)} characters, or write clusterName`,
    });
  }
  const derived = [
    `${plan.name}-kafka-external-bootstrap`,
    ...plan.components.map(({ name }) => `${plan.name}-${poolName(plan, name)}-999`),
  ];
  const longest = derived.reduce((a, b) => (b.length > a.length ? b : a));
  if (longest.length > MAX_LABEL_LENGTH) {
    const maxNameLength = longest.startsWith(`${plan.name}-${plan.name}-`)
      ? Math.floor((MAX_LABEL_LENGTH - (longest.length - 2 * plan.name.length)) / 2)
      : MAX_LABEL_LENGTH - (longest.length - plan.name.length);
    refuse({
      path,
      what: 'name',
      got: `${longest} with ${longest.length} characters, which Strimzi derives from it`,
      expected: `at most ${MAX_LABEL_LENGTH}`,
      change: `shorten ${plan.name} to ${maxNameLength} characters, or write clusterName`,
    });
  }
  const longService = listenerServiceNames(plan).find((name) => name.length > MAX_LABEL_LENGTH);
  if (longService) {
    refuse({
      path,
      what: 'externalAccess',
      got: `the Service ${longService} with ${longService.length} characters, which Strimzi derives from the listener's name`,
      expected: `at most ${MAX_LABEL_LENGTH}`,
      change: 'declare it in addedListeners with a shorter name, or give a new cluster a shorter clusterName',
    });
  }
}

/** Returns the longest names of the Services for external listeners: ListenersUtils.java. */
function listenerServiceNames(plan: WorkloadPlan): string[] {
  return plan.endpoints
    .filter(({ exposure }) => exposure)
    .flatMap(({ component, port }) => {
      const { replicas } = plan.components.find(({ name }) => name === component)!;
      return [
        `${plan.name}-kafka-${port}-bootstrap`,
        `${plan.name}-${poolName(plan, component)}-${port}-${replicas - 1}`,
      ];
    });
}
