import { refuse } from '../../core/guarantees/message';
import { ProgressPlan } from '../../core/plan';
import { parseDurationMillis } from '../../core/props/hint-code';

/**
 * How long a checkpoint and the recovery from a failure may take: CheckpointingOptions, HeartbeatManagerOptions and
 * RestartStrategyOptions of Flink 1.20 and 2.3.
 */

const TIMEOUT_KEY = 'execution.checkpointing.timeout';
const MIN_PAUSE_KEY = 'execution.checkpointing.min-pause';
const TOLERABLE_FAILURES_KEY = 'execution.checkpointing.tolerable-failed-checkpoints';
const HEARTBEAT_TIMEOUT_KEY = 'heartbeat.timeout';
const MAX_BACKOFF_KEY = 'restart-strategy.exponential-delay.max-backoff';
/** Flink's default values. */
const DEFAULTS: Record<string, string> = {
  [TIMEOUT_KEY]: '10 min',
  [MIN_PAUSE_KEY]: '0 s',
  [TOLERABLE_FAILURES_KEY]: '0',
  [HEARTBEAT_TIMEOUT_KEY]: '50 s',
  [MAX_BACKOFF_KEY]: '1 min',
};

/**
 * Returns the checkpoints from which the work continues after a failure.
 * - `takesSeconds`: if some checkpoints may fail, transactions wait for the next complete one, so its time is included.
 * - `resumesSeconds`: a worker that no longer responds counts as lost after `heartbeat.timeout`, and the job restarts
 *   after `max-backoff` at the latest. The time to start the worker's pod and to read its state is unknown and not
 *   included.
 */
export function checkpointProgress(
  path: string,
  config: Record<string, string>,
  keptOutside: boolean,
  everySeconds?: number,
): ProgressPlan {
  if (everySeconds === undefined) return { keptOutside };
  const readSeconds = (key: string) => parseFlinkSeconds(path, key, config[key] ?? DEFAULTS[key]);
  const toleratedFailures = Number(config[TOLERABLE_FAILURES_KEY] ?? DEFAULTS[TOLERABLE_FAILURES_KEY]);
  if (!(Number.isSafeInteger(toleratedFailures) && toleratedFailures >= 0)) {
    refuse({
      path,
      what: `config['${TOLERABLE_FAILURES_KEY}']`,
      got: `'${config[TOLERABLE_FAILURES_KEY]}'`,
      expected: 'a whole number of 0 or more',
      change: `write '${TOLERABLE_FAILURES_KEY}': '0'`,
    });
  }
  const attemptSeconds = readSeconds(TIMEOUT_KEY) + readSeconds(MIN_PAUSE_KEY);
  return {
    keptOutside,
    everySeconds,
    takesSeconds: attemptSeconds + toleratedFailures * (everySeconds + attemptSeconds),
    // If checkpoints may fail, or have a pause between them, the time depends on more than one setting.
    ...(attemptSeconds === readSeconds(TIMEOUT_KEY) && toleratedFailures === 0 && { takesSetting: TIMEOUT_KEY }),
    resumesSeconds: readSeconds(HEARTBEAT_TIMEOUT_KEY) + readSeconds(MAX_BACKOFF_KEY),
  };
}

/**
 * Flink's units of time, each with its length in seconds. Numbers without a unit are milliseconds.
 * https://github.com/apache/flink/blob/release-2.0/flink-core/src/main/java/org/apache/flink/util/TimeUtils.java
 */
const UNITS: [RegExp, number][] = [
  [/^(d|days?)$/, 86400],
  [/^(h|hours?)$/, 3600],
  [/^(m|min|minutes?)$/, 60],
  [/^(s|secs?|seconds?)$/, 1],
  [/^(ms|millis?|milliseconds?)?$/, 1e-3],
  [/^(\u00b5s|micros?|microseconds?)$/, 1e-6],
  [/^(ns|nanos?|nanoseconds?)$/, 1e-9],
];

/** Parses a duration as Flink does. Returns whole seconds, rounded up. */
export function parseFlinkSeconds(path: string, key: string, text: string): number {
  const [, amount, unit = ''] = /^(\d+)\s*(\S*)$/.exec(text.trim()) ?? [];
  const factor = amount === undefined ? undefined : UNITS.find(([pattern]) => pattern.test(unit.toLowerCase()))?.[1];
  if (factor !== undefined) return Math.ceil(Number(amount) * factor);
  const iso = /^P(?=.)(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i.exec(text.trim());
  if (iso) return Math.ceil([86400, 3600, 60, 1].reduce((sum, each, at) => sum + each * Number(iso[at + 1] ?? 0), 0));
  const millis = parseDurationMillis(text);
  return refuse({
    path,
    what: `config['${key}']`,
    got: `'${text}'`,
    expected: 'a duration, which is a whole number with a unit',
    change: `write '${key}': '${millis === undefined ? DEFAULTS[key] : `${Math.ceil(millis / 1000)} s`}'`,
  });
}
