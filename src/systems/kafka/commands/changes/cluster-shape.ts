import { ClusterContents } from './contents';
import { asImpossible, Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../../core/changes/system-change';
import { EXTERNAL_LISTENER, INTERNAL_LISTENER } from '../../server/listeners';
import { KafkaSettings } from '../../settings/retention';

/* Changes of the cluster itself that a rolling restart can't make. docs/kafka/changes.md has their steps. */

/** A change of the cluster, without its name. */
type ClusterChange = Omit<SystemChange, 'name' | 'namespace' | 'kind'>;

const NEW_CLUSTER_REMEDY = 'create a second cluster and move the data';

/**
 * Reports a growth to three brokers or more. It raises the declared replication factor, but existing topics, also
 * Kafka's own, keep theirs.
 */
export function replicationFactorChanges(previous: ClusterContents, next: ClusterContents): ClusterChange[] {
  const [before, after] = [previous, next].map(({ brokerSettings }) =>
    Number(brokerSettings['offsets.topic.replication.factor']),
  );
  if (!(before < 3 && after >= 3)) return [];
  const keptCopies =
    before === 1
      ? 'one copy, so they are offline at each restart of their broker'
      : 'two copies, so each restart stops their writes';
  const remedy =
    `existing topics, including those of offsets and transactions, keep ${keptCopies}: ${NEW_CLUSTER_REMEDY}; ` +
    'or let this rule through, and add copies to all of them with kafka-reassign-partitions.sh';
  return [{ path: ['replicas'], was: before, is: '3 or more', effect: Effect.IGNORED, remedy }];
}

/** Returns the security protocol of each listener. */
function readListenerProtocols(brokers: KafkaSettings): Map<string, string> {
  const pairs = String(brokers['listener.security.protocol.map'] ?? '').split(',');
  return new Map(pairs.map((pair) => pair.split(':') as [string, string]));
}

/**
 * Reports listener changes that break connections: TLS is turned on or off, or external access is removed or gets
 * another type of authentication.
 */
export function listenerChanges(previous: ClusterContents, next: ClusterContents): ClusterChange[] {
  const [before, after] = [previous, next].map(({ brokerSettings }) => readListenerProtocols(brokerSettings));
  const protocolChange = (listener: string, prop: string, remedy: string) => [
    { path: [prop], was: before.get(listener), is: after.get(listener), effect: Effect.CLIENTS_BROKEN, remedy },
  ];
  if (before.get(INTERNAL_LISTENER.name) !== after.get(INTERNAL_LISTENER.name)) {
    return asImpossible(
      protocolChange(
        INTERNAL_LISTENER.name,
        'plaintext',
        `members with and without TLS can't connect to each other, so the restart stops at the first one: keep plaintext, or ${NEW_CLUSTER_REMEDY}`,
      ),
    );
  }
  if (!before.has(EXTERNAL_LISTENER.name) || before.get(EXTERNAL_LISTENER.name) === after.get(EXTERNAL_LISTENER.name)) {
    return [];
  }
  return protocolChange(
    EXTERNAL_LISTENER.name,
    'externalAccess',
    after.has(EXTERNAL_LISTENER.name)
      ? 'clients outside of the Kubernetes cluster must authenticate in another way: prepare their new credentials, then let this rule through'
      : 'clients outside of the Kubernetes cluster can no longer connect: stop or move them first, then let this rule through',
  );
}

/**
 * Reports another certificate issuer. The manifests don't show the root CA of the user's own Secrets, so a change to
 * them passes.
 */
export function issuerChanges({ issuer: was }: DeclaredSystem, { issuer: is }: DeclaredSystem): ClusterChange[] {
  if (was === is || is === undefined) return [];
  const remedy =
    'if the new certificates have another root, the next member that restarts is cut off from the others: ' +
    'keep the issuer, and replace its CA as docs/tasks/credentials.md#replace-the-ca describes. If the root stays, let this rule through';
  return [{ path: ['certificates'], was, is, effect: Effect.CLIENTS_BROKEN, remedy }];
}
