// The output of the program: each committed record `order key count`, as a reader of the topic receives it.
import { CLUSTER, NAMESPACE, TOTALS } from './declaration';
import { Api } from '../../harness/kubernetes/api';

interface Total {
  readonly order: string;
  readonly key: string;
  readonly count: number;
  /** The time at which it was read, in milliseconds since 1970. */
  readonly at: number;
}

/** The reader ends after an hour, even if the suite was killed. */
const SECONDS = 3600;

export class Totals {
  public readonly all: Total[] = [];
  /** The output of the reader, if it has ended. */
  public ended?: string;
  private closed = false;

  public constructor(private readonly api: Api) {}

  /** Reads the only partition from its beginning, in the pod of the witness, until it is closed. */
  public follow(witness: string): void {
    const command = `exec timeout ${SECONDS} /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server ${CLUSTER}.${NAMESPACE}.svc:9092 --topic ${TOTALS} \
--group witness --from-beginning --command-config /etc/kafka/${CLUSTER}/config/client.properties --command-property isolation.level=read_committed \
--command-property enable.auto.commit=false`;
    void this.api
      .execLines(NAMESPACE, witness, 'reader', ['bash', '-c', command], (line) => {
        const [, order, key, count] = /^(\S+) (k\d+) (\d+)$/.exec(line) ?? [];
        if (order !== undefined) {
          this.all.push({ order, key, count: Number(count), at: Date.now() });
        }
        return this.closed;
      })
      .then((said) => {
        this.ended = said;
      });
  }

  public close(): void {
    this.closed = true;
  }

  /** Returns the longest time since then in which one key got no record, in seconds. */
  public longestPause(since: number): number {
    const last = new Map<string, number>();
    let longest = 0;
    for (const { key, at } of this.all.filter((total) => total.at >= since)) {
      longest = Math.max(longest, at - (last.get(key) ?? since));
      last.set(key, at);
    }
    return longest / 1000;
  }
}

/**
 * Counts the records from an index on that repeat an order, and those whose count does not follow the previous count of
 * their key.
 */
export function faultsOf(
  totals: readonly Omit<Total, 'at'>[],
  from = 0,
): { readonly twice: number; readonly wrong: number } {
  const orders = new Set<string>(),
    counts = new Map<string, number>();
  let twice = 0,
    wrong = 0;
  for (const [index, { order, key, count }] of totals.entries()) {
    if (index >= from && orders.has(order)) {
      twice++;
    }
    if (index >= from && count !== (counts.get(key) ?? 0) + 1) {
      wrong++;
    }
    orders.add(order);
    counts.set(key, count);
  }
  return { twice, wrong };
}
