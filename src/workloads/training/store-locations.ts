import {
  ClaimPlan,
  CloudIdentity,
  ObjectStoreRequest,
  SecretMountPlan,
  SecretVariable,
  SharedVolumePlan,
  SitePlan,
} from '../../core/plan';
import { StoreRequest } from '../../core/store';
import { resolveStoreCredentials, checkSameInAllStores } from '../../core/store/access';
import { caFile, caMounts, commonKmsKey } from '../../core/store/encryption';
import { sharedVolumePlans } from '../../core/store/store-mounts';
import { kmsVariables, sdkVariables, storeUrl } from '../../core/store/variables';

/** The fields that give the pods of a job access to its stores. */
interface StoreAccessFields {
  readonly environment: Record<string, string>;
  readonly secretVariables: SecretVariable[];
  readonly secrets: SecretMountPlan[];
  readonly shared: SharedVolumePlan[];
  readonly claims: ClaimPlan[];
  readonly identity?: CloudIdentity;
  readonly stores: ObjectStoreRequest[];
}

/** A store, and where the pods find it. */
export interface StoreLocation {
  /** The name of the volume in the pod, if the store is a claim. */
  readonly name: string;
  readonly store: StoreRequest;
  /** The mount path of a claim, or the path of a local copy. */
  readonly mount: string;
  /** Whether the pods work on a copy of an object store. */
  readonly localCopy?: boolean;
  readonly readOnly: boolean;
  /** The name of the claim, if the library creates it. */
  readonly newClaimName: string;
}

/** Returns the folder in the pods, or the address in the object store. */
export function folderOrUrl({ store: { objects }, mount, localCopy }: StoreLocation): string {
  return objects && !localCopy ? storeUrl(objects) : mount;
}

/**
 * Returns `AWS_CA_BUNDLE` for the private CA of the stores, and refuses different CAs, because the AWS SDKs read one
 * file. That file replaces the public CAs, which are not needed because all stores have the same endpoint.
 */
function caVariables(path: string, mounts: SecretMountPlan[]): Record<string, string> {
  const [first, ...others] = mounts;
  for (const { secretName, key } of others) {
    checkSameInAllStores(path, 'caSecretName and caKey', `${first.secretName}/${first.key}`, `${secretName}/${key}`);
  }
  return first ? { AWS_CA_BUNDLE: caFile(first) } : {};
}

/** Combines the fields of all stores. @throws if two stores need different values in the same pods */
export function storeAccessFields(path: string, site: SitePlan, locations: StoreLocation[]): StoreAccessFields {
  const stores = locations.flatMap(({ store: { objects } }) => (objects ? [objects] : []));
  const secrets = caMounts(stores);
  const writtenStores = locations.flatMap(({ store, readOnly }) => (readOnly ? [] : (store.objects ?? [])));
  const environment = { ...caVariables(path, secrets), ...kmsVariables(commonKmsKey(path, writtenStores)) };
  for (const [name, value] of stores.flatMap((store) => Object.entries(sdkVariables(store)))) {
    checkSameInAllStores(path, name, environment[name], value);
    environment[name] = value;
  }
  const mounted = locations.flatMap((location) =>
    location.store.volume ? [{ ...location, volume: location.store.volume }] : [],
  );
  const shared = sharedVolumePlans(
    mounted.map((location) => ({ ...location, claim: location.volume.claimName ?? location.newClaimName })),
    ({ name }) => name,
  );
  const claims = mounted.map(({ volume: { claimName, mountAt: _, ...volume }, newClaimName }): ClaimPlan => ({
    name: claimName ?? newClaimName,
    ...volume,
  }));
  // One store can create the PVC that another one refers to.
  const uniqueClaims = [...new Set(claims.map(({ name }) => name))].map((name) => {
    const uses = claims.filter((claim) => claim.name === name);
    return uses.find(({ bytes }) => bytes !== undefined) ?? uses[0];
  });
  return { environment, secrets, shared, claims: uniqueClaims, stores, ...resolveStoreCredentials(path, site, stores) };
}

/** A folder of a store that a run reads or writes. */
export interface RunFolder {
  readonly location: StoreLocation;
  /** The path in the store. It is empty for the whole store. */
  readonly folder: string;
}
