/*
 * The servers in the previous and the new manifests, as `survives` models them: system, image, version, folders and
 * volumes.
 */

import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { scalarText } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { Inventory } from '../../../support/model/read/inventory';
import { isDurable } from '../../../support/model/read/storage';
import { readPodSet } from '../../../support/model/read/workload';
import { ServerData } from '../../model/read/data';
import { RecognizedServer, recognizeServers } from '../../model/read/recognize';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { findCounterpart } from '../diff/lookup';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { Path } from '../diff/path';
import { ChangeJudgement } from '../rules/rule-definition';
import { templatePath, workloadsReading } from '../workloads/workload';

/** A container that runs a server with data. */
export interface DataServer extends RecognizedServer {
  readonly data: ServerData;
}

/** One server before and after the change. */
export interface ServerChange {
  readonly previous: DataServer;
  readonly next: DataServer;
}

export const inventoryOf = memoize((objects: readonly KubeObject[]) => new Inventory(objects));

const serversByWorkload = memoize((objects: readonly KubeObject[]) =>
  memoize((workload: KubeObject): DataServer[] => {
    const kind = groupKindOf(workload);
    if (kind.startsWith('batch/') || (kind !== 'Pod' && !templatePath(kind))) return [];
    const inventory = inventoryOf(objects);
    return recognizeServers(readPodSet(workload, inventory), inventory).filter(
      (server): server is DataServer => server.data !== undefined,
    );
  }),
);

/** Returns the servers of a workload among the objects. */
export function serversOf(workload: KubeObject, objects: readonly KubeObject[]): DataServer[] {
  return serversByWorkload(objects)(workload);
}

/** Returns the servers that a workload runs before and after the change. A container may get another name. */
export function serverChanges(
  before: KubeObject | undefined,
  after: KubeObject | undefined,
  diff: ManifestDiff,
): ServerChange[] {
  if (!before || !after) return [];
  const nextByEngine = groupByKeys(serversOf(after, diff.next), ({ system }) => [system.engine]);
  return serversOf(before, diff.previous).flatMap((previous) => {
    const candidates = nextByEngine.get(previous.system.engine) ?? [];
    const next = candidates.find(({ container }) => container.name === previous.container.name) ?? candidates[0];
    return next ? [{ previous, next }] : [];
  });
}

/**
 * Returns the servers with data on a durable volume that a change affects: those of a workload, or those that read a
 * ConfigMap or a Secret. The systems of this library are omitted, because their constructs decide where the data is.
 */
export function affectedDurableServers({ kind, before, after }: Change, diff: ManifestDiff): ServerChange[] {
  if (!before || !after) return [];
  const workloads = ['ConfigMap', 'Secret'].includes(kind) ? workloadsReading(diff, after) : [after];
  return workloads
    .filter((workload) => !isLibraryObject(workload))
    .flatMap((workload) =>
      serverChanges(workload === after ? before : findCounterpart(workload, diff.previous), workload, diff),
    )
    .filter(({ previous }) => previous.pool.storage.value !== 'pod');
}

/**
 * Whether the server has data that is deleted with its pods. A cache counts only if it writes to disk and mounts a
 * durable volume, which shows that it is meant to keep its data.
 */
export function hasEphemeralData({ system, pool, data, inMemory }: DataServer): boolean {
  return (
    pool.storage.value === 'pod' &&
    pool.replicas !== 0 &&
    (!system.data.mayBeCache || (!inMemory && data.mounts.some(isDurable)))
  );
}

/** Returns the path of the pod's spec in a workload. */
export function podSpecPath(workload: KubeObject): Path {
  return [...(templatePath(groupKindOf(workload)) ?? []), 'spec'];
}

/** Returns the differences of some fields of a server's container, or of the whole container if it has another name. */
export function containerDifferences(
  { previous, next }: ServerChange,
  remaining: Difference[],
  ...fields: Path[]
): Difference[] {
  const containerPath = ({ container }: DataServer) => [
    ...podSpecPath(next.pool.source),
    'containers',
    `[${scalarText(container.name)}]`,
  ];
  return previous.container.name === next.container.name
    ? fields.flatMap((field) => differencesUnder(remaining, [...containerPath(next), ...field]))
    : differencesUnder(remaining, containerPath(next));
}

/** Formats the kind and name of a server's workload: `StatefulSet db`. */
export function formatServerWorkload({ pool: { source } }: DataServer): string {
  return `${source.kind} ${objectNameOf(source).name}`;
}

/** Returns a judgement with the same remedy for each field, or none if there is no remedy. */
export function withRemedy(
  fields: readonly Difference[],
  remedy: string | undefined,
  judged: boolean = true,
): ChangeJudgement[] {
  return remedy === undefined ? [] : fields.map((field) => ({ ...field, remedy, judged }));
}
