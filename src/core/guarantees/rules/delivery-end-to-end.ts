import { Finding, RuleDefinition } from './rule-definition';
import { Delivery, FlowDirection, FlowEnd, FlowPlan, WorkloadPlan } from '../../plan';
import { progressOutside } from '../groups';
import { constant, DECLARE_CHECKPOINTS } from '../words';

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
      : [upstreams, sources, progress, losingSinks, sinks].flatMap((of) => of(plan)),
};

function flows(plan: WorkloadPlan, direction: FlowDirection): FlowPlan[] {
  return (plan.flows ?? []).filter((flow) => flow.direction === direction);
}

function upstreams(plan: WorkloadPlan): Finding[] {
  return flows(plan, FlowDirection.IN).flatMap(({ name, upstream }) => [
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

function sources(plan: WorkloadPlan): Finding[] {
  return flows(plan, FlowDirection.IN)
    .filter(({ end }) => end !== FlowEnd.REPLAYABLE)
    .map(({ name }) => ({
      problem: `the source ${name} can't be read again, so a failure loses the records since the last checkpoint`,
      change:
        'read from a topic, or write Source.external(..., { replayable: true }) if the source can repeat its records',
    }));
}

function losingSinks(plan: WorkloadPlan): Finding[] {
  return flows(plan, FlowDirection.OUT)
    .filter(({ losesWrites }) => losesWrites)
    .map(({ name }) => ({
      problem: `a failure of the sink ${name} can lose writes that it has acknowledged, which the processor does not repeat`,
      change: 'write guarantees: { keepsAcknowledgedWrites: true } on its cluster, or remove guarantees.delivery',
    }));
}

function progress(plan: WorkloadPlan): Finding[] {
  if (slowest(plan) !== undefined) return [];
  return [
    {
      problem: `${constant('Delivery', plan.promise.delivery!)} needs checkpoints in an object store or on a shared volume, but none are stored there`,
      change: `${DECLARE_CHECKPOINTS}, or remove guarantees.delivery`,
    },
  ];
}

/** The checkpoints that need the longest transactions. */
function slowest(plan: WorkloadPlan): Checkpoints | undefined {
  const kept = progressOutside(plan).map(
    ({ everySeconds: every, takesSeconds: takes = 0, takesSetting: setting, resumesSeconds: resumes = 0 }) => ({
      every,
      takes,
      setting,
      resumes,
    }),
  );
  return kept.sort((a, b) => needed(b) - needed(a))[0];
}

interface Checkpoints {
  readonly every: number;
  readonly takes: number;
  readonly setting?: string;
  readonly resumes: number;
}

/** A transaction is open until the next checkpoint completes. If the work fails at that time, it is committed only after the restart. */
function needed({ every, takes, resumes }: Checkpoints): number {
  return every + takes + resumes;
}

function sinks(plan: WorkloadPlan): Finding[] {
  if (plan.promise.delivery !== Delivery.EXACTLY_ONCE) return [];
  const out = flows(plan, FlowDirection.OUT);
  if (out.length === 0) {
    return [
      {
        problem: 'Delivery.EXACTLY_ONCE depends on the sinks, but none are declared',
        change: 'list all sinks in writes',
      },
    ];
  }
  return out.flatMap((flow) => sink(flow, slowest(plan)));
}

function sink(flow: FlowPlan, checkpoints: Checkpoints | undefined): Finding[] {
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
  if (checkpoints !== undefined && transactionSeconds <= needed(checkpoints)) {
    const { every, takes, resumes } = checkpoints;
    const alsoLonger =
      transactionSeconds === longestTransactionSeconds
        ? ''
        : '; in both cases raise the transaction timeout to the limit of the sink';
    return [
      {
        problem:
          `the sink ${name} can lose records, because its transactions time out after ${transactionSeconds} s but may be open for ${needed(checkpoints)} s ` +
          `(${every} s between checkpoints${takes > 0 ? `, ${takes} s for a checkpoint` : ''}${resumes > 0 ? `, ${resumes} s for a restart` : ''})`,
        change:
          longer(checkpoints, longestTransactionSeconds) ??
          shorter(checkpoints, longestTransactionSeconds!) + alsoLonger,
      },
    ];
  }
  return [];
}

/** Rounds up to whole minutes, if the sink allows that. */
function longer(checkpoints: Checkpoints, granted = Infinity): string | undefined {
  const least = needed(checkpoints) + 1;
  const round = Math.ceil(least / 60) * 60;
  return least > granted ? undefined : `set the transaction timeout to ${round > granted ? least : round} s`;
}

function shorter({ every, takes, setting, resumes }: Checkpoints, granted: number): string {
  const left = granted - every - resumes - 1;
  const often = `make checkpoints more often, or raise the limit of the sink above ${needed({ every, takes, resumes })} s`;
  return left < 1 || setting === undefined
    ? often
    : `set the checkpoint timeout to ${left} s (${setting}), or raise the limit of the sink above ${needed({ every, takes, resumes })} s`;
}
