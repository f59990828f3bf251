import { hasStores, OfProcessor, settingOf } from './processor';
import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem } from '../../../core/changes/system-change';
import { at, mapOf, mapsOf } from '../../../core/manifests/value';
import { STATE_VOLUME, WORKER } from '../identity';

/*
 * The pods are static members of a group. The tasks of a member that stops wait for it until its session ends, and so does a rebalance.
 */

/** The pods of a processor. */
interface Members {
  readonly system: DeclaredSystem;
  readonly pods: number;
  readonly threads: number;
  readonly suspended: boolean;
  readonly template: unknown;
}

/** Returns the effects of scaling, and of restarts that move tasks. */
export function memberChanges(before: DeclaredSystem, after: DeclaredSystem): OfProcessor[] {
  const [was, is] = [before, after].map(membersOf);
  if (!was || !is) return [];
  if (was.suspended || is.suspended) return leftClaims(was, is);
  return [...scaledDuringRestart(was, is), ...fewerPods(was, is), ...fewerThreads(was, is), ...rejoined(was, is)];
}

function membersOf(system: DeclaredSystem): Members | undefined {
  const {
    members,
    suspended = false,
    template = '{}',
  } = system.workloads.find(({ component }) => component === WORKER) ?? {};
  if (members === undefined) return undefined;
  return {
    system,
    pods: members,
    threads: Number(settingOf(system, 'num.stream.threads')),
    suspended,
    template: JSON.parse(template),
  };
}

const sessionOf = ({ system }: Members) =>
  `${Number(settingOf(system, 'main.consumer.session.timeout.ms')) / 1000} s (sessionTimeout)`;

/** Returns the claims of the pods that are removed. */
function claimsOf(was: Members, is: Members): string {
  const claim = (ordinal: number) => `${STATE_VOLUME}-${was.system.name}-${WORKER}-${ordinal}`;
  return was.pods - is.pods === 1
    ? `the PVC ${claim(is.pods)}`
    : `the PVCs ${claim(is.pods)} to ${claim(was.pods - 1)}`;
}

function scaledDuringRestart(was: Members, is: Members): OfProcessor[] {
  if (was.pods === is.pods) return [];
  // a single pod has other settings and no placement, so only its images can be kept
  const kept = was.pods === 1 || is.pods === 1 ? imagesOf : withoutPlacement;
  if (JSON.stringify(kept(was.template)) === JSON.stringify(kept(is.template))) return [];
  const todo =
    `pods would restart during the rebalance, which then waits up to ${sessionOf(was)} for each of them, and no pod can commit meanwhile. ` +
    `Scale in a separate change: parallelism: ${was.pods * is.threads} keeps the number of pods`;
  return [{ effect: Effect.UNPREPARED, path: ['pods'], was: was.pods, is: is.pods, todo }];
}

function imagesOf(template: unknown): unknown[] {
  return mapsOf(at(template, 'spec', 'containers')).map(({ image }) => image);
}

/** The placement of a program without stores depends on the number of pods. */
function withoutPlacement(template: unknown): unknown {
  return {
    ...mapOf(template),
    spec: { ...mapOf(at(template, 'spec')), affinity: undefined, topologySpreadConstraints: undefined },
  };
}

function fewerPods(was: Members, is: Members): OfProcessor[] {
  if (is.pods >= was.pods) return [];
  const change = { path: ['pods'], was: was.pods, is: is.pods };
  const pause = `the tasks of the removed pods pause for ${sessionOf(was)}`;
  if (!hasStores(was.system)) return [{ ...change, effect: Effect.CONTENTS, todo: pause }];
  const standbys = Number(settingOf(was.system, 'num.standby.replicas'));
  const restored =
    was.pods - is.pods <= standbys
      ? 'Other pods continue from their standby replicas: wait until these have caught up'
      : `Tasks that lose all their copies also pause until their state is restored from Kafka${standbys > 0 ? `: with a large state, remove ${standbys} at a time` : ''}`;
  return [
    { ...change, effect: Effect.MOVED, todo: `${pause}, and Kubernetes deletes ${claimsOf(was, is)}. ${restored}` },
  ];
}

/** Kubernetes deletes the claims of a scale-in together with their pods, and a suspended processor has none. */
function leftClaims(was: Members, is: Members): OfProcessor[] {
  if (is.pods >= was.pods || !hasStores(was.system)) return [];
  const todo = `delete ${claimsOf(was, is)}, which Kubernetes keeps for a suspended processor. Pods that are added later would find outdated stores there`;
  return [{ effect: Effect.MOVED, path: ['pods'], was: was.pods, is: is.pods, todo }];
}

function fewerThreads(was: Members, is: Members): OfProcessor[] {
  if (!(is.threads < was.threads)) return [];
  const todo = `the tasks of the removed threads pause for ${sessionOf(was)}`;
  return [{ effect: Effect.RESTARTED, path: ['threadsPerPod'], was: was.threads, is: is.threads, todo }];
}

function rejoined(was: Members, is: Members): OfProcessor[] {
  const [from, to] = [was, is].map(({ system }) => settingOf(system, 'main.consumer.group.instance.id'));
  if (from === to) return [];
  const todo = `the pods join as new members. For each of them the group waits up to ${sessionOf(was)}, and with exactly-once delivery all output pauses meanwhile`;
  return [{ effect: Effect.RESTARTED, path: ['group.instance.id'], was: from, is: to, todo }];
}
