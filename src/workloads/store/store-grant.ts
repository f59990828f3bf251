import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { limitIdentity, listAccounts } from './identity-limits';
import { StoreGrantOptions } from './store-grant-options';
import { grantCloudIdentity } from './store-identity';
import { refuse } from '../../core/guarantees/message';
import { replaceImage } from '../../core/manifests/image-fields';
import type * as k8s from '../../core/manifests/k8s';
import { memoize } from '../../core/manifests/lookups';
import { podTemplatesIn } from '../../core/manifests/pod-specs';
import { PlainObject } from '../../core/manifests/write/plain-object';
import { ObjectStoreKind, ObjectStoreRequest, SecretMountPlan, StoreCaRequest } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { Platform } from '../../core/platform/platform';
import { imageName, IMAGES } from '../../core/props/known-images';
import { withResolvedTokens } from '../../core/props/resolve-tokens';
import { resolveStoreCredentials } from '../../core/store/access';
import { caFile, commonKmsKey } from '../../core/store/encryption';
import { kmsVariables, sdkVariables, storeUrl } from '../../core/store/variables';
import { contentHash } from '../../render/builtin/content-hash';
import { MANAGED_BY_LABEL, MANAGED_BY_VALUE } from '../../render/builtin/names';
import { egressToDns, egressToStores } from '../../render/builtin/networking/egress/rules';
import { recordGrantCa, addCaBundle } from '../cluster/clients/ca-bundle';
import {
  recordGrantedVariables,
  resolveGrantVariables,
  setEnvironment,
  setMissingVariables,
} from '../cluster/clients/client-variables';
import { chooseContainers } from '../grantees/containers';
import { GrantedValue, GranteeContainer, Grantee } from '../grantees/grantee';
import { CallSite, resolveGrantees } from '../grantees/grantees';
import { toKubeLabelSelector } from '../grantees/label-selector';
import { checkGrantRisks, refuseUnlessGrantAccepts } from '../grantees/store-risks';
import { recordBucket } from '../grantees/workload-rights';

/** A proxy in the same pod. */
const LOCAL_ENDPOINT = /^https?:\/\/(localhost|127\.[\d.]+)(:|\/|$)/;

/** Refuses a container whose own variable, which the grant keeps, names another endpoint than the store's. */
function checkOwnEndpoint(
  call: CallSite,
  { object }: Grantee,
  container: GranteeContainer,
  { endpoint }: ObjectStoreRequest,
  { endpointOnlyForS3, acceptedRisks = [] }: StoreGrantOptions,
): void {
  // The SDKs prefer the variable for S3.
  const name = ['AWS_ENDPOINT_URL_S3', ...(endpointOnlyForS3 ? [] : ['AWS_ENDPOINT_URL'])].find((one) =>
    container.hasVariable(one),
  );
  if (endpoint === undefined || name === undefined) return;
  const own = object
    ? readVariable(object, container.name, name)
    : container.componentPlan?.().pod?.environment?.[name];
  if (own === undefined || own.includes('$(') || LOCAL_ENDPOINT.test(own)) return;
  if (own.replace(/\/$/, '') === endpoint.replace(/\/$/, '')) return;
  refuseUnlessGrantAccepts(acceptedRisks, `variable ${name}`, {
    ...call,
    problem: `its container ${container.name} has its own ${name}, which sends the store's data to ${own}`,
    change: 'remove that variable',
  });
}

function readVariable(object: ApiObject, containerName: string, name: string): string | undefined {
  return podTemplatesIn(object.toJson())
    .flatMap(({ pod: { spec } }) => [...(spec.initContainers ?? []), ...spec.containers])
    .find((container) => container.name === containerName)
    ?.env?.find((variable) => variable.name === name)?.value;
}

/** The SDKs for JavaScript, Java and Go have no default region. Most compatible stores expect this one. */
const DEFAULT_REGION = 'us-east-1';

/** The stores that were granted to a container. */
interface StoreGrants {
  readonly stores: ObjectStoreRequest[];
  readonly writtenStores: ObjectStoreRequest[];
  /** The address of the store to which each variable `<prefix>BUCKET_URL` belongs. */
  readonly urlByPrefix: Map<string, string>;
  /** The option of the earlier grants of compatible stores. */
  endpointOnlyForS3?: boolean;
}

const storeGrantsOf = memoize<StoreGrants, GranteeContainer>(() => ({
  stores: [],
  writtenStores: [],
  urlByPrefix: new Map(),
}));

/** Gives a workload the address of a store, its CA, and its keys or cloud identity. */
export function grantStore(
  declared: ObjectStoreRequest,
  workload: IConstruct,
  options: StoreGrantOptions,
  writes: boolean,
): void {
  const path = `ObjectStore ${storeUrl(declared)}`;
  const { acceptedRisks: risks = [] } = options;
  const grantees = resolveGrantees({ path, what: 'grant(workload)' }, workload, options.workloads);
  for (const [grantee, containers] of chooseContainers(path, grantees, options.containers)) {
    const call = { path, what: `grant(${grantee.construct.node.path})` };
    const store = withResolvedTokens(grantee.construct, declared);
    checkGrantRisks(call, store, risks);
    const site = Platform.of(grantee.construct)._toSite();
    const scriptImage = replaceImage(site.images ?? {}, imageName(IMAGES.bash, site.imageRegistry));
    const { secretVariables, identity } = resolveStoreCredentials(path, site, [store]);
    const keys = Object.fromEntries(secretVariables.map(({ name, ...source }) => [name, source]));
    for (const container of containers) {
      checkSameSdkSettings(call, container, store);
      checkOwnEndpoint(call, grantee, container, store, options);
      mountCa(container, store);
      const ofBucket = bucketVariables(call, container, store, options.variablePrefix);
      recordGrantedVariables(workload, container, ofBucket, options.variablePrefix);
      setMissingVariables(container, {
        ...ofBucket,
        ...withEndpointScope(call, container, clientVariables(store), options),
        ...keys,
        ...(writes && encryptionVariables(path, container, store)),
      });
      storeGrantsOf(container).stores.push(store);
    }
    setStoreEnvironment(call, containers, store, keys, options);
    if (store.ca) {
      recordGrantCa(grantee, { secretName: '', trustSecretName: store.ca.secretName, trustKey: store.ca.key });
    }
    if (options.caBundle !== undefined) addCaBundle(call, grantee, containers, options.caBundle, scriptImage);
    if (!store.keys) {
      grantCloudIdentity(call, grantee, containers, identity);
      limitIdentity({ call, grantee, kind: store.kind, containerNames: options.containers, risks });
    }
    allowEgressToStore(grantee, store);
    const grant = {
      call,
      risks,
      containerNames: containers.map(({ name }) => name),
      listAccounts: () => (grantee.object ? listAccounts(grantee.object) : []),
    };
    recordBucket(grantee, { store, writes, grant });
  }
}

/** The placeholders of a store's keys, and the variables that have them. */
const KEY_PLACEHOLDERS = { accessKeyId: 'AWS_ACCESS_KEY_ID', secretAccessKey: 'AWS_SECRET_ACCESS_KEY' };

/** Sets the variables of the option `environment`. Each placeholder exists only if the store has its value. */
function setStoreEnvironment(
  call: CallSite,
  containers: GranteeContainer[],
  store: ObjectStoreRequest,
  keys: Record<string, GrantedValue>,
  { environment }: StoreGrantOptions,
): void {
  const sdk = clientVariables(store);
  const ofKeys = Object.entries(store.keys ? KEY_PLACEHOLDERS : {});
  const values = withoutUndefined({
    bucket: store.bucket,
    path: store.path ?? '',
    url: storeUrl(store),
    region: store.region ?? sdk.AWS_REGION,
    endpoint: store.endpoint ?? sdk.AZURE_STORAGE_ACCOUNT_URL,
    caFile: sdk.AWS_CA_BUNDLE,
    ...Object.fromEntries(ofKeys.map(([name]) => [name, `{${name}}`])),
  });
  setEnvironment(call, containers, environment, values, (text, variable) => {
    const [name, source] = ofKeys.find(([one]) => text.includes(`{${one}}`)) ?? [];
    if (source === undefined) return text;
    if (text === `{${name}}`) return keys[source];
    return refuse({
      ...call,
      problem: `{${name}} can only be the whole value of a variable, because it stays in its Secret`,
      change: `write environment: { ${variable}: '{${name}}' }`,
    });
  });
}

/**
 * Refuses a second store of the same kind with another endpoint, account, key or CA, because the SDKs read only one of
 * each from the environment.
 */
function checkSameSdkSettings(call: CallSite, container: GranteeContainer, store: ObjectStoreRequest): void {
  const sdkSettingsKey = ({ endpoint, keys, ca, account }: ObjectStoreRequest) =>
    JSON.stringify([endpoint, keys, ca, account]);
  const other = [...(container.componentPlan?.().stores ?? []), ...storeGrantsOf(container).stores].find(
    (known) => known.kind === store.kind && sdkSettingsKey(known) !== sdkSettingsKey(store),
  );
  if (!other) return;
  refuse({
    ...call,
    problem: `the container ${container.name} also uses ${storeUrl(other)}, with another endpoint, account, key or CA, and the SDKs read only one of each`,
    change: 'write the same ones in both stores, or set the variables for the second store yourself',
  });
}

function bucketVariables(
  call: CallSite,
  container: GranteeContainer,
  store: ObjectStoreRequest,
  prefix = '',
): Record<string, GrantedValue> {
  const url = storeUrl(store);
  const variables = withoutUndefined({
    BUCKET_NAME: store.bucket,
    BUCKET_PATH: store.path || undefined,
    BUCKET_REGION: store.region,
    BUCKET_URL: url,
  });
  const prefixedVariables = resolveGrantVariables(call, variables, { secretName: '' }, prefix);
  const { urlByPrefix } = storeGrantsOf(container);
  const earlier = urlByPrefix.get(prefix) ?? url;
  if (earlier !== url) {
    const name = (store.path || store.bucket).toUpperCase().replace(/\W/g, '_');
    refuse({
      ...call,
      problem: `the grant of ${earlier} has already set the variable ${prefix}BUCKET_NAME`,
      change: `write { variablePrefix: '${name.replace(/^\d/, '_$&')}_' } in this grant`,
    });
  }
  urlByPrefix.set(prefix, url);
  return prefixedVariables;
}

function clientVariables(store: ObjectStoreRequest): Record<string, string> {
  if (store.kind === ObjectStoreKind.GCS) return {};
  if (store.kind === ObjectStoreKind.ABFS) {
    return { ...sdkVariables(store), AZURE_STORAGE_ACCOUNT_URL: `https://${store.host!.replace('.dfs.', '.blob.')}` };
  }
  if (store.endpoint === undefined) return sdkVariables(store);
  return {
    ...sdkVariables({ ...store, region: store.region ?? DEFAULT_REGION }),
    ...(store.ca && { AWS_CA_BUNDLE: caFile(caMount(store.ca)) }),
    // https://docs.aws.amazon.com/sdkref/latest/guide/feature-dataintegrity.html
    ...(!store.checksums && {
      AWS_REQUEST_CHECKSUM_CALCULATION: 'when_required',
      AWS_RESPONSE_CHECKSUM_VALIDATION: 'when_required',
    }),
  };
}

/**
 * Returns the variables with the endpoint under the name that the grant asks for.
 * @throws if another grant has asked for the other name, because the general variable would undo the option
 */
function withEndpointScope(
  call: CallSite,
  container: GranteeContainer,
  variables: Record<string, string>,
  options: StoreGrantOptions,
): Record<string, string> {
  const { AWS_ENDPOINT_URL: endpoint, ...others } = variables;
  if (endpoint === undefined) return variables;
  const endpointOnlyForS3 = options.endpointOnlyForS3 === true;
  const grants = storeGrantsOf(container);
  grants.endpointOnlyForS3 ??= endpointOnlyForS3;
  if (grants.endpointOnlyForS3 !== endpointOnlyForS3) {
    refuse({
      ...call,
      problem: `only some grants of the container ${container.name} have endpointOnlyForS3, so the others would send the calls of all AWS services to the store`,
      change: 'write { endpointOnlyForS3: true } in each grant of a compatible store',
    });
  }
  if (!endpointOnlyForS3) return variables;
  if (container.componentPlan?.().environment?.AWS_ENDPOINT_URL === endpoint) {
    refuse({
      ...call,
      problem: `the container ${container.name} has AWS_ENDPOINT_URL for the job's own stores, so the calls of all AWS services go to the store despite endpointOnlyForS3`,
      change: 'remove endpointOnlyForS3, and pass an endpoint to the clients of other services',
    });
  }
  return { ...others, AWS_ENDPOINT_URL_S3: endpoint };
}

/** Records that a container writes to a store, and returns the variables for the KMS key of all its written stores. */
function encryptionVariables(path: string, container: GranteeContainer, store: ObjectStoreRequest) {
  const { writtenStores } = storeGrantsOf(container);
  writtenStores.push(store);
  return kmsVariables(commonKmsKey(path, writtenStores));
}

/** Returns the mount of a store's CA. Its name differs from those of the CAs that a job mounts for its own stores. */
function caMount(ca: StoreCaRequest): SecretMountPlan {
  const name = `bucket-ca-${contentHash([ca.secretName, ca.key], 6)}`;
  return { name, ...ca, path: '/etc/bucket-ca' };
}

function mountCa(container: GranteeContainer, { ca }: ObjectStoreRequest): void {
  if (!ca || storeGrantsOf(container).stores.some((earlier) => earlier.ca)) return;
  const mount = caMount(ca);
  container.mount([{ volumeName: mount.name, path: mount.path, source: ca }]);
  container.trustInJava?.({ ...mount, name: `${mount.name}-java` });
}

/**
 * Allows granted pods to connect to a store and to the service of its cloud identity, if their platform asks for egress
 * rules.
 */
function allowEgressToStore(grantee: Grantee, store: ObjectStoreRequest): void {
  const { construct, chart, namespaceName } = grantee;
  const declared = Platform._appliedTo(construct)?._toSite().egress;
  if (!declared || namespaceName === undefined) return;
  const egress = withResolvedTokens(construct, declared);
  const spec: k8s.NetworkPolicy['spec'] = {
    egress: [egressToDns(egress), ...egressToStores(egress, namespaceName, [store])],
    podSelector: toKubeLabelSelector(grantee.peer().toPodSelector()!.toPodSelectorConfig()),
    policyTypes: ['Egress'],
  };
  // Stores with the same endpoint share a policy.
  const name = `egress-to-bucket-${contentHash(spec, 8)}`;
  const id = `NetworkPolicy-${name}-in-${namespaceName}`;
  if (chart.node.tryFindChild(id)) return;
  new PlainObject(chart, id, {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: namespaceName, labels: { [MANAGED_BY_LABEL]: MANAGED_BY_VALUE } },
    spec,
  } satisfies k8s.NetworkPolicy);
}
