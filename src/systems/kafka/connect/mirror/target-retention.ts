import { refuse } from '../../../../core/guarantees/message';
import { IKafkaCluster } from '../../kafka-interface';
import { KafkaSettings, recordLosses, TopicAndBrokerSettings } from '../../settings/retention';
import { ConnectorCall } from '../formats';

/* Copied records keep their timestamps, so a target with a shorter retention deletes the older ones at once. */

/** A topic at one end of a mirror. */
interface MirroredTopic {
  readonly cluster: IKafkaCluster;
  readonly config: Record<string, string>;
}

/**
 * Returns the settings that a copy lacks to keep records as long as its original. A setting that it has is the
 * program's choice, and stays.
 */
export function findMissingRetention(original: MirroredTopic, copy: MirroredTopic): Record<string, string> {
  const missing: Record<string, string> = {};
  const findLoss = () => {
    const config = { ...copy.config, ...missing };
    const losses = recordLosses(withBrokers(original), withBrokers({ ...copy, config }));
    return losses.find(({ key }) => !(key in config));
  };
  // Another cleanup.policy can bring a limit into effect.
  for (let loss = findLoss(); loss; loss = findLoss()) missing[loss.key] = loss.safeValue;
  return missing;
}

/** Refuses a topic that the target declares, and whose defaults delete records that the source keeps. */
export function checkDeclaredRetention(
  call: ConnectorCall,
  name: string,
  original: MirroredTopic,
  copy: MirroredTopic,
): void {
  const settings = Object.entries(findMissingRetention(original, copy)).map(([key, value]) => `'${key}': '${value}'`);
  if (settings.length === 0) return;
  refuse({
    path: call.path,
    what: `${call.what}.topics`,
    problem: `with its defaults, ${copy.cluster.node.path} would delete records of '${name}' that the source keeps`,
    change: `write config: { ${settings.join(', ')} } in addTopic() of the target, or other values to keep less`,
  });
}

/** Whether synthesis knows how long a topic keeps its records. The defaults of an existing cluster are unknown. */
export function hasKnownRetention({ cluster, config }: MirroredTopic): boolean {
  const { existing, brokerSettings } = cluster._clients.facts;
  return !existing || statesRetention(config) || statesRetention(brokerSettings);
}

/** Refuses a copy that takes its retention from the target's defaults, while that of the source is unknown. */
export function checkRetentionIsStated(call: ConnectorCall, name: string, config: KafkaSettings = {}): void {
  if (statesRetention(config)) return;
  refuse({
    path: call.path,
    what: `${call.what}.topics`,
    problem: `the retention of '${name}' at the source is unknown, so the target's default could delete copied records`,
    change: `write the source's values in addTopic('${name}'), such as config: { 'retention.ms': '-1' } or { 'cleanup.policy': 'compact' }. kafka-configs.sh --describe --all --topic ${name} prints them`,
  });
}

/** Whether the settings of a topic or of brokers have a limit of age, or compaction without one. */
function statesRetention(settings: KafkaSettings): boolean {
  const policy = settings['cleanup.policy'] ?? settings['log.cleanup.policy'];
  return (
    policy === 'compact' || Object.keys(settings).some((key) => /^(log\.)?retention\.(ms|minutes|hours)$/.test(key))
  );
}

function withBrokers({ cluster, config }: MirroredTopic): TopicAndBrokerSettings {
  return { topic: config, brokers: cluster._clients.facts.brokerSettings };
}
