// Reads the topic from the beginning and compares it with the writer's log. Each acknowledged message must be at its
// reported offset with its value, no message may be duplicated, and the messages of each writer process must be in
// order within a partition.
import { Acknowledged } from './writer';
import { Broken } from '../../harness/guarantees/broken';
import { Api } from '../../harness/kubernetes/api';

/** Options of a reader. */
interface Consumer {
  readonly namespace: string;
  /** The pod of the witness. */
  readonly pod: string;
  /** Options of the Kafka tools: the brokers, the topic and the credentials. */
  readonly client: string;
  /** The longest time to wait for the next message, in milliseconds. */
  readonly patience: number;
  readonly seconds: number;
  /** Further options, starting with a space. */
  readonly options?: string;
}

/**
 * Reads from the beginning, and passes each message to `enough` until that returns true. Returns the other output of
 * the tool.
 */
export async function consume(
  api: Api,
  { namespace, pod, client, patience, seconds, options = '' }: Consumer,
  enough: (partition: string, offset: string, value: string) => boolean,
): Promise<string> {
  // enable.auto.commit=false, so that the group always starts from the beginning.
  const said = await api.execLines(
    namespace,
    pod,
    'reader',
    [
      'bash',
      '-c',
      `timeout ${seconds} /opt/kafka/bin/kafka-console-consumer.sh ${client} --group witness --from-beginning \
--command-property enable.auto.commit=false${options} --timeout-ms ${patience} --formatter-property print.partition=true --formatter-property print.offset=true`,
    ],
    (line) => {
      const [, partition, offset, value] = /^Partition:(\d+)\tOffset:(\d+)\t(.*)$/.exec(line) ?? [];
      return value !== undefined && enough(partition, offset, value);
    },
  );
  // The consumer may outlive this program. While it is a member of the group, the next consumer would only get some of
  // the partitions.
  const ended = await api.exec(namespace, pod, 'reader', [
    'bash',
    '-c',
    'pkill -f "[C]onsoleConsumer"; while pgrep -f "[C]onsoleConsumer" >&2; do sleep 0.1; done',
  ]);
  if (ended.code !== 0) {
    throw new Error(`a consumer of the reader is still running: ${ended.err}`);
  }
  return said;
}

export interface Reading {
  readonly acknowledged: number;
  /** Acknowledged messages that are not at their offset. */
  readonly lost: Acknowledged[];
  /** Values that occur more than once in the log. */
  readonly twice: string[];
  /** Values that are behind later ones of the same writer process. */
  readonly disordered: string[];
}

/** The longest time to wait for the next message. It includes the election of a new leader. */
const PATIENCE_MS = 45_000;
const SECONDS = 300;

/**
 * Reads up to the last acknowledged message of each partition. Throws if a log exists but can't be read up to that
 * message, which does not mean that its messages are lost.
 */
export async function readAll(
  api: Api,
  namespace: string,
  pod: string,
  cluster: string,
  bootstrap: string,
  topic: string,
  acknowledged: readonly Acknowledged[],
): Promise<Reading> {
  // Compared by value: if a log was truncated, two messages were acknowledged for the same offset.
  const missing = new Map(acknowledged.map((a) => [a.value, a]));
  /** The offset of the last acknowledged message of each partition that was not read yet. */
  const ahead = new Map<string, number>();
  for (const { partition, offset } of acknowledged) {
    ahead.set(String(partition), Math.max(offset, ahead.get(String(partition)) ?? 0));
  }
  const values = new Set<string>(),
    latest = new Map<string, number>(),
    twice: string[] = [],
    disordered: string[] = [];
  const client = `--bootstrap-server ${bootstrap} --topic ${topic} --command-config /etc/kafka/${cluster}/config/client.properties`;
  const said = await consume(
    api,
    { namespace, pod, client, patience: PATIENCE_MS, seconds: SECONDS },
    (partition, offset, value) => {
      if (values.has(value)) {
        twice.push(value);
      }
      values.add(value);
      const [start, number] = value.split('.');
      if (Number(number) <= (latest.get(`${partition} ${start}`) ?? -1)) {
        disordered.push(value);
      }
      latest.set(`${partition} ${start}`, Number(number));
      const known = missing.get(value);
      if (known && String(known.partition) === partition && String(known.offset) === offset) {
        missing.delete(value);
      }
      if (Number(offset) >= (ahead.get(partition) ?? 0)) {
        ahead.delete(partition);
      }
      return ahead.size === 0;
    },
  );
  if (ahead.size > 0) {
    const ends = await api.exec(namespace, pod, 'reader', [
      'bash',
      '-c',
      `timeout ${SECONDS} /opt/kafka/bin/kafka-get-offsets.sh ${client}`,
    ]);
    for (const [partition, last] of ahead) {
      const end = new RegExp(`^[^:]+:${partition}:(\\d+)$`, 'm').exec(ends.out)?.[1];
      if (end === undefined || Number(end) > last) {
        throw new Broken(
          `unreadable: the reader did not reach ${partition}:${last}, and the log ends at ${end ?? 'an unknown offset'}: ${said.slice(-600)}${ends.err.slice(-300)}`,
        );
      }
    }
  }
  return { acknowledged: acknowledged.length, lost: [...missing.values()], twice, disordered };
}
