import { KafkaStreamsOptions } from './kafka-streams-options';
import { maxRebalanceSeconds, Timeouts, TRANSACTION_TIMEOUT_KEY } from './timeouts';
import { WorkDistribution } from './work';
import { Problem, refuse, warn } from '../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../core/guarantees/named-violations';
import { Rule } from '../../core/guarantees/rule';
import { WarningId } from '../../core/guarantees/warning-ids';
import { Delivery, Failure, ResourcePlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { variableNames } from '../../core/props/pod';
import { compareVersions } from '../../core/props/version';
import { StreamRequest } from '../../workloads/stream/stream-request';

/** A pod needs some seconds to stop, to be created again, and to start Java. */
const MIN_RESTART_MS = 30_000;
/** The most requests for which a producer keeps the order of its records. */
const MAX_IN_FLIGHT_REQUESTS = 5;
/** The topic that gets the records which a handler skips. Older versions ignore the setting. */
const DEAD_LETTER_KEY = 'errors.dead.letter.queue.topic.name';
const DEAD_LETTERS_SINCE = '4.2.0';

interface Tuning {
  readonly work: WorkDistribution;
  readonly timeouts: Timeouts;
  readonly resources: ResourcePlan;
}

type TuningWarning = Omit<Problem, 'path'> & { readonly id: WarningId };

/** Refuses settings with which no pod starts or data is lost, and warns of values that cost time or memory. */
export function checkTuning(request: StreamRequest, options: KafkaStreamsOptions, tuning: Tuning): void {
  const { path } = request;
  const { sessionMs, transactionMs } = tuning.timeouts;
  for (const [key, value] of Object.entries(options.config ?? {})) {
    const setting = { path, what: `config['${key}']`, got: value, change: 'remove it' };
    if (/^((main\.)?consumer\.)?heartbeat\.interval\.ms$/.test(key) && Number(value) >= sessionMs) {
      refuse({ ...setting, expected: `less than the session timeout of ${sessionMs} ms` });
    }
    if (
      transactionMs !== undefined &&
      /^(producer\.)?max\.in\.flight\.requests\.per\.connection$/.test(key) &&
      Number(value) > MAX_IN_FLIGHT_REQUESTS
    ) {
      refuse({
        ...setting,
        expected: `at most ${MAX_IN_FLIGHT_REQUESTS}, because Kafka Streams refuses more with exactly-once delivery`,
      });
    }
  }
  for (const { key, ...loss } of findDataLoss(request, options, tuning)) {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, key, { path, what: `config['${key}']`, ...loss });
  }
  for (const { id, ...warning } of [
    ...optionWarnings(request, options, tuning),
    ...configWarnings(request, options, tuning),
  ]) {
    warn(id, { path, ...warning });
  }
}

function* optionWarnings(
  { parallelism }: StreamRequest,
  { version }: KafkaStreamsOptions,
  tuning: Tuning,
): Generator<TuningWarning> {
  const {
    work: { pods, threadsPerPod, storeCount },
    timeouts,
  } = tuning;
  const { sessionMs, transactionMs = Infinity } = timeouts;
  if (pods * threadsPerPod !== parallelism) {
    const problem = `${pods * threadsPerPod} threads run instead of ${parallelism}, because each pod has ${threadsPerPod}`;
    yield {
      id: 'kafka-streams/uneven-parallelism',
      what: 'parallelism',
      problem,
      change: `write parallelism: ${pods * threadsPerPod}, or another threadsPerPod`,
    };
  }
  if (storeCount > 0 && sessionMs < MIN_RESTART_MS) {
    const problem = `a restart usually takes longer than ${sessionMs / 1000} s, and then moves tasks and their state twice`;
    yield {
      id: 'kafka-streams/short-timeout',
      what: 'sessionTimeout',
      problem,
      change: 'write sessionTimeout: Duration.minutes(1), or remove it',
    };
  }
  if (storeCount > 0 && transactionMs <= sessionMs) {
    const problem =
      `a rebalance may wait ${sessionMs / 1000} s for an absent pod, but transactions time out after ${transactionMs / 1000} s, ` +
      'and then the other pods discard their stores';
    yield {
      id: 'kafka-streams/short-timeout',
      what: 'the transaction timeout',
      problem,
      change: `raise '${TRANSACTION_TIMEOUT_KEY}' or the timeout of the sinks to ${maxRebalanceSeconds(sessionMs)} s`,
    };
  }
  if (version.version === '4.3.0') {
    yield {
      id: 'kafka-streams/memory-leak',
      what: 'version',
      problem: 'Kafka Streams 4.3.0 leaks memory in RocksDB (KAFKA-20616)',
      change: 'update the program, and write KafkaStreamsVersion.V4_3_1',
    };
  }
}

function* configWarnings(
  { pods }: StreamRequest,
  options: KafkaStreamsOptions,
  { resources: { heapBytes = 0 } }: Tuning,
): Generator<TuningWarning> {
  const variables = variableNames(pods);
  for (const [key, value] of Object.entries(options.config ?? {})) {
    const what = `config['${key}']`;
    if (/^(statestore\.cache\.max\.bytes|cache\.max\.bytes\.buffering)$/.test(key) && Number(value) > heapBytes / 2) {
      yield {
        id: 'kafka-streams/large-cache',
        what,
        problem: `the cache takes more than half of the heap of ${heapBytes / MIB} MiB`,
        change: 'make it smaller, or raise heap',
      };
    }
    for (const [, name] of value.matchAll(/\$\{env:(\w+)\}/g)) {
      if (!variables.includes(name)) {
        yield {
          id: 'kafka-streams/undeclared-variable',
          what,
          problem: `the variable ${name} is not declared`,
          change: 'add it to pods.secretVariables, unless the image sets it',
        };
      }
    }
  }
}

/** Settings with which state or records are lost, or aborted records are read. */
function* findDataLoss(
  { guarantees }: StreamRequest,
  { config = {}, version }: KafkaStreamsOptions,
  { work: { storeCount } }: Tuning,
): Generator<{ key: string; problem: string; change: string }> {
  const loss = (key: string, problem: string, change = 'remove it') => ({ key, problem, change });
  const supportsDeadLetters = compareVersions(version.version, DEAD_LETTERS_SINCE) >= 0;
  for (const [key, value] of Object.entries(config)) {
    if (
      guarantees.delivery !== undefined &&
      key.endsWith('exception.handler') &&
      value.includes('.LogAndContinue') &&
      !(supportsDeadLetters && DEAD_LETTER_KEY in config)
    ) {
      yield loss(
        key,
        'it drops records, although their delivery is guaranteed',
        supportsDeadLetters ? `remove it, or add '${DEAD_LETTER_KEY}' with a topic of writes` : undefined,
      );
    }
    // StreamsConfig overrides the level only if it has no prefix or the prefix `consumer.`
    if (
      guarantees.delivery === Delivery.EXACTLY_ONCE &&
      /^(main|restore|global)\.consumer\.isolation\.level$/.test(key) &&
      value !== 'read_committed'
    ) {
      yield loss(key, 'that consumer also reads records of aborted transactions, so they can count twice');
    }
    if (storeCount > 0 && key === 'topic.cleanup.policy' && value.includes('delete')) {
      yield loss(
        key,
        'it also applies to changelogs, so state that was not updated within their retention is lost at the next restore',
      );
    }
    if (key === 'topic.retention.ms' && value !== '-1') {
      yield loss(key, 'it also applies to repartition topics, so old records can be deleted before they are processed');
    }
    if (
      guarantees.survives !== Failure.NONE &&
      key === 'topic.unclean.leader.election.enable' &&
      value.toLowerCase() === 'true'
    ) {
      yield loss(key, 'the internal topics can lose committed records when a broker fails');
    }
    if (guarantees.survives !== Failure.NONE && key === 'replication.factor' && value === '1') {
      yield loss(
        key,
        'the internal topics are lost with one broker',
        "write '3', or guarantees: { survives: Failure.NONE }",
      );
    }
  }
}
