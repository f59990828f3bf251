import { under } from './change';
import { Difference } from './difference';
import { indexed, once } from './once';
import { rollsByItself } from './rolling';
import { changesTemplate, usersOf } from './workload';
import { Change, World } from './world';
import { keyOf, kindOf, KubeObject, nameOf, nameText } from '../../core/manifests/kube-object';

/** The fields of a ConfigMap or a Secret that pods read. */
const CONTENT = ['data', 'binaryData', 'stringData'];

const RUNS = ['batch/CronJob', 'batch/Job'];

/** Returns the changed data of a ConfigMap or a Secret. */
export function contentFields({ kind, before, after }: Change, open: Difference[]): Difference[] {
  return ['ConfigMap', 'Secret'].includes(kind) && before && after
    ? CONTENT.flatMap((field) => under(open, [field]))
    : [];
}

const changesByName = once((world) =>
  indexed(
    world.changes.filter(({ after }) => after),
    ({ after }) => [keyOf(after!)],
  ),
);

/**
 * Returns the existing workloads that read the object, separated by whether the same change restarts their pods. Jobs are omitted, because
 * each run reads the object again.
 */
export function readersOf(read: KubeObject, world: World): { restarted: string[]; others: string[] } {
  const restarted: string[] = [];
  const others: string[] = [];
  for (const user of usersOf(world, read).filter((object) => !RUNS.includes(kindOf(object)))) {
    const [change] = changesByName(world).get(keyOf(user)) ?? [];
    if (change && !change.before) continue;
    (change && changesTemplate(change) && rollsByItself(user) ? restarted : others).push(nameText(nameOf(user)));
  }
  return { restarted: restarted.sort(), others: others.sort() };
}
