import {
  ClaimPlan,
  IdentityPlan,
  ObjectStoreKind,
  ObjectStoreRequest,
  SecretMountPlan,
  SecretVariablePlan,
  SharedVolumePlan,
  SitePlan,
} from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { StoreRequest } from '../../core/store';
import { accessTo, agree } from '../../core/store/access';
import { caFile, caMounts, commonKmsKey } from '../../core/store/encryption';

/** The fields that give the pods of a job access to its stores. */
interface Places {
  readonly environment: Record<string, string>;
  readonly secretVariables: SecretVariablePlan[];
  readonly secrets: SecretMountPlan[];
  readonly shared: SharedVolumePlan[];
  readonly claims: ClaimPlan[];
  readonly identity?: IdentityPlan;
  readonly stores: ObjectStoreRequest[];
}

/** A store, and where the pods find it. */
export interface Place {
  /** The name of the volume in the pod, if the store is a claim. */
  readonly name: string;
  readonly store: StoreRequest;
  /** The mount path, if the store is a claim. */
  readonly mount: string;
  readonly readOnly: boolean;
  /** The name of the claim, if the library creates it. */
  readonly madeClaim: string;
}

const SCHEMES: Record<ObjectStoreKind, (store: ObjectStoreRequest) => string> = {
  [ObjectStoreKind.S3]: ({ bucket }) => `s3://${bucket}`,
  [ObjectStoreKind.GCS]: ({ bucket }) => `gs://${bucket}`,
  [ObjectStoreKind.ABFS]: ({ bucket, account, host = `${account}.dfs.core.windows.net` }) =>
    `abfss://${bucket}@${host}`,
};

/** Returns the folder in the pods, or the address in the object store. */
export function addressOf({ store: { objects }, mount }: Place): string {
  if (!objects) return mount;
  const root = SCHEMES[objects.kind](objects);
  return objects.path === '' ? root : `${root}/${objects.path}`;
}

/** Returns the environment variables that clients of object stores read: the AWS SDKs, and fsspec's file system for Azure. */
function clientSettings({ kind, region, endpoint, account }: ObjectStoreRequest): Record<string, string> {
  return withoutUndefined({
    // boto3 only reads AWS_DEFAULT_REGION: https://boto3.amazonaws.com/v1/documentation/api/latest/guide/configuration.html
    ...(region !== undefined && { AWS_REGION: region, AWS_DEFAULT_REGION: region }),
    AWS_ENDPOINT_URL: endpoint,
    ...(kind === ObjectStoreKind.ABFS && { AZURE_STORAGE_ACCOUNT_NAME: account! }),
  });
}

/** The AWS SDKs read one file with CAs. It replaces the public ones, which they don't need, because all stores have the same endpoint. */
function caSettings(path: string, mounts: SecretMountPlan[]): Record<string, string> {
  const [first, ...others] = mounts;
  for (const { secretName, key } of others) {
    agree(path, 'caSecretName and caKey', `${first.secretName}/${first.key}`, `${secretName}/${key}`);
  }
  return first ? { AWS_CA_BUNDLE: caFile(first) } : {};
}

/**
 * The AWS SDKs have no variable for the KMS key, so a program that uses them passes it on. The first two variables are those of Apache Arrow's object_store.
 * The third is for s3fs: https://filesystem-spec.readthedocs.io/en/latest/features.html#configuration
 */
function kmsSettings(path: string, places: Place[]): Record<string, string> {
  const key = commonKmsKey(
    path,
    places.flatMap(({ store, readOnly }) => (readOnly ? [] : (store.objects ?? []))),
  );
  return key === undefined
    ? {}
    : {
        AWS_SERVER_SIDE_ENCRYPTION: 'aws:kms',
        AWS_SSE_KMS_KEY_ID: key,
        FSSPEC_S3: JSON.stringify({ s3_additional_kwargs: { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: key } }),
      };
}

/** Combines the fields of all stores. @throws if two stores need different values in the same pods */
export function placesOf(path: string, site: SitePlan, places: Place[]): Places {
  const stores = places.flatMap(({ store: { objects } }) => (objects ? [objects] : []));
  const secrets = caMounts(stores);
  const environment = { ...caSettings(path, secrets), ...kmsSettings(path, places) };
  for (const [name, value] of stores.flatMap((store) => Object.entries(clientSettings(store)))) {
    agree(path, name, environment[name], value);
    environment[name] = value;
  }
  const mounted = places.flatMap((place) => (place.store.volume ? [{ ...place, volume: place.store.volume }] : []));
  const shared = mounted.map(({ name, volume, mount, readOnly, madeClaim }) => ({
    name,
    claim: volume.claimName ?? madeClaim,
    path: mount,
    ...(readOnly && { readOnly }),
  }));
  const claims = mounted.map(({ volume: { claimName, ...volume }, madeClaim }): ClaimPlan => ({
    name: claimName ?? madeClaim,
    ...volume,
  }));
  // One place can create the claim that another one names.
  const once = [...new Set(claims.map(({ name }) => name))].map((name) => {
    const uses = claims.filter((claim) => claim.name === name);
    return uses.find(({ bytes }) => bytes !== undefined) ?? uses[0];
  });
  return { environment, secrets, shared, claims: once, stores, ...accessTo(path, site, stores) };
}
