import { Contents } from './contents';
import { Settings } from './kept-records';
import { Effect } from '../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../core/changes/system-change';
import { EXTERNAL, INTERNAL } from '../listeners';

/* Changes of the cluster itself that a rolling restart can't make. docs/kafka/changes.md has their steps. */

/** A change of the cluster, without its name. */
type OfCluster = Omit<SystemChange, 'name' | 'namespace' | 'kind'>;

const NEW_CLUSTER = 'create a second cluster and move the data';

/** The copies of Kafka's own topics follow the number of brokers, up to three. */
export function moreCopies(was: Contents, is: Contents): OfCluster[] {
  const [before, after] = [was, is].map(({ brokers }) => Number(brokers['offsets.topic.replication.factor']));
  if (!(before < 3 && after >= 3)) return [];
  const kept =
    before === 1
      ? 'one copy, so they are offline at each restart of their broker'
      : 'two copies, so each restart stops their writes';
  const todo =
    `existing topics, including those of offsets and transactions, keep ${kept}: ${NEW_CLUSTER}; ` +
    'or let this rule through, and add copies to all of them with kafka-reassign-partitions.sh';
  return [{ path: ['replicas'], was: before, is: '3 or more', effect: Effect.IGNORED, todo }];
}

/** Returns the security protocol of each listener. */
function protocolsOf(brokers: Settings): Map<string, string> {
  const pairs = String(brokers['listener.security.protocol.map'] ?? '').split(',');
  return new Map(pairs.map((pair) => pair.split(':') as [string, string]));
}

export function listenerChanges(was: Contents, is: Contents): OfCluster[] {
  const [before, after] = [was, is].map(({ brokers }) => protocolsOf(brokers));
  const changed = (listener: string, prop: string, todo: string) => [
    { path: [prop], was: before.get(listener), is: after.get(listener), effect: Effect.ENDPOINT, todo },
  ];
  if (before.get(INTERNAL.name) !== after.get(INTERNAL.name)) {
    return changed(
      INTERNAL.name,
      'plaintext',
      `members with and without TLS can't connect to each other, so the restart stops at the first one: keep plaintext, or ${NEW_CLUSTER}`,
    );
  }
  if (!before.has(EXTERNAL.name) || before.get(EXTERNAL.name) === after.get(EXTERNAL.name)) return [];
  return changed(
    EXTERNAL.name,
    'externalAccess',
    after.has(EXTERNAL.name)
      ? 'clients outside of the Kubernetes cluster must authenticate in another way: prepare their new credentials, then let this rule through'
      : 'clients outside of the Kubernetes cluster can no longer connect: stop or move them first, then let this rule through',
  );
}

/** The manifests don't show the root of the user's own Secrets, so a change to them passes. */
export function otherIssuer({ issuer: was }: DeclaredSystem, { issuer: is }: DeclaredSystem): OfCluster[] {
  if (was === is || is === undefined) return [];
  const todo =
    'if the new certificates have another root, the next member that restarts is cut off from the others: ' +
    'change the root in three rolling restarts with Certificates.secrets(), as docs/certificates.md describes. If the root stays, let this rule through';
  return [{ path: ['certificates'], was, is, effect: Effect.ENDPOINT, todo }];
}
