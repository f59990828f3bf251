import { RuleViolation, RuleDefinition } from './rule-definition';
import { Delivery, FlowDirection, FlowEnd, FlowPlan, WorkloadPlan } from '../../plan';
import { allOf, Fix, fix } from '../fix';
import { durableCheckpoints } from '../groups';
import { formatEnumConstant, suggestCheckpointEvery, suggestState } from '../words';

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
    plan.guarantees.delivery === undefined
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
            inProps: [fix`read from a cluster with keepsAcknowledgedWrites: true`],
          },
        ]
      : []),
    ...(upstream?.repeats && plan.guarantees.delivery === Delivery.EXACTLY_ONCE
      ? [
          {
            problem: `${upstream.name} can write records twice into the source ${name}`,
            inProps: [fix`remove guarantees.delivery from the workers that write it`],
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
      inProps: [
        fix`read from a topic`,
        fix`write Source.external(..., { replayable: true }) if the source can repeat its records`,
      ],
    }));
}

function validateDurableSinks(plan: WorkloadPlan): RuleViolation[] {
  return flowsInDirection(plan, FlowDirection.OUT)
    .filter(({ losesWrites }) => losesWrites)
    .map(({ name }) => ({
      problem: `a failure of the sink ${name} can lose writes that it has acknowledged, which the processor does not repeat`,
      inProps: [fix`write to a cluster with keepsAcknowledgedWrites: true`],
    }));
}

function validateCheckpoints(plan: WorkloadPlan): RuleViolation[] {
  if (findSlowestCheckpoints(plan) !== undefined) return [];
  return [
    {
      problem: `${formatEnumConstant('Delivery', plan.guarantees.delivery!)} needs checkpoints in an object store or on a shared volume, but none are stored there`,
      inProps: [suggestState(plan.site)],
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
  if (plan.guarantees.delivery !== Delivery.EXACTLY_ONCE) return [];
  const sinks = flowsInDirection(plan, FlowDirection.OUT);
  if (sinks.length === 0) {
    return [
      {
        problem: 'Delivery.EXACTLY_ONCE depends on the sinks, but none are declared',
        inProps: [fix`list all sinks in writes, as Sink.idempotent(...) if repeated writes have no further effect`],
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
        inProps: [fix`wrap it in Sink.idempotent() if repeated writes have no further effect`],
      },
    ];
  }
  if (transactionSeconds === undefined) return [];
  if (longestTransactionSeconds !== undefined && transactionSeconds > longestTransactionSeconds) {
    return [
      {
        problem: `the sink ${name} has a transaction timeout of ${transactionSeconds} s, but allows at most ${longestTransactionSeconds} s`,
        inProps: suggestTimeouts(transactionSeconds, longestTransactionSeconds, checkpoints),
      },
    ];
  }
  if (checkpoints !== undefined && transactionSeconds <= maxOpenTransactionSeconds(checkpoints)) {
    const { every, takes, resumes } = checkpoints;
    return [
      {
        problem:
          `the sink ${name} can lose records, because its transactions time out after ${transactionSeconds} s but may be open for ${maxOpenTransactionSeconds(checkpoints)} s ` +
          `(${every} s between checkpoints${takes > 0 ? `, ${takes} s for a checkpoint` : ''}${resumes > 0 ? `, ${resumes} s for a restart` : ''})`,
        inProps: suggestTimeouts(transactionSeconds, longestTransactionSeconds, checkpoints),
      },
    ];
  }
  return [];
}

/** Returns the ways to a transaction timeout that covers the checkpoints, and that the sink allows. */
function suggestTimeouts(timeoutSeconds: number, limitSeconds = Infinity, checkpoints?: CheckpointTiming): Fix[] {
  const neededSeconds = checkpoints === undefined ? 1 : maxOpenTransactionSeconds(checkpoints) + 1;
  const wantedSeconds = timeoutSeconds >= neededSeconds ? timeoutSeconds : Math.ceil(neededSeconds / 60) * 60;
  const setTimeout = (seconds: number) =>
    seconds === timeoutSeconds ? [] : [fix`write timeout: Duration.seconds(${seconds}) in Sink.transactional()`];
  if (wantedSeconds <= limitSeconds) return setTimeout(wantedSeconds);

  const withinLimit =
    neededSeconds <= limitSeconds
      ? setTimeout(limitSeconds)
      : suggestFasterCheckpoints(checkpoints!, neededSeconds - limitSeconds).map((faster) =>
          allOf(faster, ...setTimeout(limitSeconds)),
        );
  return [...withinLimit, allOf(fix`raise the limit of the sink to ${wantedSeconds} s`, ...setTimeout(wantedSeconds))];
}

/** Returns the ways to close transactions some seconds earlier. */
function suggestFasterCheckpoints({ every, takes, setting }: CheckpointTiming, bySeconds: number): Fix[] {
  const fixes: Fix[] = [];
  if (setting !== undefined && takes > bySeconds) {
    fixes.push(fix`write config: { '${setting}': '${takes - bySeconds} s' }`);
  }
  if (every > bySeconds) fixes.push(suggestCheckpointEvery(every - bySeconds));
  return fixes;
}
