import { StoreRequest } from './store';
import { refuse } from '../guarantees/message';
import { ClaimPlan, SharedVolumePlan } from '../plan';

/** A store that the pods use. */
export interface StoreMount {
  readonly store: StoreRequest;
  /** The name of the PVC, if the store is a shared volume. */
  readonly claim: string;
  /** The mount path, if the store is a shared volume. */
  readonly mount: string;
  readonly readOnly?: boolean;
}

/** Returns the mount path of a shared volume in `reads` or `writes`. */
export function dataMountPath(claim: string): string {
  return `/data/${claim}`;
}

/** Returns a store with its PVC and mount path. `newClaimName` is the name of the PVC if the library creates it. */
export function storeMount(
  store: StoreRequest,
  newClaimName: string,
  defaultPath: (claim: string) => string,
  readOnly = false,
): StoreMount {
  const claim = store.volume?.claimName ?? newClaimName;
  return { store, claim, mount: store.volume?.mountAt ?? defaultPath(claim), readOnly };
}

/**
 * Returns the mounts of shared volumes. Stores with the same PVC and path share one, which is writable if one of them
 * is written.
 * @param volumeName returns the name of a mount's volume from its first store and its position
 */
export function sharedVolumePlans<P extends StoreMount>(
  mounts: P[],
  volumeName = (_: P, index: number) => `shared-${index}`,
): SharedVolumePlan[] {
  const mounted = mounts.filter(({ store }) => store.volume);
  const usesOf = ({ claim, mount }: StoreMount) => mounted.filter((use) => use.claim === claim && use.mount === mount);
  const firstUses = mounted.filter((entry) => usesOf(entry)[0] === entry);
  return firstUses.map((entry, index) => ({
    name: volumeName(entry, index),
    claimName: entry.claim,
    path: entry.mount,
    ...(usesOf(entry).some(({ store }) => store.volume!.mountAt !== undefined) && { pathIsChosen: true }),
    ...(usesOf(entry).every(({ readOnly }) => readOnly) && { readOnly: true }),
  }));
}

/** Returns the PVCs of the shared volumes. @throws if two different volumes would get the same PVC */
export function sharedClaimPlans(path: string, mounts: StoreMount[]): ClaimPlan[] {
  const claims = new Map<string, ClaimPlan>();
  const created = new Map<string, unknown>();
  for (const {
    store: { volume },
    claim: name,
  } of mounts) {
    if (!volume) continue;
    const { claimName, mountAt: _, ...claim } = volume;
    if (claimName === undefined && (created.get(name) ?? volume) !== volume) {
      refuse({
        path,
        what: 'writes',
        problem: `two new volumes would both be the PVC ${name}`,
        change: 'create only one of them, or use SharedVolume.existing()',
      });
    }
    if (claimName === undefined) created.set(name, volume);
    if (claimName === undefined || !claims.has(name)) claims.set(name, { name, ...claim });
  }
  return [...claims.values()];
}
