// The writer's log: each acknowledged message with its offset and time, and each rejected message with the error name.
// It is read from the output of the witness (kafka-verifiable-producer, the tool of Kafka's system tests, which does
// not retry, so that no error is hidden).
import { PARTITIONS } from './declaration';
import { Api } from '../../harness/kubernetes/api';
import { PodLogs } from '../../harness/kubernetes/pod-logs';
import { poll } from '../../harness/poll';

export interface Acknowledged {
  readonly partition: number;
  readonly offset: number;
  readonly value: string;
  /** Milliseconds since 1970, by the writer's clock. */
  readonly at: number;
}

interface Refused {
  readonly reason: string;
  readonly at: number;
}

export class Writer {
  public readonly acknowledged: Acknowledged[] = [];
  public readonly refused: Refused[] = [];
  private readonly logs: PodLogs;

  public constructor(api: Api, namespace: string) {
    this.logs = new PodLogs(api, { namespace, prefix: 'witness-', container: 'writer' }, (line) => this.take(line));
  }

  /** Follows the logs of all current and future witness pods until it is closed. */
  public follow(): void {
    this.logs.follow();
  }

  public close(): void {
    this.logs.close();
  }

  /** Waits until so many more messages are acknowledged, which shows that writes continue. */
  public async goesOn(seconds: number, more = 20): Promise<void> {
    const from = this.acknowledged.length;
    for (const end = Date.now() + seconds * 1000; this.acknowledged.length < from + more;) {
      if (Date.now() > end) {
        throw new Error(
          `writes did not continue: ${this.acknowledged.length - from} messages acknowledged in ${seconds} s, expected ${more}; rejected: ${this.reasons(Date.now() - seconds * 1000)}`,
        );
      }
      await new Promise((go) => setTimeout(go, 100));
    }
  }

  /** Waits until each partition has acknowledged another message. It needs `allPartitions`. */
  public async allPartitionsGoOn(seconds: number): Promise<void> {
    const since = Date.now();
    const written = () => new Set(this.acknowledged.filter((a) => a.at >= since).map((a) => a.partition));
    await poll('writes continue on all partitions', async () => written().size === PARTITIONS, {
      seconds,
      explain: async (message) =>
        new Error(`${message}, only on [${[...written()]}]; rejected: ${this.reasons(since)}`),
    });
  }

  /** Returns the longest time without an acknowledged message since then, in seconds, including the current one. */
  public longestGap(since: number, messages = this.acknowledged): number {
    const times = [since, ...messages.filter((a) => a.at >= since).map((a) => a.at), Date.now()];
    return Math.max(...times.slice(1).map((t, i) => t - times[i])) / 1000;
  }

  /** Returns the same for the partition with the longest gap. It needs `allPartitions`. */
  public longestGapOfPartition(since: number): number {
    const messagesOf = (partition: number) => this.acknowledged.filter((a) => a.partition === partition);
    return Math.max(...Array.from({ length: PARTITIONS }, (_, i) => this.longestGap(since, messagesOf(i))));
  }

  /** Returns the number of rejected messages since then, by error name. */
  public refusals(since: number): Record<string, number> {
    const count: Record<string, number> = {};
    for (const r of this.refused.filter((x) => x.at >= since)) {
      count[r.reason] = (count[r.reason] ?? 0) + 1;
    }
    return count;
  }

  private reasons(since: number): string {
    return (
      Object.entries(this.refusals(since))
        .map(([reason, n]) => `${n} ${reason}`)
        .join(', ') || 'none'
    );
  }

  private take(text: string): void {
    if (!text.startsWith('{')) {
      return;
    }
    let event;
    try {
      event = JSON.parse(text);
    } catch {
      return;
    } // a line of the JVM
    if (event.name === 'producer_send_success') {
      this.acknowledged.push({
        partition: event.partition,
        offset: event.offset,
        value: event.value,
        at: event.timestamp,
      });
    } else if (event.name === 'producer_send_error') {
      this.refused.push({ reason: String(event.exception).replace(/^class .*\./, ''), at: event.timestamp });
    }
  }
}
