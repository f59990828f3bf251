import { Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, mapsOf } from '../../../../core/manifests/value';
import { lostRights, lostText, Right } from '../../changes/rights';

/** The effects of changes to a KafkaUser. Sources: KafkaUserOperator and KafkaUserModel in user-operator. */
export const USER: KnownKind = {
  gone: 'its Secret is deleted, and its credentials, ACLs and quotas in Kafka: clients that still use it lose access',
  secretName: (user) => (typeOf(user) === undefined || typeOf(user) === 'tls-external' ? undefined : nameOf(user).name),
  consequences: (before, after) =>
    before
      ? [
          ...(typeOf(before) !== typeOf(after)
            ? [
                {
                  effect: Effect.ENDPOINT,
                  path: ['spec', 'authentication'],
                  todo: 'its Secret gets other keys, and the user gets another name in Kafka: add a user with another name, move the clients, and remove this one in a later change',
                },
              ]
            : []),
          ...rights(before, after),
        ]
      : [],
};

/** Returns the effects of removed rights, which the operator also removes in Kafka immediately. */
function rights(before: KubeObject, after: KubeObject): Consequence[] {
  return lostRights(rightsOf(before), rightsOf(after)).map((lost) => ({
    effect: lost.instead === undefined ? Effect.CONTENTS : Effect.ENDPOINT,
    path: ['spec', 'authorization'],
    todo: lostText(lost),
  }));
}

function rightsOf(user: KubeObject): Right[] {
  const rules = mapsOf(at(user, 'spec', 'authorization', 'acls')).filter(({ type = 'allow' }) => type === 'allow');
  return rules.flatMap(({ resource, operations }) =>
    (Array.isArray(operations) ? operations : []).map((operation) => ({
      operation: word(operation),
      type: word(at(resource, 'type')),
      name: String(at(resource, 'name') ?? ''),
      prefixed: at(resource, 'patternType') === 'prefix',
    })),
  );
}

/** Converts Strimzi's notation to Kafka's constants: `transactionalId` to `TRANSACTIONAL_ID`. */
function word(text: unknown): string {
  return String(text)
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .toUpperCase();
}

function typeOf(user: KubeObject): string | undefined {
  return at(user, 'spec', 'authentication', 'type');
}
