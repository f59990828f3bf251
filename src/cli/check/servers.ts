/*
 * The servers in the previous and the new manifests, as `survives` models them: system, image, version, folders and volumes.
 */

import { under } from './change';
import { Difference } from './difference';
import { counterpartOf } from './lookup';
import { indexed, once } from './once';
import { isOurs } from './ours';
import { Path } from './path';
import { Judgement } from './rules/rule-definition';
import { templatePath, usersOf } from './workload';
import { Change, World } from './world';
import { kindOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { ServerData } from '../survives/read/data';
import { Inventory } from '../survives/read/inventory';
import { Recognized, serversIn } from '../survives/read/recognize';
import { textOf } from '../survives/read/selectors';
import { templateOf } from '../survives/read/workload';

/** A container that runs a server with data. */
export interface Server extends Recognized {
  readonly data: ServerData;
}

/** One server before and after the change. */
export interface ServerChange {
  readonly was: Server;
  readonly is: Server;
}

export const inventoryOf = once((objects: readonly KubeObject[]) => new Inventory(objects));

const serversByWorkload = once((objects: readonly KubeObject[]) =>
  once((workload: KubeObject): Server[] => {
    const kind = kindOf(workload);
    if (kind.startsWith('batch/') || (kind !== 'Pod' && !templatePath(kind))) return [];
    const inventory = inventoryOf(objects);
    return serversIn(templateOf(workload, inventory), inventory).filter(
      (server): server is Server => server.data !== undefined,
    );
  }),
);

/** Returns the servers of a workload among the objects. */
export function serversOf(workload: KubeObject, objects: readonly KubeObject[]): Server[] {
  return serversByWorkload(objects)(workload);
}

/** Returns the servers that a workload runs before and after the change. A container may get another name. */
export function serverChanges(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  world: World,
): ServerChange[] {
  if (!before || !after) return [];
  const next = indexed(serversOf(after, world.next), ({ system }) => [system.engine]);
  return serversOf(before, world.previous).flatMap((was) => {
    const alike = next.get(was.system.engine) ?? [];
    const is = alike.find(({ container }) => container.name === was.container.name) ?? alike[0];
    return is ? [{ was, is }] : [];
  });
}

/**
 * Returns the servers with data on a durable volume that a change affects: those of a workload, or those that read a ConfigMap or a Secret.
 * The systems of this library are omitted, because their constructs decide where the data is.
 */
export function storingServers({ kind, before, after }: Change, world: World): ServerChange[] {
  if (!before || !after) return [];
  const workloads = ['ConfigMap', 'Secret'].includes(kind) ? usersOf(world, after) : [after];
  return workloads
    .filter((workload) => !isOurs(workload))
    .flatMap((workload) =>
      serverChanges(workload === after ? before : counterpartOf(workload, world.previous), workload, world),
    )
    .filter(({ was }) => was.pool.storage.value !== 'pod');
}

/** Returns the path of the pod's spec in a workload. */
export function podPathOf(workload: KubeObject): Path {
  return [...(templatePath(kindOf(workload)) ?? []), 'spec'];
}

/** Returns the differences of some fields of a server's container, or of the whole container if it has another name. */
export function containerFields({ was, is }: ServerChange, open: Difference[], ...fields: Path[]): Difference[] {
  const pathOf = ({ container }: Server) => [...podPathOf(is.pool.source), 'containers', `[${textOf(container.name)}]`];
  return was.container.name === is.container.name
    ? fields.flatMap((field) => under(open, [...pathOf(is), ...field]))
    : under(open, pathOf(is));
}

/** `StatefulSet db`. */
export function workloadText({ pool: { source } }: Server): string {
  return `${source.kind} ${nameOf(source).name}`;
}

/** Returns a judgement with the same instruction for each field. */
export function withTodo(fields: readonly Difference[], todo: string | undefined, judged: boolean = true): Judgement[] {
  return todo === undefined ? [] : fields.map((field) => ({ ...field, todo, judged }));
}
