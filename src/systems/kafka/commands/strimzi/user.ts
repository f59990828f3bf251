import { Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, asMaps } from '../../../../core/manifests/value';
import { lostAccesses, describeLostAccess, Acl } from '../changes/acls';

/** The effects of changes to a KafkaUser. Sources: KafkaUserOperator and KafkaUserModel in user-operator. */
export const USER_KIND: KnownKind = {
  deletionEffect:
    'its Secret is deleted, and its credentials, ACLs and quotas in Kafka: clients that still use it lose access',
  secretName: (user) =>
    readAuthenticationType(user) === undefined || readAuthenticationType(user) === 'tls-external'
      ? undefined
      : objectNameOf(user).name,
  consequences: (before, after) =>
    before
      ? [
          ...(readAuthenticationType(before) !== readAuthenticationType(after)
            ? [
                {
                  effect: Effect.CLIENTS_BROKEN,
                  path: ['spec', 'authentication'],
                  remedy:
                    'its Secret gets other keys, and the user gets another name in Kafka: add a user with another name, move the clients, and remove this one in a later change',
                },
              ]
            : []),
          ...aclChanges(before, after),
        ]
      : [],
};

/** Returns the effects of removed ACLs, which the operator also removes in Kafka immediately. */
function aclChanges(before: KubeObject, after: KubeObject): Consequence[] {
  return lostAccesses(readAcls(before), readAcls(after)).map((lost) => ({
    effect: lost.replacement === undefined ? Effect.CONTENTS_CHANGED : Effect.CLIENTS_BROKEN,
    path: ['spec', 'authorization'],
    remedy: describeLostAccess(lost),
  }));
}

function readAcls(user: KubeObject): Acl[] {
  const rules = asMaps(at(user, 'spec', 'authorization', 'acls')).filter(({ type = 'allow' }) => type === 'allow');
  return rules.flatMap(({ resource, operations }) =>
    (Array.isArray(operations) ? operations : []).map((operation) => ({
      operation: toConstantCase(operation),
      type: toConstantCase(at(resource, 'type')),
      name: String(at(resource, 'name') ?? ''),
      prefixed: at(resource, 'patternType') === 'prefix',
    })),
  );
}

/** Converts Strimzi's notation to Kafka's constants: `transactionalId` to `TRANSACTIONAL_ID`. */
function toConstantCase(text: unknown): string {
  return String(text)
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toUpperCase();
}

function readAuthenticationType(user: KubeObject): string | undefined {
  return at(user, 'spec', 'authentication', 'type');
}
