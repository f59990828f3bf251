import { StoreRequest } from './store';
import { refuse } from '../guarantees/message';
import { ClaimPlan, SharedVolumePlan } from '../plan';

/** A store that the pods use. */
export interface Place {
  readonly store: StoreRequest;
  /** The name of the claim, if the store is a shared volume. */
  readonly claim: string;
  /** The mount path, if the store is a shared volume. */
  readonly mount: string;
  readonly readOnly?: boolean;
}

/** Returns the mount path of a shared volume in `reads` or `writes`. */
export function dataPath(claim: string): string {
  return `/data/${claim}`;
}

/** Returns a place. `madeClaim`: the name of the claim if the library creates it. `mount`: returns the default path. */
export function placeOf(
  store: StoreRequest,
  madeClaim: string,
  mount: (claim: string) => string,
  readOnly = false,
): Place {
  const claim = store.volume?.claimName ?? madeClaim;
  return { store, claim, mount: store.volume?.mountAt ?? mount(claim), readOnly };
}

/**
 * Returns the mounts of shared volumes. Places with the same claim and path share one, which is writable if one of them writes.
 * @param volumeName returns the name of a mount's volume from its first place and its position
 */
export function mountsOf<P extends Place>(
  places: P[],
  volumeName = (_: P, at: number) => `shared-${at}`,
): SharedVolumePlan[] {
  const mounted = places.filter(({ store }) => store.volume);
  const usesOf = ({ claim, mount }: Place) => mounted.filter((use) => use.claim === claim && use.mount === mount);
  const firstUses = mounted.filter((place) => usesOf(place)[0] === place);
  return firstUses.map((place, at) => ({
    name: volumeName(place, at),
    claim: place.claim,
    path: place.mount,
    ...(usesOf(place).some(({ store }) => store.volume!.mountAt !== undefined) && { pathIsChosen: true }),
    ...(usesOf(place).every(({ readOnly }) => readOnly) && { readOnly: true }),
  }));
}

/** Returns the claims. @throws if two different volumes would get the same claim */
export function claimsOf(path: string, places: Place[]): ClaimPlan[] {
  const claims = new Map<string, ClaimPlan>();
  const created = new Map<string, unknown>();
  for (const {
    store: { volume },
    claim: name,
  } of places) {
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
