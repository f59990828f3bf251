/*
 * Finds the reason why a pod does not run, from its status and its events.
 */

import { LogSource, StatusProblem } from './report';
import { findCertificateCause } from './resources';
import { findScaleUp } from './scale-up';
import { findFinishedCreators, rerunJobsStep } from './secrets';
import { createdAt, MINUTE, ClusterView } from './view';
import { findConstructOf } from '../../catalogue/systems';
import { KubeObject, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { permittedLabelValues } from '../../core/manifests/node-selection';
import { at, Fields, asMaps } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { findCondition, isBeingDeleted, isNodeLost, isConditionTrue } from '../../support/model/read/health';
import { isZoneKey } from '../../support/model/read/selectors';
import { formatShortList } from '../../support/model/words';
import { NODES, STORAGE_CLASSES } from '../cluster/lists';
import { findSecretCreator } from '../model/read/created-secrets';
import { isKeysJob, RESTORE_KEYS } from '../model/read/generated-secrets';
import { findNodeOfPod } from '../model/read/running';
import { selectableZones, zonesOfNodes } from '../model/read/zones';

/** The time for which a crash counts as recent. The longest pause of the kubelet between two starts is five minutes. */
const RECENT_CRASH_SECONDS = 6 * MINUTE;
/** The API server's answer to a kubelet in the moment after a pod was scheduled. The kubelet tries again. */
const NOT_YET_AUTHORIZED = /no relationship found between node/;

/** The time within which the kubelet notices a new Secret. */
const MOUNT_RETRY_SECONDS = 3 * MINUTE;

/** An autoscaler's refusal has a reason for each of its pools. */
const MAX_EVENT_LENGTH = 300;

/** A cause, without its subject. `isStarting`: nothing has gone wrong so far. */
export type Cause = Pick<StatusProblem, 'text' | 'next' | 'log' | 'isFinal'> & { readonly isStarting?: boolean };

export function objectProblem(object: KubeObject, { isStarting, ...cause }: Cause): StatusProblem {
  return { state: 'at-risk', subjects: [objectNameOf(object).name], ...cause, isSymptom: isStarting };
}

/** Returns why a pod is not Ready. */
export function diagnosePod(pod: KubeObject, view: ClusterView): Cause {
  const node = at(pod, 'spec', 'nodeName');
  if (isNodeLost(findNodeOfPod(pod, view.inventory))) {
    return {
      text: `is on ${node}, which is not Ready`,
      next: 'repair the node; delete it only when its machine is off for good, or the pod may run twice',
    };
  }
  if (isBeingDeleted(pod)) return { text: 'is being deleted', log: logSource(pod, asMaps(pod.spec?.containers)[0]) };
  if (node === undefined) return findClaimCause(pod, view) ?? schedulingCause(pod, view);
  if (pod.status?.reason) return { text: `has ended (${pod.status.reason}): ${pod.status.message}` };
  if (isConditionTrue(pod, 'ContainersReady')) {
    return {
      text: 'is not Ready, although its containers are',
      next: 'check its readiness gates, and whether its node was lost for a while',
    };
  }
  const containers = [...asMaps(pod.status?.initContainerStatuses), ...asMaps(pod.status?.containerStatuses)];
  const unready = containers.filter(({ ready, state }) => !ready && at(state, 'terminated', 'exitCode') !== 0);
  const causes = unready.map((container) => containerCause(pod, container, view));
  return causes.find(({ isStarting }) => !isStarting) ?? causes[0] ?? creationCause(pod, view);
}

export function logSource(pod: KubeObject, container: Fields | undefined, previous: boolean = false): LogSource {
  return {
    namespace: namespaceOf(pod),
    pod: objectNameOf(pod).name,
    container: String(container?.name),
    previous,
    // the containers of a cluster run only servers and scripts that this library has chosen
    isSafeToPrint: isLibraryObject(pod) && findConstructOf(pod)?.type === 'data',
  };
}

export function claimsOfPod(pod: KubeObject, { inventory }: ClusterView): KubeObject[] {
  return asMaps(pod.spec?.volumes).flatMap((volume) => {
    const ephemeral = volume.ephemeral && `${objectNameOf(pod).name}-${volume.name}`;
    return (
      inventory.findByName(
        'PersistentVolumeClaim',
        at(volume, 'persistentVolumeClaim', 'claimName') ?? ephemeral,
        pod,
      ) ?? []
    );
  });
}

function findClaimCause(pod: KubeObject, view: ClusterView): Cause | undefined {
  for (const claim of claimsOfPod(pod, view).filter(({ status }) => status?.phase !== 'Bound')) {
    const name = at(claim, 'spec', 'storageClassName');
    const warning = view.findLatestWarning(claim, 'ProvisioningFailed');
    const isMissing = view.hasRead(STORAGE_CLASSES)
      ? !view.inventory.findByName('storage.k8s.io/StorageClass', name, pod)
      : name === undefined || /storageclass.* not found/.test(warning ?? '');
    if (isMissing && name !== '') {
      const reason = name === undefined ? 'no StorageClass is the default' : `the StorageClass ${name} does not exist`;
      return { text: `is Pending: ${reason}`, next: 'see docs/troubleshooting.md#correct-the-storageclass' };
    }
    if (warning) {
      return {
        text: `is Pending: it gets no volume: ${warning}`,
        next: `check the driver of the StorageClass ${name}`,
      };
    }
  }
  return undefined;
}

const ZONES_PAGE = 'see docs/troubleshooting.md#correct-the-zones';

const SCHEDULING_REMEDIES: readonly [RegExp, string][] = [
  [/Insufficient/, 'add nodes, or lower the requests in resources'],
  [/volume node affinity|PersistentVolume's node affinity/, 'add a node in the zone of its volume'],
  [/anti-affinity|topology spread/, 'add a node in a zone that has none for it'],
  [/unbound immediate|binding volumes/, 'check the driver of its StorageClass'],
  [/were unschedulable/, 'uncordon a node, or add one'],
  [/taint|affinity\/selector/, 'add a matching node, or correct nodeSelector and tolerations in pods'],
];

function schedulingCause(pod: KubeObject, view: ClusterView): Cause {
  const message: string | undefined = findCondition(pod, 'PodScheduled')?.message;
  if (message === undefined) return { text: 'waits for the scheduler', isStarting: true };
  const cause = unschedulableCause(pod, message, view);
  const scaleUp = findScaleUp(pod, view);
  switch (scaleUp?.state) {
    case 'started':
      return { text: `is Pending: it waits for a new node (${scaleUp.message})`, isStarting: true };
    case 'overdue':
      return {
        text: `${cause.text}; no new node has taken it (${scaleUp.message})`,
        next: "check the autoscaler's events, and the quota and capacity of the cloud",
      };
    case 'refused':
      return {
        ...cause,
        text: `${cause.text}; the autoscaler adds no node (${scaleUp.message.slice(0, MAX_EVENT_LENGTH)})`,
      };
    default:
      return cause;
  }
}

/** Returns the cause in a message of the scheduler. */
function unschedulableCause(pod: KubeObject, message: string, view: ClusterView): Cause {
  if (message.startsWith('no nodes available')) {
    return { text: 'is Pending: the cluster has no nodes', next: 'wait for the autoscaler, or add nodes' };
  }
  const permittedZones = permittedLabelValues(pod.spec, isZoneKey);
  const nodes = view.inventory.ofKind('Node');
  const selectable = selectableZones(nodes);
  const matchesNoNode = view.hasRead(NODES)
    ? !permittedZones?.some((zone) => selectable.has(zone))
    : /^0\/(\d+) nodes are available: \1 node\(s\) didn't match Pod's node affinity/.test(message);
  if (permittedZones && matchesNoNode) {
    const zones = zonesOfNodes(nodes);
    const where = zones.length > 0 ? `are in ${formatShortList(zones)}` : 'have no availability zone';
    const actual = nodes.length > 0 ? `; the nodes ${where}` : '';
    const reason = view.hasRead(NODES) ? 'no node is in' : 'no node matches its affinity, which names';
    return {
      text: `is Pending: ${reason} the zones ${permittedZones.join(', ')}${actual}`,
      next: claimsOfPod(pod, view).some(({ status }) => status?.phase === 'Bound')
        ? `add a node in the zone of its volume, which can't move; if the pod has never run, ${ZONES_PAGE}`
        : ZONES_PAGE,
    };
  }
  const reasons = message.replace(/ (no new claims to deallocate, )?preemption:.*/s, '').replace(/[.,]+$/, '');
  return { text: `is Pending: ${reasons}`, next: SCHEDULING_REMEDIES.find(([pattern]) => pattern.test(reasons))?.[1] };
}

function containerCause(pod: KubeObject, container: Fields, view: ClusterView): Cause {
  const { waiting, running, terminated } = container.state ?? {};
  const lastTermination = at(container, 'lastState', 'terminated');
  const hasCrashed =
    running && lastTermination?.exitCode && view.secondsSince(lastTermination.finishedAt) < RECENT_CRASH_SECONDS;
  if (terminated || waiting?.reason === 'CrashLoopBackOff' || (hasCrashed && container.restartCount > 1)) {
    return crashCause(pod, container, terminated ?? lastTermination ?? {});
  }
  if (running) {
    const probe = view
      .findLatestWarning(pod, 'Unhealthy')
      ?.replace(/^\w+ probe (failed|errored):\s*(not ready: )?/, '')
      .trim();
    const log = logSource(pod, container);
    // the output of another program's probe may contain its credentials
    return {
      text: `runs, but is not Ready${probe && log.isSafeToPrint ? `: ${probe.split('\n')[0]}` : ''}`,
      log,
      isStarting: true,
    };
  }
  if (/Image/.test(waiting?.reason)) {
    return {
      text: `can't pull the image ${container.image}`,
      next: 'check its name, imageRegistry and pods.imagePullSecrets',
    };
  }
  if (/Error/.test(waiting?.reason)) {
    return findSecretCause(pod, waiting.message, view) ?? { text: `can't start: ${waiting.message}` };
  }
  return creationCause(pod, view);
}

function crashCause(pod: KubeObject, container: Fields, { reason, exitCode }: Fields): Cause {
  const symptom = pod.spec?.restartPolicy === 'Never' ? 'has failed' : 'is crash-looping';
  if (reason === 'OOMKilled') {
    return { text: `${symptom}: its container ${container.name} runs out of memory`, next: 'raise resources.memory' };
  }
  const log = logSource(pod, container, container.state.running !== undefined);
  return { text: `${symptom} (${container.name}, exit code ${exitCode})`, log };
}

function creationCause(pod: KubeObject, view: ClusterView): Cause {
  // the events of a pod outlast their cause
  const hasVolumes = findCondition(pod, 'PodReadyToStartContainers')?.status === 'True';
  const warning = hasVolumes
    ? undefined
    : view.findLatestWarning(pod, 'FailedMount', 'FailedAttachVolume', 'FailedCreatePodSandBox');
  if (warning === undefined || NOT_YET_AUTHORIZED.test(warning)) return { text: 'is starting', isStarting: true };
  return findSecretCause(pod, warning, view) ?? { text: `can't start: ${warning}` };
}

function findSecretCause(pod: KubeObject, message: string = '', view: ClusterView): Cause | undefined {
  const name = /secret "([^"]+)" not found/.exec(message)?.[1];
  if (name === undefined) return undefined;
  const creator = findSecretCreator(name, pod, view.inventory);
  if (creator?.kind === 'Certificate') {
    const cause = findCertificateCause(creator, view);
    if (cause) return { text: `waits for a Secret of a Certificate that ${cause.text}`, next: cause.next };
  }
  const isMissing = view.lacks('Secret', name, pod);
  // the kubelet tries again after up to two minutes
  if (!isMissing && view.hasListed('Secret')) return { text: 'is starting', isStarting: true };
  const jobs = findFinishedCreators(name, pod, view);
  if (jobs.length > 0 && (isMissing || hasOutlasted(jobs[0], pod, view))) {
    return {
      text: `waits for the Secret ${name}, but the Job ${objectNameOf(jobs[0]).name} that creates it has completed`,
      next: isKeysJob(jobs[0]) ? RESTORE_KEYS : rerunJobsStep(jobs, view),
      isFinal: isMissing,
    };
  }
  if (creator) return { text: `waits for the Secret ${name} of the ${creator.kind} ${objectNameOf(creator).name}` };
  return {
    text: `waits for the Secret ${name}, which does not exist`,
    next: 'create it, or wait for the Job of its grant',
  };
}

/** Whether a pod would have the Secrets of a completed Job by now, if they existed. */
function hasOutlasted(job: KubeObject, pod: KubeObject, view: ClusterView): boolean {
  const seconds = view.secondsSince(job.status.completionTime);
  return seconds > MOUNT_RETRY_SECONDS || seconds > view.secondsSince(createdAt(pod));
}
