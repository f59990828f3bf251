import { each, wholePlan, RuleDefinition } from './rule-definition';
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
  appliesTo: ({ guarantees }) => guarantees.delivery !== undefined,
  checks: [
    each(sources, {
      isMet: ({ upstream }) => !upstream?.losesWrites,
      problem: ({ name, upstream }) =>
        `a failure of the source ${name} can lose records that ${upstream!.name} does not write again`,
      inProps: () => [fix`read from a cluster with keepsAcknowledgedWrites: true`],
    }),
    each(sources, {
      appliesTo: (_, plan) => isExactlyOnce(plan),
      isMet: ({ upstream }) => !upstream?.repeats,
      problem: ({ name, upstream }) => `${upstream!.name} can write records twice into the source ${name}`,
      inProps: () => [fix`remove guarantees.delivery from the workers that write it`],
    }),
    each(sources, {
      isMet: ({ end }) => end === FlowEnd.REPLAYABLE,
      problem: ({ name }) =>
        `the source ${name} can't be read again, so a failure loses the records since the last checkpoint`,
      inProps: () => [
        fix`read from a topic`,
        fix`write Source.external(..., { replayable: true }) if the source can repeat its records`,
      ],
    }),
    wholePlan({
      isMet: (plan) => durableCheckpoints(plan).length > 0,
      problem: ({ guarantees }) =>
        `${formatEnumConstant('Delivery', guarantees.delivery!)} needs checkpoints in an object store or on a shared volume, but none are stored there`,
      inProps: ({ site }) => [suggestState(site)],
    }),
    each(sinks, {
      isMet: ({ losesWrites }) => !losesWrites,
      problem: ({ name }) =>
        `a failure of the sink ${name} can lose writes that it has acknowledged, which the processor does not repeat`,
      inProps: () => [fix`write to a cluster with keepsAcknowledgedWrites: true`],
    }),
    wholePlan({
      appliesTo: isExactlyOnce,
      isMet: (plan) => sinks(plan).length > 0,
      problem: () => 'Delivery.EXACTLY_ONCE depends on the sinks, but none are declared',
      inProps: () => [fix`list all sinks in writes, as Sink.idempotent(...) if repeated writes have no further effect`],
    }),
    each<FlowPlan>(
      (plan) => (isExactlyOnce(plan) ? sinks(plan) : []),
      {
        isMet: ({ end }) => end === FlowEnd.TRANSACTIONAL || end === FlowEnd.IDEMPOTENT,
        problem: ({ name }) =>
          `the sink ${name} is neither transactional nor idempotent, so records can appear twice after a failure`,
        inProps: () => [fix`wrap it in Sink.idempotent() if repeated writes have no further effect`],
      },
      {
        isMet: ({ transactionSeconds = 0, longestTransactionSeconds = Infinity }) =>
          transactionSeconds <= longestTransactionSeconds,
        problem: (sink) =>
          `the sink ${sink.name} has a transaction timeout of ${sink.transactionSeconds} s, but allows at most ${sink.longestTransactionSeconds} s`,
        inProps: suggestTimeouts,
      },
      {
        appliesTo: (_, plan) => durableCheckpoints(plan).length > 0,
        isMet: ({ transactionSeconds = Infinity }, plan) =>
          transactionSeconds > maxOpenTransactionSeconds(findSlowestCheckpoints(plan)!),
        problem: ({ name, transactionSeconds }, plan) =>
          `the sink ${name} can lose records, because its transactions time out after ${transactionSeconds} s but may be open for ${describeOpenTime(findSlowestCheckpoints(plan)!)}`,
        inProps: suggestTimeouts,
      },
    ),
  ],
};

function isExactlyOnce({ guarantees }: WorkloadPlan): boolean {
  return guarantees.delivery === Delivery.EXACTLY_ONCE;
}

function sources({ flows = [] }: WorkloadPlan): FlowPlan[] {
  return flows.filter(({ direction }) => direction === FlowDirection.IN);
}

function sinks({ flows = [] }: WorkloadPlan): FlowPlan[] {
  return flows.filter(({ direction }) => direction === FlowDirection.OUT);
}

function describeOpenTime(timing: CheckpointTiming): string {
  const { every, takes, resumes } = timing;
  return `${maxOpenTransactionSeconds(timing)} s (${every} s between checkpoints${takes > 0 ? `, ${takes} s for a checkpoint` : ''}${resumes > 0 ? `, ${resumes} s for a restart` : ''})`;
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

/** Returns the ways to a transaction timeout that covers the checkpoints, and that the sink allows. */
function suggestTimeouts(sink: FlowPlan, plan: WorkloadPlan): Fix[] {
  const { transactionSeconds: timeoutSeconds = 0, longestTransactionSeconds: limitSeconds = Infinity } = sink;
  const checkpoints = findSlowestCheckpoints(plan);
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
