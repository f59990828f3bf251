// Runs the commands of Kafka's runbooks with their shell function.
import { LocalCluster } from '../../harness/cluster/cluster';
import { documentedCommands, runCommands, sectionOf } from '../../harness/documented';

const PAGE = 'runbooks/kafka.md';
const TOOLS = "Run kafka-topics.sh and Kafka's other tools";

/** `strimziBroker`: the pod in which the tool runs on Strimzi. */
export function runRunbookCommand(
  cluster: LocalCluster,
  namespace: string,
  line: string,
  strimziBroker?: string,
): Promise<void> {
  let definition = documentedCommands(PAGE, TOOLS).replace('-n orders', `-n ${namespace}`);
  if (strimziBroker) {
    const [, container, file] = /On Strimzi, write `(.*?)` and `(.*?)`/.exec(sectionOf(PAGE, TOOLS))!;
    definition = definition.replace(/\S+ -c broker/, `${strimziBroker} ${container}`).replace(/\/run\/\S+/, file);
  }
  return runCommands(cluster, definition + line);
}

export function electUncleanly(cluster: LocalCluster, namespace: string, strimziBroker: string): Promise<void> {
  const [, line] = /`(kafka kafka-leader-election.*?)`/.exec(sectionOf(PAGE, 'KafkaOfflinePartitions'))!;
  return runRunbookCommand(cluster, namespace, line, strimziBroker);
}
