import { Duration } from 'cdk8s';
import { KafkaStreamsOptions } from './kafka-streams-options';
import { FlowServer } from '../../core/flow';
import { refuse } from '../../core/guarantees/message';
import { Delivery, FlowEnd } from '../../core/plan';
import { millisIn, nearestWhole } from '../../core/props/typed-values';
import { required, shown } from '../../core/props/values';
import { StreamRequest } from '../../workloads/stream/stream-application';

export const COMMIT_INTERVAL = 'commit.interval.ms';
export const TRANSACTION_TIMEOUT = 'producer.transaction.timeout.ms';

/** Defaults of StreamsConfig 4.3.1. */
const COMMIT_MS = 30_000,
  TRANSACTIONAL_COMMIT_MS = 100,
  TRANSACTION_MS = 10_000;
/** Defaults of the brokers: GroupCoordinatorConfig and TransactionStateManagerConfig. */
const SHORTEST_SESSION_MS = 6_000,
  LONGEST_SESSION_MS = 1_800_000,
  LONGEST_TRANSACTION_MS = 900_000;
/** It covers the shutdown of a pod, the start of the next one, and the start of Java. */
const SESSION = Duration.minutes(2);
/** The time for a rebalance after it has waited for an absent member. */
const REBALANCE_SECONDS = 30;

/** Returns how long a rebalance may take if a member is absent. */
export function rebalanceSeconds(sessionMs: number): number {
  return Math.ceil(sessionMs / 1000) + REBALANCE_SECONDS;
}

/** The times of a processor in milliseconds. */
export interface Timeouts {
  readonly sessionMs: number;
  readonly commitMs: number;
  /** Only with exactly-once delivery. */
  readonly transactionMs?: number;
}

/**
 * Returns the transaction timeout for sinks that declare none. No pod can commit while a rebalance waits for an absent member, which takes up to the
 * session timeout. A transaction that times out loses no records, but its tasks discard their stores (StateManagerUtil.closeStateManager). Without
 * stores the timeout is short, because readers wait for the open transaction of a lost pod.
 */
export function transactionSeconds(path: string, options: KafkaStreamsOptions): number {
  const byDefault = options.stateStores === 0 ? TRANSACTION_MS : 1000 * rebalanceSeconds(sessionMsOf(path, options));
  const ms = milliseconds(path, options.config ?? {}, TRANSACTION_TIMEOUT) ?? byDefault;
  if (ms > 0 && ms % 1000 === 0) return ms / 1000;
  return refuse({
    path,
    what: `config['${TRANSACTION_TIMEOUT}']`,
    got: `${ms} ms`,
    expected: 'whole seconds',
    change: `write '${Math.max(1, Math.ceil(ms / 1000))}000'`,
  });
}

/** Returns the times, and checks them against each other and against the limits of the brokers. */
export function timeoutsOf(request: StreamRequest, options: KafkaStreamsOptions, server?: FlowServer): Timeouts {
  const { path, promise, flows } = request;
  const { config = {} } = options;
  const sessionMs = session(path, sessionMsOf(path, options), server);
  const declaredMs = milliseconds(path, config, COMMIT_INTERVAL);
  if (promise.delivery !== Delivery.EXACTLY_ONCE) {
    const pointMs = 1000 * (promise.recoveryPointSeconds ?? Infinity);
    return { sessionMs, commitMs: declaredMs ?? Math.min(COMMIT_MS, pointMs) };
  }
  const commitMs = declaredMs ?? TRANSACTIONAL_COMMIT_MS;
  const ofSinks = flows.flatMap((flow) => (flow.end === FlowEnd.TRANSACTIONAL ? (flow.transactionSeconds ?? []) : []));
  const transactionMs = 1000 * (ofSinks.length > 0 ? Math.min(...ofSinks) : transactionSeconds(path, options));
  if (Math.ceil(commitMs / 1000) * 1000 >= transactionMs) {
    refuse({
      path,
      what: `config['${COMMIT_INTERVAL}']`,
      problem: `a transaction is open for ${commitMs} ms, but the brokers abort it after ${transactionMs} ms`,
      change: `commit more often, or raise the transaction timeout: '${TRANSACTION_TIMEOUT}': '${Math.ceil(commitMs / 1000) * 1000 + TRANSACTION_MS}'`,
    });
  }
  const longestMs = Number(server?.serverSettings['transaction.max.timeout.ms'] ?? LONGEST_TRANSACTION_MS);
  if (server && transactionMs > longestMs) {
    refuse({
      path,
      what: 'the transaction timeout',
      got: `${transactionMs / 1000} s`,
      expected: `at most ${longestMs / 1000} s, because the brokers refuse longer transactions`,
      change: `write config: { '${TRANSACTION_TIMEOUT}': '${Math.floor(longestMs / 1000) * 1000}' }, or raise transaction.max.timeout.ms of the cluster ${server.name}`,
    });
  }
  return { sessionMs, commitMs, transactionMs };
}

function sessionMsOf(path: string, { sessionTimeout = SESSION }: KafkaStreamsOptions): number {
  return Math.round(
    1000 *
      required(path, 'sessionTimeout', sessionTimeout, 'toSeconds', 'Duration.minutes(2)').toSeconds({
        integral: false,
      }),
  );
}

function session(path: string, ms: number, server?: FlowServer): number {
  const least = Number(server?.serverSettings['group.min.session.timeout.ms'] ?? SHORTEST_SESSION_MS);
  const most = Number(server?.serverSettings['group.max.session.timeout.ms'] ?? LONGEST_SESSION_MS);
  if (ms >= least && ms <= most) return ms;
  return refuse({
    path,
    what: 'sessionTimeout',
    got: `${ms / 1000} s`,
    expected: `${least / 1000} to ${most / 1000} s, because the brokers refuse other members (group.min.session.timeout.ms, group.max.session.timeout.ms)`,
    change: `write sessionTimeout: Duration.seconds(${ms < least ? Math.ceil(least / 1000) : Math.floor(most / 1000)})`,
  });
}

function milliseconds(path: string, config: Record<string, string>, key: string): number | undefined {
  const value = config[key];
  if (value === undefined) return undefined;
  if (typeof value === 'string' && /^\d{1,9}$/.test(value)) return Number(value);
  return refuse({
    path,
    what: `config['${key}']`,
    got: shown(value),
    expected: 'a text with a number of milliseconds',
    change: `write '${key}': '${millisIn(String(value)) ?? nearestWhole(value, 10000, 0, 999_999_999)}'`,
  });
}
