import { OPERATOR_CONTAINERS, OPERATOR_VOLUMES } from './cluster';
import { findMedusaStore } from './medusa';
import { statefulSetName } from './names';
import { racks } from './racks';
import { InvalidValue, Problem, refuse, warn } from '../../../../core/guarantees/message';
import { ObjectStoreKind, WorkloadPlan } from '../../../../core/plan';
import { affinityPermits } from '../../../../core/plan/node-labels';
import { IMAGES } from '../../../../core/props/known-images';
import { KARPENTER_SPOT } from '../../../../core/props/nodes';
import { variableNames } from '../../../../core/props/pod';
import { hasUndeployedValue } from '../../../../core/props/tokens';
import { sortedJson } from '../../../../render/builtin/content-hash';
import { shortenNameRemedy } from '../../../../render/builtin/names';
import { SYSTEM } from '../../identity';

type Reject = (complaint: Omit<InvalidValue, 'path'> | Omit<Problem, 'path'>) => never;

/** Rejects parts of a plan that k8ssandra-operator does not support. */
export function checkPlan(path: string, plan: WorkloadPlan): void {
  const reject: Reject = (complaint) => refuse({ path, ...complaint });
  if (plan.system !== SYSTEM) {
    reject({
      what: 'operator',
      got: `k8ssandra-operator for ${plan.system}`,
      expected: SYSTEM,
      change: 'remove operator, or use one that supports the system',
    });
  }

  checkNames(plan, reject);
  checkPods(plan, reject);
  checkStore(plan, reject);
  warnOfSpotNodes(path, plan);
}

/**
 * Warns if the members should avoid spot nodes, but no node selector ensures it. The operator joins an affinity with
 * the labels of a rack by "or": calculateNodeAffinity of cass-operator. So only labels can keep members off spot nodes.
 */
function warnOfSpotNodes(path: string, { site: { interruptible }, components: [{ steady, pod }] }: WorkloadPlan): void {
  const labels = Object.keys({ ...interruptible?.labels, ...KARPENTER_SPOT });
  const declared = [...Object.keys(pod?.nodeSelector ?? {}), ...(pod?.nodeAffinity ?? []).map(({ key }) => key)];
  if (!steady || interruptible?.onRequest || labels.some((key) => declared.includes(key))) return;
  warn('cassandra/spot-nodes', {
    path,
    what: 'steadyNodes of the platform',
    problem: "k8ssandra-operator can't keep the members off spot nodes by an affinity",
    change: "select other nodes, such as with pods: { nodeSelector: { 'karpenter.sh/capacity-type': 'on-demand' } }",
  });
}

/**
 * Refuses zones that are no valid rack names, and object names that would be too long. The operator accepts 60
 * characters for a StatefulSet, but Kubernetes can't create pods with more than 52. These names contain the cluster's
 * name twice.
 */
function checkNames(plan: WorkloadPlan, reject: Reject): void {
  if (plan.site.zones.some(hasUndeployedValue)) return;
  const rackNames = racks(plan).map(({ name }) => name);
  const invalidName = rackNames.find((name) => !/^[a-z0-9][-a-z0-9]*[a-z0-9]$/.test(name));
  if (invalidName !== undefined) {
    const expected =
      'two or more lower-case letters, digits and hyphens, because each zone names a rack and its StatefulSet';
    reject({
      what: 'platform',
      got: `the zone '${invalidName}'`,
      expected,
      change: 'label the nodes with other zones, or write singleRack: true',
    });
  }
  const longest = [
    ...rackNames.map((rack) => ({ kind: 'StatefulSet', name: statefulSetName(plan, rack), limit: 52 })),
    { kind: 'Service', name: `${plan.name}-${plan.name}-additional-seed-service`, limit: 63 },
  ].sort((a, b) => b.name.length - b.limit - (a.name.length - a.limit))[0];
  const { kind, name, limit } = longest;
  if (name.length <= limit) return;
  reject({
    what: `name of the ${kind}`,
    got: `"${name}" with ${name.length} characters`,
    expected: `at most ${limit}`,
    change: shortenNameRemedy(plan, Math.ceil((name.length - limit) / 2)),
  });
}

function checkPods(
  { components: [{ image, pod, guardedRollout, drainsFirst }], site }: WorkloadPlan,
  reject: Reject,
): void {
  if (/(^|\/)cassandra[:@]/.test(image)) {
    reject({
      what: 'image',
      problem: `'${image}' lacks the management API, with which the operator starts Cassandra`,
      change: `remove image, or base it on ${IMAGES.operatedCassandra.repository}`,
    });
  }
  const label = Object.keys(pod?.labels ?? {}).find((key) =>
    /^(cassandra\.datastax\.com|k8ssandra\.io|app\.kubernetes\.io)\//.test(key),
  );
  if (label !== undefined) {
    reject({
      what: 'pods.labels',
      got: label,
      expected: 'no labels that the operator sets itself',
      change: 'use another key',
    });
  }
  const variable = variableNames(pod).find((name) =>
    /^(USE_MGMT_API|MGMT_API_(EXPLICIT_START|NO_KEEP_ALIVE|TLS_.*)|POD_NAME|NODE_NAME)$/.test(name),
  );
  if (variable !== undefined) {
    reject({ what: `pods.environment.${variable}`, problem: 'the operator sets this variable', change: 'remove it' });
  }
  for (const field of ['sidecars', 'addedInitContainers'] as const) {
    const container = pod?.[field]?.find(({ name }) => OPERATOR_CONTAINERS.includes(name));
    if (container) {
      reject({
        what: `pods.${field}`,
        problem: `the operator has its own container ${container.name}`,
        change: 'rename the container',
      });
    }
  }
  const volume = pod?.addedVolumes?.find(({ name }) => [...OPERATOR_VOLUMES, 'tls'].includes(name));
  if (volume) {
    reject({
      what: 'pods.addedVolumes',
      problem: `the pods already have a volume ${volume.name}`,
      change: 'rename it',
    });
  }
  if (pod?.nodeSelector?.[site.zoneLabel] !== undefined && site.zones.length > 1) {
    reject({
      what: 'pods.nodeSelector',
      problem: 'it selects one zone, but the platform has several',
      change: 'remove the zone, or give the cluster a platform with that zone only',
    });
  }
  if (!site.zones.every((zone) => affinityPermits(pod, site.zoneLabel, zone))) {
    reject({
      what: 'pods.nodeAffinity',
      problem: 'it excludes a zone of the platform, in which a rack may have to run',
      change: `remove ${site.zoneLabel} from pods.nodeAffinity`,
    });
  }
  if (guardedRollout) {
    reject({
      what: 'guards.rollout',
      problem: 'the operator already restarts a member only while the others are Ready',
      change: 'remove guards.rollout',
    });
  }
  if (drainsFirst) {
    reject({
      what: 'guards.scaleIn',
      problem: 'the operator decommissions members before it removes them',
      change: 'remove guards.scaleIn',
    });
  }
}

function checkStore(plan: WorkloadPlan, reject: Reject): void {
  const { backup, restore } = plan;
  const store = findMedusaStore(plan);
  if (!store) return;
  const what = backup ? 'backup.store' : 'restore.store';
  if (backup && restore && sortedJson(backup.store) !== sortedJson(restore.store)) {
    reject({
      what: 'restore.store',
      problem: 'it differs from backup.store, but Medusa has only one store',
      change: 'use the same store for both',
    });
  }
  if (store.kind === ObjectStoreKind.ABFS) {
    const problem =
      "Medusa reads the storage account of a cloud identity from a variable, which the operator can't set";
    reject({ what, problem, change: 'use ObjectStore.s3(), s3Compatible() or gcs()' });
  }
  if (store.path.includes('/')) {
    reject({
      what,
      got: `the path '${store.path}'`,
      expected: 'a single folder, because Medusa accepts no slash',
      change: `write path: '${store.path.replaceAll('/', '-')}'`,
    });
  }
  if (store.endpoint !== undefined && new URL(store.endpoint).pathname !== '/') {
    reject({
      what,
      got: `the endpoint '${store.endpoint}'`,
      expected: 'one without a path, because Medusa only takes a host and a port',
      change: `write '${new URL(store.endpoint).origin}'`,
    });
  }
  // The operator's webhook names a volume `<name>-secret`.
  for (const [content, secret] of Object.entries({ keys: store.keys, CA: store.ca })) {
    if (!secret || /^[-a-z0-9]{1,56}$/.test(secret.secretName)) continue;
    const expected = 'at most 56 characters and no dot, because the operator names a volume after it';
    reject({
      what,
      got: `the Secret '${secret.secretName}'`,
      expected,
      change: `put the ${content} into a Secret with another name`,
    });
  }
}
