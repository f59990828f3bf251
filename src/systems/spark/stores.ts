import { SparkVersion } from './spark-version';
import { refuse } from '../../core/guarantees/message';
import { ClaimPlan, ObjectStoreKind, ObjectStoreRequest, SharedVolumePlan } from '../../core/plan';
import { agree } from '../../core/store/access';
import { StoreRequest } from '../../core/store/store';

const PROVIDERS = 'aws.credentials.provider';

/** A store that the pods use. */
export interface Place {
  readonly store: StoreRequest;
  /** The name of the claim, if the store is a shared volume. */
  readonly claim: string;
  /** The mount path, if the store is a shared volume. */
  readonly mount: string;
  readonly readOnly?: boolean;
}

/** Returns a place. `madeClaim`: the name of the claim if the library creates it. */
export function placeOf(store: StoreRequest, madeClaim: string, mount: (claim: string) => string, readOnly = false): Place {
  const claim = store.volume?.claimName ?? madeClaim;
  return { store, claim, mount: mount(claim), readOnly };
}

/** Returns the URI by which Hadoop's file systems find a folder of a store. */
export function uriOf({ store: { objects }, mount }: Place, folder = ''): string {
  const under = (...parts: string[]) => parts.filter((part) => part !== '').join('/');
  if (!objects) return `file://${under(mount, folder)}`;
  const { kind, bucket, host, path } = objects;
  const root = { [ObjectStoreKind.S3]: `s3a://${bucket}`, [ObjectStoreKind.GCS]: `gs://${bucket}`, [ObjectStoreKind.ABFS]: `abfss://${bucket}@${host}` }[kind];
  return `${root}/${under(path, folder)}`;
}

/** Returns the mounts of shared volumes. A volume that is both read and written is mounted once. */
export function mountsOf(places: Place[]): SharedVolumePlan[] {
  const mounted = places.filter(({ store }) => store.volume);
  return [...new Set(mounted.map(({ mount }) => mount))].map((path, at) => {
    const uses = mounted.filter(({ mount }) => mount === path);
    return { name: `shared-${at}`, claim: uses[0].claim, path, ...uses.every(({ readOnly }) => readOnly) ? { readOnly: true } : {} };
  });
}

/** Returns the claims. @throws if two different volumes would get the same claim */
export function claimsOf(path: string, places: Place[]): ClaimPlan[] {
  const claims = new Map<string, ClaimPlan>();
  const created = new Map<string, unknown>();
  for (const { store: { volume }, claim: name } of places) {
    if (!volume) continue;
    const { claimName, ...claim } = volume;
    if (claimName === undefined && (created.get(name) ?? volume) !== volume) {
      refuse({ path, what: 'writes', problem: `two new volumes would both be the claim ${name}`, change: 'create only one of them, or use SharedVolume.existing()' });
    }
    if (claimName === undefined) created.set(name, volume);
    if (claimName === undefined || !claims.has(name)) claims.set(name, { name, ...claim });
  }
  return [...claims.values()];
}

/**
 * Returns the settings of Hadoop's file systems. Each applies to one bucket or account, and so it wins over a setting for all of them.
 * Credential providers are omitted if `config` has some.
 * @throws if stores need different values
 */
export function storeSettings(
  path: string, version: SparkVersion, stores: ObjectStoreRequest[], config: Record<string, string>,
): Record<string, string> {
  const s3 = stores.filter(({ kind }) => kind === ObjectStoreKind.S3);
  if (s3.some(({ keys }) => keys) && s3.some(({ keys }) => !keys)) {
    refuse({ path, what: 'stores', problem: 'the access keys of one S3 store would also replace the cloud identity for the others', change: 'use keys for all S3 stores, or for none' });
  }
  const settings: Record<string, string> = {};
  for (const [key, value] of stores.flatMap((store) => Object.entries(hadoopSettings(path, version, store)))) {
    agree(path, key, settings[`spark.hadoop.${key}`], value);
    settings[`spark.hadoop.${key}`] = value;
  }
  return Object.fromEntries(Object.entries(settings).filter(([key]) => !(key.endsWith(`.${PROVIDERS}`) && `spark.hadoop.fs.s3a.${PROVIDERS}` in config)));
}

/** The connectors for Google Cloud Storage use the metadata server by default, so they need no settings. */
function hadoopSettings(path: string, version: SparkVersion, store: ObjectStoreRequest): Record<string, string> {
  switch (store.kind) {
    case ObjectStoreKind.S3: return renamed(s3Settings(version, store), (key) => `fs.s3a.bucket.${store.bucket}.${key}`);
    case ObjectStoreKind.ABFS: return renamed(abfsSettings(path, version), (key) => `fs.azure.account.${key}.${store.host}`);
    case ObjectStoreKind.GCS: return {};
  }
}

function renamed(settings: Record<string, string>, name: (key: string) => string): Record<string, string> {
  return Object.fromEntries(Object.entries(settings).map(([key, value]) => [name(key), value]));
}

/**
 * S3A's own list of credential providers reads keys from the environment, but lacks web identities (IRSA). The list of the AWS SDK has them. Spark 4
 * comes with Hadoop 3.4 or later, which uses version 2 of the SDK.
 */
function s3Settings(version: SparkVersion, { endpoint, region, keys }: ObjectStoreRequest): Record<string, string> {
  const providers = version._isAtLeast(4, 0) ? 'software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider' : 'com.amazonaws.auth.DefaultAWSCredentialsProviderChain';
  return {
    ...keys ? {} : { [PROVIDERS]: providers },
    ...endpoint === undefined ? {} : { endpoint, 'endpoint.region': 'us-east-1', 'path.style.access': 'true' },
    ...region === undefined ? {} : { 'endpoint.region': region },
  };
}

/** The webhook of AKS workload identity sets these variables in the pods, and Hadoop replaces the references. */
function abfsSettings(path: string, version: SparkVersion): Record<string, string> {
  if (!version._isAtLeast(4, 0)) {
    refuse({ path, what: 'version', got: `${version.version} with ObjectStore.abfs`, expected: '4.0.0 or later, because workload identity needs Hadoop 3.4.1', change: 'use a newer Spark' });
  }
  return {
    'auth.type': 'OAuth',
    'oauth.provider.type': 'org.apache.hadoop.fs.azurebfs.oauth2.WorkloadIdentityTokenProvider',
    'oauth2.client.id': '${env.AZURE_CLIENT_ID}',
    'oauth2.msi.authority': '${env.AZURE_AUTHORITY_HOST}',
    'oauth2.msi.tenant': '${env.AZURE_TENANT_ID}',
    'oauth2.token.file': '${env.AZURE_FEDERATED_TOKEN_FILE}',
  };
}
