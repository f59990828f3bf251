import { hasStateStores, readStreamsSetting } from './processor';
import { Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem } from '../../../../core/changes/system-change';
import { at, asMap, asMaps } from '../../../../core/manifests/value';
import { ProcessorChange } from '../../../../workloads/stream/changes/state-fit';
import { STATE_VOLUME, WORKER } from '../../identity';

/*
 * The pods are static members of a group. The tasks of a member that stops wait for it until its session ends, and so
 * does a rebalance.
 */

/** The pods of a processor. */
interface Members {
  readonly system: DeclaredSystem;
  readonly pods: number;
  readonly threadsPerPod: number;
  readonly suspended: boolean;
  readonly podTemplate: unknown;
}

/** Returns the effects of scaling, and of restarts that move tasks. */
export function memberChanges(before: DeclaredSystem, after: DeclaredSystem): ProcessorChange[] {
  const [previous, next] = [before, after].map(readMembers);
  if (!previous || !next) return [];
  if (previous.suspended || next.suspended) return orphanedClaimChanges(previous, next);
  return [
    ...scaleWithRestartChanges(previous, next),
    ...scaleInChanges(previous, next),
    ...fewerThreadsChanges(previous, next),
    ...instanceIdChanges(previous, next),
  ];
}

function readMembers(system: DeclaredSystem): Members | undefined {
  const {
    members,
    suspended = false,
    template = '{}',
  } = system.workloads.find(({ component }) => component === WORKER) ?? {};
  if (members === undefined) return undefined;
  return {
    system,
    pods: members,
    threadsPerPod: Number(readStreamsSetting(system, 'num.stream.threads')),
    suspended,
    podTemplate: JSON.parse(template),
  };
}

const formatSessionTimeout = ({ system }: Members) =>
  `${Number(readStreamsSetting(system, 'main.consumer.session.timeout.ms')) / 1000} s (sessionTimeout)`;

/** Returns a phrase that names the PVCs of the removed pods. */
function describeRemovedClaims(previous: Members, next: Members): string {
  const claim = (ordinal: number) => `${STATE_VOLUME}-${previous.system.name}-${WORKER}-${ordinal}`;
  return previous.pods - next.pods === 1
    ? `the PVC ${claim(next.pods)}`
    : `the PVCs ${claim(next.pods)} to ${claim(previous.pods - 1)}`;
}

/** Reports a change that scales the processor and restarts its pods at the same time. */
function scaleWithRestartChanges(previous: Members, next: Members): ProcessorChange[] {
  if (previous.pods === next.pods) return [];
  // a single pod always has other settings than several pods, and no placement, so only the images are compared
  const comparedPart = previous.pods === 1 || next.pods === 1 ? readImages : withoutPlacement;
  if (JSON.stringify(comparedPart(previous.podTemplate)) === JSON.stringify(comparedPart(next.podTemplate))) return [];
  const remedy =
    `pods would restart during the rebalance, which then waits up to ${formatSessionTimeout(previous)} for each of them, and no pod can commit meanwhile. ` +
    `Scale in a separate change: parallelism: ${previous.pods * next.threadsPerPod} keeps the number of pods`;
  return [{ effect: Effect.PREREQUISITE_MISSING, path: ['pods'], was: previous.pods, is: next.pods, remedy }];
}

function readImages(template: unknown): unknown[] {
  return asMaps(at(template, 'spec', 'containers')).map(({ image }) => image);
}

/**
 * Removes affinity and topology spread from a pod template, because in a program without stores they depend on the
 * number of pods.
 */
function withoutPlacement(template: unknown): unknown {
  return {
    ...asMap(template),
    spec: { ...asMap(at(template, 'spec')), affinity: undefined, topologySpreadConstraints: undefined },
  };
}

function scaleInChanges(previous: Members, next: Members): ProcessorChange[] {
  if (next.pods >= previous.pods) return [];
  const change = { path: ['pods'], was: previous.pods, is: next.pods };
  const pause = `the tasks of the removed pods pause for ${formatSessionTimeout(previous)}`;
  if (!hasStateStores(previous.system)) return [{ ...change, effect: Effect.CONTENTS_CHANGED, remedy: pause }];
  const standbys = Number(readStreamsSetting(previous.system, 'num.standby.replicas'));
  const restored =
    previous.pods - next.pods <= standbys
      ? 'Other pods continue from their standby replicas: wait until these have caught up'
      : `Tasks that lose all their copies also pause until their state is restored from Kafka${standbys > 0 ? `: with a large state, remove ${standbys} at a time` : ''}`;
  return [
    {
      ...change,
      effect: Effect.DATA_MOVED,
      remedy: `${pause}, and Kubernetes deletes ${describeRemovedClaims(previous, next)}. ${restored}`,
    },
  ];
}

/**
 * Reports the PVCs that a scale-in of a suspended processor leaves behind. Kubernetes deletes PVCs together with their
 * pods, and a suspended processor has no pods.
 */
function orphanedClaimChanges(previous: Members, next: Members): ProcessorChange[] {
  if (next.pods >= previous.pods || !hasStateStores(previous.system)) return [];
  const remedy = `delete ${describeRemovedClaims(previous, next)}, which Kubernetes keeps for a suspended processor. Pods that are added later would find outdated stores there`;
  return [{ effect: Effect.DATA_MOVED, path: ['pods'], was: previous.pods, is: next.pods, remedy }];
}

function fewerThreadsChanges(previous: Members, next: Members): ProcessorChange[] {
  if (!(next.threadsPerPod < previous.threadsPerPod)) return [];
  const remedy = `the tasks of the removed threads pause for ${formatSessionTimeout(previous)}`;
  return [
    { effect: Effect.RESTARTED, path: ['threadsPerPod'], was: previous.threadsPerPod, is: next.threadsPerPod, remedy },
  ];
}

function instanceIdChanges(previous: Members, next: Members): ProcessorChange[] {
  const [from, to] = [previous, next].map(({ system }) =>
    readStreamsSetting(system, 'main.consumer.group.instance.id'),
  );
  if (from === to) return [];
  const remedy = `the pods join as new members. For each of them the group waits up to ${formatSessionTimeout(previous)}, and with exactly-once delivery all output pauses meanwhile`;
  return [{ effect: Effect.RESTARTED, path: ['group.instance.id'], was: from, is: to, remedy }];
}
