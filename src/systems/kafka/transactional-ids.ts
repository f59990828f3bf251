import { KafkaFlowClient } from './kafka-flow-client';
import { KafkaAcl, KafkaUser } from './kafka-user';
import { message } from '../../core/guarantees/message';

interface Holder {
  readonly user: KafkaUser;
  readonly acl: KafkaAcl;
}

/**
 * Returns a warning for each prefix that covers transactional ids of another user. A producer that takes such an id
 * fences the other user's producer, and aborts its open transaction.
 */
export function overlappingTransactionalIds(path: string, users: KafkaUser[], clients: KafkaFlowClient[]): string[] {
  const processors = new Map(clients.map(({ user, client }) => [user, client]));
  const holders: Holder[] = users.flatMap((user) =>
    user.rights
      .filter(({ resourceType, operation }) => resourceType === 'TRANSACTIONAL_ID' && operation === 'WRITE')
      .map((acl) => ({ user, acl })),
  );
  // sharedPrefixes() reports two programs of Kafka Streams
  const isStreams = ({ user }: Holder) => processors.get(user)?.internalTopics;

  const warnings = new Map<string, string>();
  for (const holder of holders) {
    const { resourceName: prefix, prefixed } = holder.acl;
    if (!prefixed || warnings.has(prefix)) continue;
    const covered = holders.find((other) => covers(holder, other) && !(isStreams(holder) && isStreams(other)));
    if (!covered) continue;
    const processor = processors.get(holder.user) ?? processors.get(covered.user);
    const problem =
      `the prefix '${prefix}' includes '${covered.acl.resourceName}' of the user '${covered.user.userName}', ` +
      "so it may fence that user's producers and abort their transactions";
    const change = processor
      ? `rename ${processor.path} if it has not run yet, so that neither prefix begins with the other`
      : "give each user a transactionalIdPrefix that no other begins with, such as 'web.' and 'web-admin.'";
    warnings.set(prefix, message({ path, what: `transactional ids of '${holder.user.userName}'`, problem, change }));
  }
  return [...warnings.values()];
}

function covers({ user, acl }: Holder, other: Holder): boolean {
  return other.acl.resourceName.startsWith(acl.resourceName) && !user._sharesAclsWith(other.user);
}
