import { IConstruct } from 'constructs';
import { sortedJson } from './content-hash';
import { Manifest } from './manifest';
import { once } from '../../core/manifests/once';
import type { PlannedObject } from '../../core/manifests/write/planned-object';

/** Objects that outlive a run and are shared by all runs of the same work: ServiceAccounts and claims. */
const LASTING = ['ServiceAccount', 'PersistentVolumeClaim'];

/** The shared objects of each app, by their manifest. */
const made = once<Map<string, PlannedObject>, IConstruct>(() => new Map());

/**
 * Returns an identical object that another run of the same work in this app has created, so that it is rendered once, or else a new one.
 * The labels contain the name of the work, so objects of other works are different.
 */
export function lastingObject(scope: IConstruct, manifest: Manifest, create: () => PlannedObject): PlannedObject {
  if (!LASTING.includes(manifest.kind)) return create();
  const objects = made(scope.node.root);
  const text = sortedJson(manifest);
  if (!objects.has(text)) objects.set(text, create());
  return objects.get(text)!;
}
