// Updates docs/kafka/operations.md. It generates the table of operations and the quoted line of each alert. The other
// text is written manually.
import { App, Chart, Size } from 'cdk8s';
import { held } from './alerts-md';
import { head, row, ruleLink } from './markdown';
import { DataStorage, KafkaCluster, KafkaVersion } from '../src';
import { RULES } from '../src/core/guarantees/rules';
import { AlertDefinition, ALERTS } from '../src/systems/kafka/monitoring/alerts';

/** An operation on a cluster, or an event. */
interface Operation {
  readonly operation: string;
  readonly library: string;
  readonly person: string;
  /** Names of the alerts that report its failure. */
  readonly watched: readonly string[];
}

/** The cluster of the examples. */
export function cluster(): KafkaCluster {
  return new KafkaCluster(new Chart(new App(), 'operations', { namespace: 'orders' }), 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(100)),
  });
}

const { components, pdbs } = cluster()._plan;
const [atMost] = new Set(pdbs.map(({ maxUnavailable }) => maxUnavailable));
const stop = (name: string) => components.find((component) => component.name === name)!.termination!;
const waits = `${stop('broker').preStopSeconds} s for a broker, ${stop('controller').preStopSeconds} s for a controller`;
const grace = `${stop('broker').gracePeriodSeconds} s and ${stop('controller').gracePeriodSeconds} s`;

const WAY_BACK = ['KafkaUnderReplicated', 'KafkaBrokersFenced', 'KafkaMembersSilent'];
const VOLUMES = ['KafkaVolumeFillingUp', 'KafkaVolumeFull'];

/** In the order of a cluster's lifecycle. docs/kafka/README.md describes each. */
export const OPERATIONS: readonly Operation[] = [
  {
    operation: 'install',
    library: 'one controller bootstraps the quorum, and the others join; Jobs create topics, users and passwords',
    person: 'provide cert-manager or certificates, and a StorageClass',
    watched: ['KafkaActiveController', 'KafkaLeaderUnknown', 'KafkaMembersSilent'],
  },
  {
    operation: 'restart, or a setting that needs one',
    library: `one member at a time; each delays its stop until it is safe (at most ${waits}), has a grace period of ${grace}, and is Ready when it is in sync again`,
    person:
      'apply the change while all members are Ready, or declare `guards.rollout` ([why](../tasks/restart.md#apply-changes-while-a-member-is-down))',
    watched: [...WAY_BACK, 'KafkaUnderMinIsr', 'KafkaOfflinePartitions'],
  },
  {
    operation: 'settings that Kafka applies at run time',
    library: 'a Job applies them without a restart; a setting that is no longer declared returns to the default',
    person: 'read the log of the Job if Kafka rejects a value',
    watched: ['KafkaJobFailed'],
  },
  {
    operation: 'node drain',
    library: `the PodDisruptionBudgets allow ${atMost} broker and ${atMost} controller to stop at a time, as above`,
    person: 'run `kubectl drain`, unless the platform does it',
    watched: [...WAY_BACK, 'KafkaUnderMinIsr'],
  },
  {
    operation: 'upgrade of Kafka',
    library:
      'a rolling restart with the new binaries, as above; a Job raises the metadata version after the last member is upgraded',
    person:
      'declare `metadataVersion` before the upgrade, and remove it when the new version has proven itself; after that, a downgrade is impossible',
    watched: [...WAY_BACK, 'KafkaMetadataErrors', 'KafkaMetadataLag'],
  },
  {
    operation: 'topics and ACLs',
    library: 'a Job applies the declaration; it rejects fewer partitions and another replication factor',
    person: 'read the log of the Job if it fails',
    watched: ['KafkaJobFailed'],
  },
  {
    operation: 'more brokers',
    library: 'a Job moves partitions to them at a limited speed',
    person: 'raise `replicas`',
    watched: [...WAY_BACK, ...VOLUMES],
  },
  {
    operation: 'fewer brokers',
    library: 'a Job drains the declared brokers, and unregisters removed ones',
    person:
      'declare `draining` first, and fewer `replicas` when that Job is complete; check that the remaining disks have enough space',
    watched: ['KafkaBrokersFenced', ...VOLUMES],
  },
  {
    operation: 'larger volumes',
    library: 'members keep running without a restart',
    person: 'declare the new size, run `grow-volumes.sh`, and apply ([how](../tasks/resize-volume.md))',
    watched: VOLUMES,
  },
  {
    operation: 'renewal of certificates',
    library: 'each member restarts in the last thirty days of its certificate, when the other members allow it',
    person: 'restart clients within 14 months, because they only read their certificates at the start',
    watched: [...WAY_BACK, 'KafkaMetadataLag', 'KafkaCertificateEnds', 'KafkaCertificateNotRenewed'],
  },
  {
    operation: 'change of a password',
    library: 'a second user has the ACLs of the first, and both work in the meantime',
    person: 'declare the second user with `successorOf`, change the clients, and remove the first user',
    watched: [],
  },
  {
    operation: 'loss of a process, pod, node or zone',
    library: 'other members take over; the lost member returns, or waits for its zone',
    person: 'nothing; if a node is lost permanently, remove it from the Kubernetes cluster',
    watched: [...WAY_BACK, 'KafkaActiveController', 'KafkaOfflinePartitions'],
  },
  {
    operation: 'a frozen member',
    library: 'other members take over; it becomes not Ready, and is restarted if it stays frozen',
    person: 'nothing',
    watched: WAY_BACK,
  },
  {
    operation: 'a broker that is cut off from the other brokers, or whose volume hangs',
    library: 'its partitions are blocked until the fault ends',
    person: 'delete the pod that the alert names',
    watched: ['KafkaBrokerIsolated', 'KafkaBrokerStalled', 'KafkaUnderMinIsr'],
  },
  {
    operation: 'loss of a disk',
    library:
      'a broker copies its data from the others, and a controller joins as a new voter; an outdated replica never becomes the leader',
    person:
      'delete the PVC and the pod if the volume is gone; if a majority of the controllers lost their disks, restore one',
    watched: ['KafkaLogDirectoryOffline', 'KafkaUnderReplicated', 'KafkaOfflinePartitions', 'KafkaUncleanElection'],
  },
  {
    operation: 'backup',
    library: 'nothing: replicas protect against failures, but not against a deleted topic',
    person: '[mirror the topics](mirror.md) to a second cluster',
    watched: [],
  },
];

function link(name: string): string {
  return `[\`${name}\`](#${name.toLowerCase()})`;
}

function operationsTable(): string {
  return [
    ...head('operation', 'automatic', 'your steps', 'alerts'),
    ...OPERATIONS.map(({ operation, library, person, watched }) =>
      row(operation, library, person, watched.length > 0 ? watched.map(link).join(', ') : 'none'),
    ),
  ].join('\n');
}

function facts({ rule, severity, forSeconds }: AlertDefinition): string {
  const { proves } = RULES.find(({ id }) => id === rule.id)!;
  return `> ${severity}, ${forSeconds === 0 ? held(0) : `after ${held(forSeconds)}`}. Monitors ${ruleLink(rule)}: ${proves}`;
}

/** Returns the page with updated tables. */
export function operationsMarkdown(page: string): string {
  const between = /(?<=<!-- made -->\n)[^]*?(?=\n<!-- \/made -->)/;
  return ALERTS.reduce(
    (text, alert) =>
      text.replace(
        new RegExp(`^### ${alert.name}\n\n(> .*\n\n)?`, 'm'),
        () => `### ${alert.name}\n\n${facts(alert)}\n\n`,
      ),
    page.replace(between, operationsTable),
  );
}
