import { checkConfluentVersion, kafkaRelease } from './images';
import { refuse } from '../../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../../core/guarantees/named-violations';
import { Rule } from '../../../../core/guarantees/rule';
import { ComponentPlan, WorkloadPlan } from '../../../../core/plan';
import { isNamespaceName } from '../../../../core/props/namespace';
import { refusePodFields, variableNames } from '../../../../core/props/pod';
import { retainsData } from '../../../../operators/custom-resources/prune-protection';
import { checkPlanNames, shortenNameRemedy } from '../../../../render/builtin/names';
import { tlsSecretName } from '../../../../workloads/cluster/clients/credentials';
import { BROKER, CONTROLLER } from '../../identity';
import { resolveRebalanceSpeed } from '../../setup/rebalance';
import { GROUP } from '../release';

/** Confluent's documented minimum. Its own topics have three copies. */
const MIN_BROKERS = 3;

/**
 * The operator requires an odd number of controllers, and at least this many:
 * https://docs.confluent.io/operator/3.4/co-configure-kraft.html
 */
const MIN_CONTROLLERS = 3;

/** The limit of `tls.secretRef` in the CRDs of Kafka and KRaftController. */
const MAX_SECRET_NAME_LENGTH = 30;

/** Labels by which the operator's Services and StatefulSets select pods. */
const OPERATOR_LABEL_KEYS = ['app', 'type', 'clusterId', 'confluent-platform'];

/** Rejects parts of a plan that Confluent for Kubernetes does not support, or for which its behaviour is not known. */
export function checkPlan(path: string, plan: WorkloadPlan): void {
  if (plan.system !== 'kafka') {
    refuse({
      path,
      what: 'operator',
      got: `confluent for ${plan.system}`,
      expected: 'kafka',
      change: 'remove operator, or use one that supports the system',
    });
  }
  const reject = (what: string, problem: string, change = `remove ${what}`) => refuse({ path, what, problem, change });
  checkSecretNames(path, plan);
  checkPlanNames(path, plan);
  checkConfluentVersion(path, plan);
  const brokers = plan.components.find(({ name }) => name === BROKER)!;
  const { replicas: voters } =
    plan.components.find(({ name }) => name === CONTROLLER) ??
    reject('combined', 'Confluent for Kubernetes runs controllers and brokers in separate pods');
  if (brokers.replicas < MIN_BROKERS) {
    reject(
      'replicas',
      `Confluent for Kubernetes needs at least ${MIN_BROKERS} brokers for its own topics`,
      `write replicas: ${MIN_BROKERS}`,
    );
  }
  if (voters < MIN_CONTROLLERS || voters % 2 === 0) {
    const suggestedCount = Math.max(MIN_CONTROLLERS, voters + 1);
    reject(
      'controllers',
      `Confluent for Kubernetes needs an odd number of at least ${MIN_CONTROLLERS} controllers`,
      `write controllers: ${suggestedCount}`,
    );
  }
  if (plan.stateVersion !== kafkaRelease(plan)) {
    reject(
      'metadataVersion',
      'Confluent for Kubernetes has no field for it, and keeps the metadata version during an upgrade until you raise it',
    );
  }
  if (plan.endpoints.some(({ exposure }) => exposure)) {
    reject(
      'externalAccess',
      'the library does not support it with Confluent for Kubernetes',
      'remove externalAccess, or use built-in objects or Strimzi',
    );
  }
  if (plan.builtinOptions?.includes('memberSubjects')) {
    reject(
      'memberSubjects',
      'the library does not support it with Confluent for Kubernetes',
      `remove it, and issue the certificates for subjects such as CN=${plan.name}-${BROKER},O=${plan.namespaceName}`,
    );
  }
  if (plan.rebalance?.piecesAtOnce !== resolveRebalanceSpeed(path).piecesAtOnce) {
    reject('rebalance.partitionsAtOnce', 'Self-Balancing decides how many partitions it moves at once');
  }
  if (brokers.draining?.length) {
    reject(
      'draining',
      'Self-Balancing would move partitions back to drained brokers',
      'remove draining, and empty the brokers with kafka-remove-brokers before you reduce replicas',
    );
  }
  if (brokers.drainsFirst) {
    reject('guards.scaleIn', 'it needs draining, which is not supported with Confluent for Kubernetes');
  }
  if (brokers.guardedRollout) {
    reject('guards.rollout', 'Confluent for Kubernetes already delays a restart while partitions are under-replicated');
  }
  if (!brokers.volumes![0].persistent) {
    reject(
      'storage',
      'Confluent for Kubernetes supports only persistent volumes',
      'write storage: DataStorage.persistent()',
    );
  }
  checkPods(path, brokers);
  checkReferences(path, plan);
  checkRetention(path, plan);
}

/**
 * The operator has no field that keeps the PVCs. Its webhook against such a deletion, like an admission policy, needs
 * permissions outside of the namespace.
 */
function checkRetention(path: string, plan: WorkloadPlan): void {
  if (!retainsData(plan)) return;
  refuseUnlessAccepted(Rule.DATA_INTEGRITY, 'storage: retain', {
    path,
    what: 'storage',
    problem:
      "Confluent for Kubernetes can't retain PVCs: they are deleted when kubectl deletes or prunes the cluster, " +
      'and their volumes too unless the StorageClass has reclaimPolicy: Retain',
    change: 'use built-in objects or Strimzi for a new cluster',
  });
}

function checkSecretNames(path: string, plan: WorkloadPlan): void {
  for (const { name, secretName } of plan.certificates.filter((certificate) =>
    [BROKER, CONTROLLER].includes(certificate.name),
  )) {
    const excess = secretName.length - MAX_SECRET_NAME_LENGTH;
    if (excess <= 0) continue;
    const isDerivedName = secretName === tlsSecretName({ name: plan.name, namespaceName: plan.namespaceName }, name);
    refuse({
      path,
      what: isDerivedName ? 'clusterName' : 'certificates',
      got: `the Secret ${secretName} with ${secretName.length} characters`,
      expected: `at most ${MAX_SECRET_NAME_LENGTH}, which Confluent's CRDs require`,
      change: isDerivedName ? shortenNameRemedy(plan, excess) : 'use a Secret with a shorter name',
    });
  }
}

function checkPods(path: string, { pod }: ComponentPlan): void {
  refusePodFields(path, pod, ['sidecars', 'addedInitContainers'], {
    problem: "the pod templates of Confluent's resources have no additional containers",
    change: 'remove them, or use built-in objects',
  });
  if (variableNames(pod).includes('KAFKA_HEAP_OPTS')) {
    refuse({
      path,
      what: 'pods.environment',
      problem: 'KAFKA_HEAP_OPTS conflicts with the heap that the library checks against the memory limit',
      change: 'remove KAFKA_HEAP_OPTS',
    });
  }
  const label = Object.keys(pod?.labels ?? {}).find(
    (key) => OPERATOR_LABEL_KEYS.includes(key) || key.startsWith(`${GROUP}/`),
  );
  if (label !== undefined) {
    refuse({
      path,
      what: 'pods.labels',
      got: label,
      expected: 'no labels that Confluent for Kubernetes sets itself',
      change: 'use another key',
    });
  }
}

/**
 * Refuses names of StorageClasses, PriorityClasses and Secrets that Confluent's CRDs reject although Kubernetes allows
 * them, such as names with dots.
 */
function checkReferences(path: string, { components, certificates, site }: WorkloadPlan): void {
  const references = [
    ...components.map(({ volumes }) => ['storageClass', volumes![0].storageClass ?? site.storageClass]),
    ['pods.priorityClass', components[0].pod?.priorityClass],
    ...certificates.map(({ secretName }) => ['certificates', secretName]),
  ];
  for (const [what = '', name] of references) {
    if (name === undefined || isNamespaceName(name)) continue;
    refuse({
      path,
      what,
      got: `'${name}'`,
      expected: "a name of at most 63 characters without dots, which Confluent's CRDs require",
      change: 'use an object with such a name',
    });
  }
}
