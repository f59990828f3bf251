import { Duration } from 'cdk8s';
import { KafkaStreamsOptions } from './kafka-streams-options';
import { FlowServer } from '../../core/flow/flow-server';
import { refuse } from '../../core/guarantees/message';
import { Delivery, FlowEnd } from '../../core/plan';
import { parseDurationMillis, nearestWholeNumber } from '../../core/props/hint-code';
import { formatValue } from '../../core/props/values';
import { StreamRequest } from '../../workloads/stream/stream-request';

export const COMMIT_INTERVAL_KEY = 'commit.interval.ms';
export const TRANSACTION_TIMEOUT_KEY = 'producer.transaction.timeout.ms';

/** Defaults of StreamsConfig 4.3.1. */
const DEFAULT_COMMIT_MS = 30_000,
  DEFAULT_EXACTLY_ONCE_COMMIT_MS = 100,
  DEFAULT_TRANSACTION_MS = 10_000;
/** Defaults of the brokers: GroupCoordinatorConfig and TransactionStateManagerConfig. */
const DEFAULT_MIN_SESSION_MS = 6_000,
  DEFAULT_MAX_SESSION_MS = 1_800_000,
  DEFAULT_MAX_TRANSACTION_MS = 900_000;
/** It covers the shutdown of a pod, the start of the next one, and the start of Java. */
const DEFAULT_SESSION_TIMEOUT = Duration.minutes(2);
/** The time for a rebalance after it has waited for an absent member. */
const REBALANCE_SECONDS = 30;

/** Returns how long a rebalance may take if a member is absent. */
export function maxRebalanceSeconds(sessionMs: number): number {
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
 * Returns the transaction timeout for sinks that declare none. No pod can commit while a rebalance waits for an absent
 * member, which takes up to the session timeout. A transaction that times out loses no records, but its tasks discard
 * their stores (StateManagerUtil.closeStateManager). Without stores the timeout is short, because readers wait for the
 * open transaction of a lost pod.
 */
export function resolveTransactionSeconds(path: string, options: KafkaStreamsOptions): number {
  const defaultMs =
    options.stateStores === 0 ? DEFAULT_TRANSACTION_MS : 1000 * maxRebalanceSeconds(resolveSessionMs(options));
  const ms = readMillisSetting(path, options.config ?? {}, TRANSACTION_TIMEOUT_KEY) ?? defaultMs;
  if (ms > 0 && ms % 1000 === 0) return ms / 1000;
  return refuse({
    path,
    what: `config['${TRANSACTION_TIMEOUT_KEY}']`,
    got: `${ms} ms`,
    expected: 'whole seconds',
    change: `write '${Math.max(1, Math.ceil(ms / 1000))}000'`,
  });
}

/**
 * Returns the session timeout, the commit interval and the transaction timeout. It checks them against each other and
 * against the limits of the brokers.
 */
export function resolveTimeouts(request: StreamRequest, options: KafkaStreamsOptions, server?: FlowServer): Timeouts {
  const { path, guarantees, flows } = request;
  const { config = {} } = options;
  const sessionMs = checkSessionLimits(path, resolveSessionMs(options), server);
  const declaredCommitMs = readMillisSetting(path, config, COMMIT_INTERVAL_KEY);
  if (guarantees.delivery !== Delivery.EXACTLY_ONCE) {
    const recoveryPointMs = 1000 * (guarantees.recoveryPointSeconds ?? Infinity);
    return { sessionMs, commitMs: declaredCommitMs ?? Math.min(DEFAULT_COMMIT_MS, recoveryPointMs) };
  }
  const commitMs = declaredCommitMs ?? DEFAULT_EXACTLY_ONCE_COMMIT_MS;
  const sinkTimeouts = flows.flatMap((flow) =>
    flow.end === FlowEnd.TRANSACTIONAL ? (flow.transactionSeconds ?? []) : [],
  );
  const transactionMs =
    1000 * (sinkTimeouts.length > 0 ? Math.min(...sinkTimeouts) : resolveTransactionSeconds(path, options));
  if (Math.ceil(commitMs / 1000) * 1000 >= transactionMs) {
    refuse({
      path,
      what: `config['${COMMIT_INTERVAL_KEY}']`,
      problem: `a transaction is open for ${commitMs} ms, but the brokers abort it after ${transactionMs} ms`,
      change: `commit more often, or raise the transaction timeout: '${TRANSACTION_TIMEOUT_KEY}': '${Math.ceil(commitMs / 1000) * 1000 + DEFAULT_TRANSACTION_MS}'`,
    });
  }
  const maxTransactionMs = Number(server?.serverSettings['transaction.max.timeout.ms'] ?? DEFAULT_MAX_TRANSACTION_MS);
  if (server && transactionMs > maxTransactionMs) {
    refuse({
      path,
      what: 'the transaction timeout',
      got: `${transactionMs / 1000} s`,
      expected: `at most ${maxTransactionMs / 1000} s, because the brokers refuse longer transactions`,
      change: `write config: { '${TRANSACTION_TIMEOUT_KEY}': '${Math.floor(maxTransactionMs / 1000) * 1000}' }, or raise transaction.max.timeout.ms of the cluster ${server.name}`,
    });
  }
  return { sessionMs, commitMs, transactionMs };
}

function resolveSessionMs({ sessionTimeout = DEFAULT_SESSION_TIMEOUT }: KafkaStreamsOptions): number {
  return Math.round(1000 * sessionTimeout.toSeconds({ integral: false }));
}

function checkSessionLimits(path: string, ms: number, server?: FlowServer): number {
  const minMs = Number(server?.serverSettings['group.min.session.timeout.ms'] ?? DEFAULT_MIN_SESSION_MS);
  const maxMs = Number(server?.serverSettings['group.max.session.timeout.ms'] ?? DEFAULT_MAX_SESSION_MS);
  if (ms >= minMs && ms <= maxMs) return ms;
  return refuse({
    path,
    what: 'sessionTimeout',
    got: `${ms / 1000} s`,
    expected: `${minMs / 1000} to ${maxMs / 1000} s, because the brokers refuse other members (group.min.session.timeout.ms, group.max.session.timeout.ms)`,
    change: `write sessionTimeout: Duration.seconds(${ms < minMs ? Math.ceil(minMs / 1000) : Math.floor(maxMs / 1000)})`,
  });
}

function readMillisSetting(path: string, config: Record<string, string>, key: string): number | undefined {
  const value = config[key];
  if (value === undefined) return undefined;
  if (/^\d{1,9}$/.test(value)) return Number(value);
  return refuse({
    path,
    what: `config['${key}']`,
    got: formatValue(value),
    expected: 'a text with a number of milliseconds',
    change: `write '${key}': '${parseDurationMillis(String(value)) ?? nearestWholeNumber(value, 10000, 0, 999_999_999)}'`,
  });
}
