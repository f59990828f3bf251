import { FlinkVersion } from './flink-version';
import { flinkFileSystem, FlinkStateStore } from './state';
import { refuse, warn } from '../../core/guarantees/message';
import { suggestState } from '../../core/guarantees/words';
import { ClaimPlan, ComponentPlan, ObjectStoreKind, ObjectStoreRequest, SecretVariable } from '../../core/plan';
import { resolveStoreCredentials, checkSameInAllStores } from '../../core/store/access';
import { caMounts, hadoopKmsSettings } from '../../core/store/encryption';
import { SharedVolume } from '../../core/store/shared-volume';
import {
  sharedClaimPlans,
  dataMountPath,
  sharedVolumePlans,
  StoreMount,
  storeMount,
} from '../../core/store/store-mounts';
import { ObjectStore } from '../../workloads/store/object-store';
import { StreamProcessorProps } from '../../workloads/stream/stream-processor-props';
import { StreamRequest } from '../../workloads/stream/stream-request';

/** The access of leaders and workers to all stores: that of the state, and those in `reads` and `writes`. */
export interface StoreAccess {
  /** Settings of the file systems, in addition to those of the state. */
  readonly settings: Record<string, string>;
  /** The jars of the file system plugins. That of the state is the first (scripts/store.sh). */
  readonly plugins: string[];
  readonly secretVariables: SecretVariable[];
  readonly claims: ClaimPlan[];
  /** Additions to the pods. */
  readonly pods: Pick<ComponentPlan, 'identity' | 'shared' | 'javaAuthorities'>;
}

/**
 * Returns the settings, plugins, credentials and volumes with which the pods access all stores.
 * @throws if the same pods can't access all stores
 */
export function resolveFlinkStoreAccess(
  request: StreamRequest,
  version: FlinkVersion,
  state?: FlinkStateStore,
): StoreAccess {
  const locations = dataLocations(request);
  const access = locations.length === 0 ? stateOnlyAccess(state) : combinedAccess(request, version, locations, state);
  const javaAuthorities = caMounts(objectStoresWithState(request, locations));
  const writtenStores = objectStoresWithState(
    request,
    locations.filter(({ readOnly }) => !readOnly),
  );
  return {
    ...access,
    settings: { ...access.settings, ...hadoopKmsSettings(request.path, writtenStores) },
    pods: { ...access.pods, ...(javaAuthorities.length > 0 && { javaAuthorities }) },
  };
}

/** Returns the object stores among the state store and the given stores of `reads` and `writes`. */
function objectStoresWithState({ state }: StreamRequest, locations: StoreMount[]): ObjectStoreRequest[] {
  return [state, ...locations.map(({ store }) => store)].flatMap((store) => store?.objects ?? []);
}

/** Returns the access of a processor with stores in `reads` or `writes`. */
function combinedAccess(
  request: StreamRequest,
  version: FlinkVersion,
  locations: StoreMount[],
  state?: FlinkStateStore,
): StoreAccess {
  warnOfUncommittedFiles(request);
  const objectStores = objectStoresWithState(request, locations);
  const { secretVariables, identity } = resolveStoreCredentials(request.path, request.site, objectStores);
  checkSameS3Keys(request.path, objectStores);
  const stateClaims = state?.claims ?? [];
  const shared = [...(state?.pods.shared ?? []), ...sharedVolumePlans(locations)];
  return {
    settings: fileSystemSettings(request.path, objectStores),
    plugins: [...new Set(objectStores.map((store) => `${flinkFileSystem(store).plugin}-${version.version}.jar`))],
    secretVariables,
    claims: [
      ...stateClaims,
      ...sharedClaimPlans(request.path, locations).filter(
        ({ name }) => !stateClaims.some((claim) => claim.name === name),
      ),
    ],
    pods: { identity, ...(shared.length > 0 && { shared }) },
  };
}

/** Returns the addresses by which a program finds the stores in `reads` and `writes`, each once. */
export function storeAddresses(request: StreamRequest): string[] {
  return [...new Set(dataLocations(request).map(storeAddress))];
}

/**
 * Returns the object stores as the pods use them. Flink's plugin for Azure gets its token from the node, and not with
 * the identity of the pods.
 */
export function objectStoresOfPods({ state, stores = [] }: StreamRequest): ObjectStoreRequest[] {
  const objectStores = [state, ...stores.map(({ store }) => store)].flatMap((store) => store?.objects ?? []);
  return objectStores.map((store) => (store.kind === ObjectStoreKind.ABFS ? { ...store, identity: undefined } : store));
}

function dataLocations({ name, stores = [] }: StreamRequest): StoreMount[] {
  return stores.map(({ store, written }) => storeMount(store, `${name}-data`, dataMountPath, !written));
}

function storeAddress({ store: { objects }, mount }: StoreMount): string {
  if (!objects) return `file://${mount}`;
  const { scheme, authority } = flinkFileSystem(objects);
  return `${scheme}://${authority}${objects.path === '' ? '' : `/${objects.path}`}`;
}

/** Returns the access of a processor whose only store is that of its state, if it has one. */
function stateOnlyAccess(state?: FlinkStateStore): StoreAccess {
  const { plugin, secretVariables = [], claims = [], pods = {} } = state ?? {};
  return { settings: {}, plugins: plugin === undefined ? [] : [plugin], secretVariables, claims, pods };
}

/** @throws if a job without state writes to a store with Flink's file sink, which is the default */
export function checkFilesAreCommitted(path: string, { state, writes = [] }: StreamProcessorProps): void {
  const store = writes.find((sink) => sink instanceof ObjectStore || sink instanceof SharedVolume);
  if (state || !store) return;
  refuse({
    path,
    what: 'writes',
    problem: `Flink's file sink keeps its open files in the state, so without state records never appear in ${store.flowName}`,
    change: 'write state and release, or wrap the store in Sink.atLeastOnce() if the program writes in another way',
  });
}

function warnOfUncommittedFiles({ path, site, state, stores = [] }: StreamRequest): void {
  if (state || !stores.some(({ written }) => written)) return;
  warn('flink/uncommitted-files', {
    path,
    what: 'writes',
    problem:
      "if the program uses Flink's file sink, records never appear in the store, because it keeps its open files in the state",
    change: suggestState(site),
  });
}

/**
 * Refuses S3 stores with different credentials. The plugin for S3 reads one pair of keys from the environment, and
 * prefers it to the cloud identity.
 */
function checkSameS3Keys(path: string, stores: ObjectStoreRequest[]): void {
  const [first, ...others] = stores.filter(isS3);
  for (const { keys } of others) {
    if (!keys !== !first.keys) {
      refuse({
        path,
        what: 'stores',
        problem: 'the access keys of one S3 store would also replace the cloud identity for the others',
        change: 'use keys for all S3 stores, or for none',
      });
    }
    if (!keys) continue;
    checkSameInAllStores(path, 'accessKey', first.keys?.accessKey, keys.accessKey);
    checkSameInAllStores(path, 'secretKey', first.keys?.secretKey, keys.secretKey);
  }
}

/**
 * Returns the settings of the file system plugins. The first store of each kind defines those of its plugin, so the
 * store of the state has the same settings with and without other stores.
 */
function fileSystemSettings(path: string, stores: ObjectStoreRequest[]): Record<string, string> {
  const firstOfEachKind = stores.filter((store) => store === stores.find(({ kind }) => kind === store.kind));
  return Object.assign(
    {},
    ...firstOfEachKind.map((store) => flinkFileSystem(store).settings),
    bucketSettings(path, stores.filter(isS3)),
  );
}

/**
 * Returns the settings for buckets with another endpoint or region than the first. The plugin passes both `s3.` and
 * `fs.s3a.` to Hadoop, and both are used because the Flink operator refuses a key that is the prefix of another one.
 * https://hadoop.apache.org/docs/r3.3.4/hadoop-aws/tools/hadoop-aws/index.html#Configuring_different_S3_buckets_with_Per-Bucket_Configuration
 */
function bucketSettings(path: string, stores: ObjectStoreRequest[]): Record<string, string> {
  const [first] = stores;
  const settings: Record<string, string> = {};
  for (const { bucket, endpoint, region } of stores) {
    for (const other of stores.filter((store) => store.bucket === bucket)) {
      checkSameBucket(path, other, { endpoint, region });
    }
    if (endpoint !== undefined && endpoint !== first.endpoint) {
      settings[`s3.bucket.${bucket}.endpoint`] = endpoint;
      settings[`fs.s3a.bucket.${bucket}.endpoint.region`] ??= 'us-east-1';
    }
    if (region !== undefined && (region !== first.region || endpoint !== first.endpoint)) {
      settings[`fs.s3a.bucket.${bucket}.endpoint.region`] = region;
    }
  }
  return settings;
}

/**
 * Refuses a bucket name that is declared with two endpoints or regions. An address contains only the name, so Flink
 * can't tell such buckets apart.
 */
function checkSameBucket(
  path: string,
  store: ObjectStoreRequest,
  other: Pick<ObjectStoreRequest, 'endpoint' | 'region'>,
): void {
  for (const what of ['endpoint', 'region'] as const) {
    if (store[what] === undefined || other[what] === undefined || store[what] === other[what]) continue;
    refuse({
      path,
      what: 'stores',
      problem: `the bucket ${store.bucket} is declared with the ${what}s ${store[what]} and ${other[what]}, but Flink finds a bucket only by its name`,
      change: `write the same ${what} in both, or use buckets with different names`,
    });
  }
}

function isS3({ kind }: ObjectStoreRequest): boolean {
  return kind === ObjectStoreKind.S3;
}
