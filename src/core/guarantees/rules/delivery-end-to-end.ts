import { RuleViolation, RuleDefinition } from './rule-definition';
import { Delivery, FlowDirection, FlowEnd, FlowPlan, WorkloadPlan } from '../../plan';
import { durableCheckpoints } from '../groups';
import { formatEnumConstant, DECLARE_CHECKPOINTS } from '../words';

export const DELIVERY_END_TO_END: RuleDefinition = {
  id: 'delivery/end-to-end',
  proves:
    'The guarantee `delivery` holds from the sources to the sinks: captures and mirrors that fill a source keep it too, sources can be read again, checkpoints are stored outside of the pods, databases keep acknowledged writes, and with ' +
    "`EXACTLY_ONCE` each sink is idempotent, or transactional with a timeout that covers a checkpoint interval, the checkpoint's own timeout and a restart.",
  source:
    'Flink, Fault Tolerance Guarantees of Data Sources and Sinks: ' +
    'https://nightlies.apache.org/flink/flink-docs-stable/docs/connectors/datastream/guarantees/; Flink, Kafka connector, Fault Tolerance: ' +
    'https://nightlies.apache.org/flink/flink-docs-stable/docs/connectors/datastream/kafka/#fault-tolerance (a transaction that times out is lost data, so its timeout must exceed the longest checkpoint and the longest restart; ' +
    'the broker refuses a timeout above transaction.max.timeout.ms)',
  check: (plan) =>
    plan.promise.delivery === undefined
      ? []
      : [
          validateUpstreams,
          validateReplayableSources,
          validateCheckpoints,
          validateDurableSinks,
          validateExactlyOnceSinks,
        ].flatMap((validate) => validate(plan)),
};

function flowsInDirection(plan: WorkloadPlan, direction: FlowDirection): FlowPlan[] {
  return (plan.flows ?? []).filter((flow) => flow.direction === direction);
}

function validateUpstreams(plan: WorkloadPlan): RuleViolation[] {
  return flowsInDirection(plan, FlowDirection.IN).flatMap(({ name, upstream }) => [
    ...(upstream?.losesWrites
      ? [
          {
            problem: `a failure of the source ${name} can lose records that ${upstream.name} does not write again`,
            change: 'write guarantees: { keepsAcknowledgedWrites: true } on its cluster, or remove guarantees.delivery',
          },
        ]
      : []),
    ...(upstream?.repeats && plan.promise.delivery === Delivery.EXACTLY_ONCE
      ? [
          {
            problem: `${upstream.name} can write records twice into the source ${name}`,
            change:
              'remove guarantees.delivery from the workers that write it, or set delivery: Delivery.AT_LEAST_ONCE',
          },
        ]
      : []),
  ]);
}

function validateReplayableSources(plan: WorkloadPlan): RuleViolation[] {
  return flowsInDirection(plan, FlowDirection.IN)
    .filter(({ end }) => end !== FlowEnd.REPLAYABLE)
    .map(({ name }) => ({
      problem: `the source ${name} can't be read again, so a failure loses the records since the last checkpoint`,
      change:
        'read from a topic, or write Source.external(..., { replayable: true }) if the source can repeat its records',
    }));
}

function validateDurableSinks(plan: WorkloadPlan): RuleViolation[] {
  return flowsInDirection(plan, FlowDirection.OUT)
    .filter(({ losesWrites }) => losesWrites)
    .map(({ name }) => ({
      problem: `a failure of the sink ${name} can lose writes that it has acknowledged, which the processor does not repeat`,
      change: 'write guarantees: { keepsAcknowledgedWrites: true } on its cluster, or remove guarantees.delivery',
    }));
}

function validateCheckpoints(plan: WorkloadPlan): RuleViolation[] {
  if (findSlowestCheckpoints(plan) !== undefined) return [];
  return [
    {
      problem: `${formatEnumConstant('Delivery', plan.promise.delivery!)} needs checkpoints in an object store or on a shared volume, but none are stored there`,
      change: `${DECLARE_CHECKPOINTS}, or remove guarantees.delivery`,
    },
  ];
}

/** The checkpoints that need the longest transactions. */
function findSlowestCheckpoints(plan: WorkloadPlan): CheckpointTiming | undefined {
  const timings = durableCheckpoints(plan).map(
    ({ everySeconds: every, takesSeconds: takes = 0, takesSetting: setting, resumesSeconds: resumes = 0 }) => ({
      every,
      takes,
      setting,
      resumes,
    }),
  );
  return timings.sort((a, b) => maxOpenTransactionSeconds(b) - maxOpenTransactionSeconds(a))[0];
}

/**
 * The checkpoint interval, the checkpoint timeout with the name of its setting, and the duration of a restart, in
 * seconds.
 */
interface CheckpointTiming {
  readonly every: number;
  readonly takes: number;
  readonly setting?: string;
  readonly resumes: number;
}

/**
 * Returns the longest time that a transaction stays open: until the next checkpoint completes. If the work fails at
 * that time, the transaction is committed only after the restart.
 */
function maxOpenTransactionSeconds({ every, takes, resumes }: CheckpointTiming): number {
  return every + takes + resumes;
}

function validateExactlyOnceSinks(plan: WorkloadPlan): RuleViolation[] {
  if (plan.promise.delivery !== Delivery.EXACTLY_ONCE) return [];
  const sinks = flowsInDirection(plan, FlowDirection.OUT);
  if (sinks.length === 0) {
    return [
      {
        problem: 'Delivery.EXACTLY_ONCE depends on the sinks, but none are declared',
        change: 'list all sinks in writes',
      },
    ];
  }
  return sinks.flatMap((flow) => validateExactlyOnceSink(flow, findSlowestCheckpoints(plan)));
}

function validateExactlyOnceSink(flow: FlowPlan, checkpoints: CheckpointTiming | undefined): RuleViolation[] {
  const { name, end, transactionSeconds, longestTransactionSeconds } = flow;
  if (end !== FlowEnd.TRANSACTIONAL && end !== FlowEnd.IDEMPOTENT) {
    return [
      {
        problem: `the sink ${name} is neither transactional nor idempotent, so records can appear twice after a failure`,
        change:
          'wrap it in Sink.transactional() or Sink.idempotent() if the program writes that way, or set delivery: Delivery.AT_LEAST_ONCE',
      },
    ];
  }
  if (transactionSeconds === undefined) return [];
  if (longestTransactionSeconds !== undefined && transactionSeconds > longestTransactionSeconds) {
    return [
      {
        problem: `the sink ${name} has a transaction timeout of ${transactionSeconds} s, but allows at most ${longestTransactionSeconds} s`,
        change: `set the timeout to ${longestTransactionSeconds} s, or raise the limit of the sink`,
      },
    ];
  }
  if (checkpoints !== undefined && transactionSeconds <= maxOpenTransactionSeconds(checkpoints)) {
    const { every, takes, resumes } = checkpoints;
    const alsoLonger =
      transactionSeconds === longestTransactionSeconds
        ? ''
        : '; in both cases raise the transaction timeout to the limit of the sink';
    return [
      {
        problem:
          `the sink ${name} can lose records, because its transactions time out after ${transactionSeconds} s but may be open for ${maxOpenTransactionSeconds(checkpoints)} s ` +
          `(${every} s between checkpoints${takes > 0 ? `, ${takes} s for a checkpoint` : ''}${resumes > 0 ? `, ${resumes} s for a restart` : ''})`,
        change:
          suggestLongerTransactions(checkpoints, longestTransactionSeconds) ??
          suggestFasterCheckpoints(checkpoints, longestTransactionSeconds!) + alsoLonger,
      },
    ];
  }
  return [];
}

/**
 * Returns a hint with a sufficient transaction timeout, in whole minutes if the sink allows that. Undefined if the
 * sink's limit is too low.
 */
function suggestLongerTransactions(checkpoints: CheckpointTiming, sinkLimitSeconds = Infinity): string | undefined {
  const minSeconds = maxOpenTransactionSeconds(checkpoints) + 1;
  const roundedSeconds = Math.ceil(minSeconds / 60) * 60;
  return minSeconds > sinkLimitSeconds
    ? undefined
    : `set the transaction timeout to ${roundedSeconds > sinkLimitSeconds ? minSeconds : roundedSeconds} s`;
}

function suggestFasterCheckpoints(
  { every, takes, setting, resumes }: CheckpointTiming,
  sinkLimitSeconds: number,
): string {
  const maxTimeoutSeconds = sinkLimitSeconds - every - resumes - 1;
  const moreOftenHint = `make checkpoints more often, or raise the limit of the sink above ${maxOpenTransactionSeconds({ every, takes, resumes })} s`;
  return maxTimeoutSeconds < 1 || setting === undefined
    ? moreOftenHint
    : `set the checkpoint timeout to ${maxTimeoutSeconds} s (${setting}), or raise the limit of the sink above ${maxOpenTransactionSeconds({ every, takes, resumes })} s`;
}
