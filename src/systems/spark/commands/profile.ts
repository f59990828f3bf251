import { Automation, Failure, OperationPlan } from '../../../core/plan';
import { Skill } from '../../../core/props/decision';
import {
  BUILT_IN_MECHANISM,
  DecisionRisk,
  operatorMechanism,
  SystemProfile,
  itemsIf,
} from '../../../support/decide/profile';
import { KUEUE_PROJECT, Project, VOLCANO_SCHEDULER_PROJECT } from '../../../support/decide/projects';
import { pauseGaps, queueRisks } from '../../../support/decide/risks';
import { BATCH_OPERATIONS, STREAM_OPERATIONS } from '../operations';
import * as onOperator from '../operator/operations';
import { RUNNER_FEATURES, SparkRunner } from '../runner-features';

const SPARK_OPERATOR_PROJECT: Project = {
  id: 'spark-operator',
  title: 'spark-operator',
  version: '2.5',
  apiVersion: 'v1beta2',
  topTwoPercent: 30,
  latestReleaseDate: '2026-07-31',
  source: 'https://github.com/kubeflow/spark-operator/blob/v2.5.2/README.md',
};

const PAGE = 'docs/spark/README.md';

/**
 * Returns the risk that a failed node stops the work. There is one driver, and Kubernetes starts no second one while
 * the first may still run.
 */
function lostNodeRisk(page: string): DecisionRisk {
  const text =
    'the work can stop until a failed machine is removed (a driver is only replaced when its node is deleted; outside of AKS, EKS and GKE, automate that)';
  return { id: 'operation/lost-node', text, source: `${page}#failures` };
}

/**
 * Returns a row of the table of operations for each feature that depends on the runner. The table already has a row for
 * the queue.
 */
function abilityOperations(mechanism: SparkRunner): OperationPlan[] {
  return RUNNER_FEATURES.filter(({ prop }) => prop !== 'queue').map(({ prop, runner, unsupportedBecause }) =>
    runner === mechanism
      ? { name: prop, automation: Automation.AUTOMATIC, how: `with the prop ${prop}`, source: PAGE }
      : { name: prop, automation: Automation.NONE, how: unsupportedBecause, source: PAGE },
  );
}

export const SPARK_PROFILE: SystemProfile = {
  id: 'spark',
  aliases: ['spark-batch'],
  title: 'Spark',
  kind: 'batch',
  skill: Skill.SPARK,
  features: {
    schedule: 'schedule',
    autoscaling: 'autoscaling',
    queue: 'gang scheduling',
    deadline: 'deadline',
    metrics: 'metrics',
    after: 'after',
  },
  mechanisms: ({ needs }, declaration) => {
    const queues = itemsIf(
      needs.includes('queue'),
      declaration?.queue === KUEUE_PROJECT.id ? KUEUE_PROJECT : VOLCANO_SCHEDULER_PROJECT,
    );
    const operator = operatorMechanism(SPARK_OPERATOR_PROJECT, ...queues);
    return [
      {
        ...BUILT_IN_MECHANISM,
        operations: [...BATCH_OPERATIONS, ...abilityOperations('built-in objects')],
        risks: [lostNodeRisk(PAGE)],
      },
      {
        ...operator,
        title: [operator.title, ...queues.map(({ title }) => title)].join(' with '),
        operations: [...onOperator.BATCH_OPERATIONS, ...abilityOperations('spark-operator')],
        risks: [lostNodeRisk(PAGE), ...queues.flatMap(queueRisks)],
      },
    ];
  },
};

export const SPARK_STREAMING_PROFILE: SystemProfile = {
  id: 'spark-streaming',
  nameInPlans: 'spark',
  title: 'Spark Structured Streaming',
  kind: 'stream',
  skill: Skill.SPARK,
  features: { autoscaling: 'autoscaling' },
  gaps: (answers) => [
    ...pauseGaps(answers),
    ...itemsIf(answers.survives === Failure.ZONE, {
      id: 'availability/single-point',
      text: 'the loss of a zone can stop the work (the only driver waits until its node is deleted, which no platform guarantees while a zone is down)',
      source: `${PAGE}#failures`,
      acceptedBy: ['availability/single-point'],
    }),
  ],
  mechanisms: ({ survives }) => {
    const risks = itemsIf(survives !== Failure.NONE, lostNodeRisk(PAGE));
    return [
      { ...BUILT_IN_MECHANISM, operations: STREAM_OPERATIONS, risks },
      { ...operatorMechanism(SPARK_OPERATOR_PROJECT), operations: onOperator.STREAM_OPERATIONS, risks },
    ];
  },
};
