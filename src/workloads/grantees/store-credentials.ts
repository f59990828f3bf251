import { IConstruct } from 'constructs';
import { refuseUnlessGrantAccepts } from './store-risks';
import { Problem } from '../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Risk } from '../../core/guarantees/risk';
import { Rule } from '../../core/guarantees/rule';
import { addValidation } from '../../core/guarantees/validation';
import { groupByKeys, memoize } from '../../core/manifests/lookups';
import { oncePerSynthesis } from '../../core/manifests/write/single-validation';
import { ObjectStoreKind, ObjectStoreRequest } from '../../core/plan';
import { storeUrl } from '../../core/store/variables';

/* A store can't tell apart the clients that have the same keys or identity, so each has the permissions of all. */

/** The access of a workload, a job or a cluster's backups to a store. */
export interface StoreAccess {
  /** Its name in messages. The runs of a job have the same one. */
  readonly holder: string;
  readonly namespaceName?: string;
  readonly store: ObjectStoreRequest;
  readonly writes: boolean;
  /** Defined for a grant. The other kinds of access are for all containers. */
  readonly grant?: {
    readonly call: Pick<Problem, 'path' | 'what'>;
    readonly containerNames: string[];
    readonly risks: Risk[];
    /** Returns the ServiceAccounts of the pods, as `<namespace>/<name>`. */
    listAccounts(): string[];
  };
  /** The path of a job of this library that declares the store in its props. */
  readonly jobPath?: string;
}

const IDENTITY_OPTIONS: Record<ObjectStoreKind, string> = {
  [ObjectStoreKind.S3]: 'roleArn',
  [ObjectStoreKind.GCS]: 'serviceAccount',
  [ObjectStoreKind.ABFS]: 'clientId',
};

const accessesOfApp = memoize((app: IConstruct) => {
  const accesses: StoreAccess[] = [];
  addValidation(
    app,
    oncePerSynthesis(() => checkNobodyGetsMore(accesses)),
  );
  return accesses;
});

/** Records an access. Synthesis refuses a grant or a reading job that shares the credentials of a wider access. */
export function recordStoreAccess(scope: IConstruct, access: StoreAccess): void {
  accessesOfApp(scope.node.root).push(access);
}

function checkNobodyGetsMore(accesses: StoreAccess[]): void {
  for (const [credentials, sharing] of groupByKeys(accesses, describeCredentials)) {
    for (const access of sharing) checkAccess(access, sharing, credentials);
  }
}

function checkAccess(access: StoreAccess, sharing: StoreAccess[], credentials: string): void {
  const { holder, grant, jobPath, store } = access;
  const own = sharing.filter((other) => other.holder === holder);
  const describeExcess = ({ holder: other, writes, store: reached }: StoreAccess) =>
    `it shares ${credentials} with ${other === holder ? 'another container' : other}, and so may also ${writes ? 'write and delete in' : 'read'} ${storeUrl(reached)}`;
  const change = `declare the store again for it, with another ${suggestOption(store)} that permits only its own access`;
  for (const name of grant?.containerNames ?? []) {
    const granted = own.filter((one) => one.grant?.containerNames.includes(name) ?? true);
    const wider = sharing.find((other) => !granted.some((one) => covers(one, other)));
    if (wider) {
      refuseUnlessGrantAccepts(grant!.risks, 'credentials', { ...grant!.call, problem: describeExcess(wider), change });
    }
  }
  // All stores of a job have the same credentials, and the jobs of a pipeline may share them.
  if (jobPath === undefined || access.writes) return;
  const writer = sharing.find(
    (other) =>
      other.writes &&
      other.jobPath === undefined &&
      overlap(store, other.store) &&
      !own.some((one) => covers(one, other)),
  );
  if (!writer) return;
  refuseUnlessAccepted(Rule.SECURITY_LEAST_PRIVILEGE, 'credentials', {
    path: jobPath,
    what: `store ${storeUrl(store)}`,
    problem: describeExcess(writer),
    change,
  });
}

/** Returns the keys, the cloud identity, or else the ServiceAccounts to which the cloud binds one. */
function describeCredentials({ store, namespaceName, grant }: StoreAccess): string[] {
  const { keys, identity, endpoint } = store;
  if (keys) return [`the ${keys.accessKey} of the Secret ${namespaceName}/${keys.secretName} for ${endpoint}`];
  if (identity) return Object.values(identity.annotations ?? {}).map((name) => `the identity ${name}`);
  return grant?.listAccounts().map((name) => `the ServiceAccount ${name}`) ?? [];
}

function suggestOption({ keys, identity, kind }: ObjectStoreRequest): string {
  if (keys) return 'secretName';
  return identity ? IDENTITY_OPTIONS[kind] : 'ServiceAccount of the workload';
}

function covers(one: StoreAccess, other: StoreAccess): boolean {
  return (one.writes || !other.writes) && contains(one.store, other.store);
}

function overlap(one: ObjectStoreRequest, other: ObjectStoreRequest): boolean {
  return contains(one, other) || contains(other, one);
}

function contains(outer: ObjectStoreRequest, inner: ObjectStoreRequest): boolean {
  return `${storeUrl(inner)}/`.startsWith(`${storeUrl(outer)}/`);
}
