import { Judgement, RuleDefinition } from './rule-definition';
import { Effect } from '../../../core/changes/known-kind';
import { keyOf, KubeObject } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { isDurable } from '../../survives/read/storage';
import { Verdict } from '../../survives/report';
import { prepare } from '../../survives/survey';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { Difference } from '../difference';
import { having } from '../known-kinds';
import { indexed, once } from '../once';
import { isOurs } from '../ours';
import { rollsByItself } from '../rolling';
import { inventoryOf, Server, serversOf, withTodo } from '../servers';
import { Change, World } from '../world';

export const EPHEMERAL_DATA: RuleDefinition = {
  id: 'change/ephemeral-data',
  class: ChangeClass.DESTROYS_DATA,
  proves:
    'A server with data outside of a persistent volume is neither removed nor restarted, unless other members keep copies. Redis, Valkey and NATS without a volume count as caches.',
  source:
    'Kubernetes, Volumes, emptyDir: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir (its data is deleted with the pod)',
  judge: (change, open, world) => {
    const { before, after } = change;
    // a program of this library has declared its storage as ephemeral, and accepted the risk
    if (!before || isOurs(before)) return [];
    const server = serversOf(before, world.previous).find(isExposed);
    if (!server) return ofRestart(having(Effect.RESTARTED, change, open, world), before, world);
    if (after && at(after, 'spec', 'replicas') !== 0) {
      return ofRestart(restartFields(change, open), before, world, server);
    }
    return withTodo(
      under(open, after ? ['spec', 'replicas'] : []),
      `${whyOf(server)}, so it is deleted with the pods: ${SAVE}`,
    );
  },
};

const SAVE = 'save the data first, and restore it to a persistent volume; if it is not needed, let this rule through';

/** A cache that mounts a volume is meant to keep its data. */
function isExposed({ system, pool, data, inMemory }: Server): boolean {
  return (
    pool.storage.value === 'pod' &&
    pool.replicas !== 0 &&
    (!system.data.cache || (!inMemory && data.mounts.some(isDurable)))
  );
}

function whyOf(server: Server | undefined): string {
  return server?.pool.misplaced?.reason ?? 'no persistent volume holds the data';
}

function restartFields({ after }: Change, open: Difference[]): Difference[] {
  return after && rollsByItself(after) ? under(open, ['spec', 'template']) : [];
}

function ofRestart(fields: Difference[], before: KubeObject, world: World, server?: Server): Judgement[] {
  if (fields.length === 0) return [];
  const verdict = restartVerdict(before, world) ?? (server && 'loses-data');
  if (verdict === 'loses-data') return withTodo(fields, `${whyOf(server)}, so the restart deletes it: ${SAVE}`);
  const mayLose = verdict === 'unknown' && server !== undefined;
  return mayLose
    ? withTodo(fields, `${whyOf(server)}, so the restart deletes all data without a copy on another member: ${SAVE}`)
    : [];
}

const surveyOf = once(({ previous }) => {
  const { systems, judge } = prepare(inventoryOf(previous));
  return { judge: once(judge), byObject: indexed(systems, ({ objects }) => objects.map(keyOf)) };
});

/** Returns the worst result of a rolling restart of the system that an object belongs to. */
function restartVerdict(object: KubeObject, world: World): Verdict | undefined {
  const { judge, byObject } = surveyOf(world);
  const [system] = byObject.get(keyOf(object)) ?? [];
  if (!system) return undefined;
  return system.pools.some(({ storage }) => storage.value === 'pod')
    ? judge(system).events['rolling-restart'].verdict
    : 'serves';
}
