import { refuse } from '../../core/guarantees/message';
import { BatchRequest } from '../../workloads/batch/batch-application';

/** The ways to run Spark. */
export type SparkRunner = 'built-in objects' | 'spark-operator';

/** A feature of a batch job that only one runner supports. */
interface RunnerFeature {
  /** The prop that asks for it. */
  readonly prop: string;
  readonly isRequested: (request: BatchRequest) => boolean;
  /** The runner that supports it. */
  readonly runner: SparkRunner;
  /** Why the other runner does not, as one sentence. */
  readonly unsupportedBecause: string;
}

export const RUNNER_FEATURES: RunnerFeature[] = [
  {
    prop: 'queue',
    isRequested: ({ queue }) => queue !== undefined,
    runner: 'spark-operator',
    unsupportedBecause: "a queue would only count the driver's Job, and not the executors that the driver creates",
  },
  {
    prop: 'deadline',
    isRequested: ({ deadlineSeconds }) => deadlineSeconds !== undefined,
    runner: 'built-in objects',
    unsupportedBecause: 'a SparkApplication has no limit for the time of a run',
  },
  {
    prop: 'guarantees.recoveryPoint',
    isRequested: ({ recoveryPointSeconds }) => recoveryPointSeconds !== undefined,
    runner: 'built-in objects',
    unsupportedBecause: 'it needs a deadline, which a SparkApplication lacks',
  },
  {
    prop: 'after',
    isRequested: ({ after }) => after !== undefined,
    runner: 'built-in objects',
    unsupportedBecause: 'the operator starts a SparkApplication as soon as it exists',
  },
];

const SWITCH_HINTS: Record<SparkRunner, string> = {
  'built-in objects': 'remove operator',
  'spark-operator': 'write operator: SparkOperator.existing({ ... })',
};

/** @throws if the job needs a feature that its runner does not support; the error names the runner that does */
export function checkRunnerFeatures(request: BatchRequest): void {
  const currentRunner: SparkRunner = request.operatorName === undefined ? 'built-in objects' : 'spark-operator';
  for (const { prop, isRequested, runner, unsupportedBecause } of RUNNER_FEATURES) {
    if (runner === currentRunner || !isRequested(request)) continue;
    refuse({
      path: request.path,
      what: prop,
      problem: `it is not supported with ${currentRunner}, because ${unsupportedBecause}`,
      change: `${SWITCH_HINTS[runner]}, or remove ${prop}`,
    });
  }
}
