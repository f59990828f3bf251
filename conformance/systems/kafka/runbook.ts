// Runs the commands of Kafka's runbooks with their shell function.
import { LocalCluster } from '../../harness/cluster/cluster';
import { documentedCommands, runCommands, sectionOf } from '../../harness/documented';
import { KubeObject } from '../../harness/kubernetes/api';

const PAGE = 'runbooks/kafka.md';
const TOOLS = "Run kafka-topics.sh and Kafka's other tools";

export function runRunbookCommand(cluster: LocalCluster, broker: KubeObject, line: string): Promise<void> {
  const { metadata, spec } = broker;
  let definition = documentedCommands(PAGE, TOOLS).replace(/-n \S+ \S+/, `-n ${metadata.namespace} ${metadata.name}`);
  const [, option, file] = /With an operator, omit `(.*?)`, and source `(.*?)`/.exec(sectionOf(PAGE, TOOLS))!;
  if (spec.containers[0].name === 'kafka') {
    definition = definition.replace(option, '').replace(/\/run\/\S+/, () => file);
  }
  return runCommands(cluster, definition + line);
}

export function electUncleanly(cluster: LocalCluster, broker: KubeObject): Promise<void> {
  const [, line] = /`(kafka kafka-leader-election.*?)`/.exec(sectionOf(PAGE, 'KafkaOfflinePartitions'))!;
  return runRunbookCommand(cluster, broker, line);
}
