import { refuse } from '../guarantees/message';
import { IdentityPlan, ObjectStoreRequest, SecretVariablePlan, SitePlan } from '../plan';
import { shown } from '../props/values';

/** The keys and the cloud identity with which pods access object stores. */
interface StoreAccess {
  readonly secretVariables: SecretVariablePlan[];
  readonly identity?: IdentityPlan;
}

/** Returns the access to all stores of the same pods. @throws if two stores need different keys or identities */
export function accessTo(path: string, site: SitePlan, stores: ObjectStoreRequest[]): StoreAccess {
  const secretVariables = new Map<string, SecretVariablePlan>();
  for (const variable of stores.flatMap(keysOf)) {
    agree(path, variable.name, secretVariables.get(variable.name)?.secretName, variable.secretName);
    secretVariables.set(variable.name, variable);
  }
  let identity: IdentityPlan | undefined;
  for (const store of stores.filter((each) => each.identity)) {
    agree(path, 'identity', identity && nameOf(identity), nameOf(store.identity!));
    identity = knownTo(path, site, store.identity!);
  }
  return { secretVariables: [...secretVariables.values()], identity };
}

/** Returns the role, client ID or account that the user wrote. */
function nameOf({ annotations = {} }: IdentityPlan): string {
  return Object.values(annotations).join(', ');
}

function keysOf({ keys }: ObjectStoreRequest): SecretVariablePlan[] {
  return keys === undefined
    ? []
    : [
        { name: 'AWS_ACCESS_KEY_ID', secretName: keys.secretName, key: keys.accessKey },
        { name: 'AWS_SECRET_ACCESS_KEY', secretName: keys.secretName, key: keys.secretKey },
      ];
}

/** Checks that the platform supports the cloud identity. Otherwise the pods would have no permissions, and their first checkpoint would fail. */
function knownTo(
  path: string,
  { platform, identityAnnotations: known }: SitePlan,
  identity: IdentityPlan,
): IdentityPlan {
  const strange = Object.keys(identity.annotations ?? {}).find((annotation) => known && !known.includes(annotation));
  if (strange !== undefined) {
    refuse({
      path,
      what: 'identity of the stores',
      got: `${strange} on ${platform}`,
      expected: `an identity that ${platform} supports (${known!.join(', ')}), because the pods would otherwise have no access to the stores`,
      change: `use a store in the cloud of ${platform}, or a store with access keys`,
    });
  }
  return identity;
}

/** Refuses two different values, because pods have one ServiceAccount, and one value for each environment variable. */
export function agree(path: string, what: string, before: string | undefined, now: string): void {
  if (before === undefined || before === now) return;
  refuse({
    path,
    what: `${what} of the stores`,
    got: `${shown(before)} and ${shown(now)}`,
    expected: 'equal values, because the same pods access all stores',
    change: 'write the same in all stores, and give it access to all of them',
  });
}
