import { refuse } from '../guarantees/message';
import { CloudIdentity, ObjectStoreRequest, SecretVariable, SitePlan } from '../plan';
import { formatValue } from '../props/values';

/** The keys and the cloud identity with which pods access object stores. */
interface StoreAccess {
  readonly secretVariables: SecretVariable[];
  readonly identity?: CloudIdentity;
}

/** Returns the access to all stores of the same pods. @throws if two stores need different keys or identities */
export function resolveStoreCredentials(path: string, site: SitePlan, stores: ObjectStoreRequest[]): StoreAccess {
  const secretVariables = new Map<string, SecretVariable>();
  for (const variable of stores.flatMap(accessKeyVariables)) {
    checkSameInAllStores(path, variable.name, secretVariables.get(variable.name)?.secretName, variable.secretName);
    secretVariables.set(variable.name, variable);
  }
  let identity: CloudIdentity | undefined;
  for (const store of stores.filter((each) => each.identity)) {
    checkSameInAllStores(path, 'identity', identity && identityName(identity), identityName(store.identity!));
    identity = checkIdentitySupported(path, site, store.identity!);
  }
  return { secretVariables: [...secretVariables.values()], identity };
}

/** Returns the role, client ID or account that the user wrote. */
function identityName({ annotations = {} }: CloudIdentity): string {
  return Object.values(annotations).join(', ');
}

function accessKeyVariables({ keys }: ObjectStoreRequest): SecretVariable[] {
  return keys === undefined
    ? []
    : [
        { name: 'AWS_ACCESS_KEY_ID', secretName: keys.secretName, key: keys.accessKey },
        { name: 'AWS_SECRET_ACCESS_KEY', secretName: keys.secretName, key: keys.secretKey },
      ];
}

/**
 * Checks that the platform supports the cloud identity. Otherwise the pods would have no permissions, and their first
 * checkpoint would fail.
 */
function checkIdentitySupported(
  path: string,
  { platform, identityAnnotations: supported }: SitePlan,
  identity: CloudIdentity,
): CloudIdentity {
  const unsupported = Object.keys(identity.annotations ?? {}).find(
    (annotation) => supported && !supported.includes(annotation),
  );
  if (unsupported !== undefined) {
    refuse({
      path,
      what: 'identity of the stores',
      got: `${unsupported} on ${platform}`,
      expected: `an identity that ${platform} supports (${supported!.join(', ')}), because the pods would otherwise have no access to the stores`,
      change: `use a store in the cloud of ${platform}, or a store with access keys`,
    });
  }
  return identity;
}

/** Refuses two different values, because pods have one ServiceAccount, and one value for each environment variable. */
export function checkSameInAllStores(path: string, what: string, previous: string | undefined, next: string): void {
  if (previous === undefined || previous === next) return;
  refuse({
    path,
    what: `${what} of the stores`,
    got: `${formatValue(previous)} and ${formatValue(next)}`,
    expected: 'equal values, because the same pods access all stores',
    change: 'write the same in all stores, and give it access to all of them',
  });
}
