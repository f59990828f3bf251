import { KafkaFlowClient } from './kafka-flow-client';
import { formatMessage } from '../../../core/guarantees/message';
import { KafkaAcl, KafkaUser } from '../kafka-user';

interface AclHolder {
  readonly user: KafkaUser;
  readonly acl: KafkaAcl;
}

/**
 * Returns a warning for each prefix that covers transactional ids of another user. A producer that takes such an id
 * fences the other user's producer, and aborts its open transaction.
 */
export function transactionalIdWarnings(path: string, users: KafkaUser[], clients: KafkaFlowClient[]): string[] {
  const processors = new Map(clients.map(({ user, client }) => [user, client]));
  const holders: AclHolder[] = users.flatMap((user) =>
    user.rights
      .filter(
        ({ resourceType, operation }) => resourceType === 'TRANSACTIONAL_ID' && ['ALL', 'WRITE'].includes(operation),
      )
      .map((acl) => ({ user, acl })),
  );
  // sharedPrefixWarnings() reports an overlap between two Kafka Streams applications
  const isStreams = ({ user }: AclHolder) => processors.get(user)?.createsInternalTopics;

  const warnings = new Map<string, string>();
  for (const holder of holders) {
    const { resourceName: prefix, prefixed } = holder.acl;
    if (!prefixed || warnings.has(prefix)) continue;
    const covered = holders.find(
      (other) => coversIdsOfOtherUser(holder, other) && !(isStreams(holder) && isStreams(other)),
    );
    if (!covered) continue;
    const processor = processors.get(holder.user) ?? processors.get(covered.user);
    const problem =
      `the prefix '${prefix}' includes '${covered.acl.resourceName}' of the user '${covered.user.userName}', ` +
      "so it may fence that user's producers and abort their transactions";
    const change = processor
      ? `rename ${processor.path} if it has not run yet, so that neither prefix begins with the other`
      : "give each user a transactionalIdPrefix that no other begins with, such as 'web.' and 'web-admin.'";
    warnings.set(
      prefix,
      formatMessage({ path, what: `transactional ids of '${holder.user.userName}'`, problem, change }),
    );
  }
  return [...warnings.values()];
}

function coversIdsOfOtherUser({ user, acl }: AclHolder, other: AclHolder): boolean {
  return other.acl.resourceName.startsWith(acl.resourceName) && !user._sharesAclsWith(other.user);
}
