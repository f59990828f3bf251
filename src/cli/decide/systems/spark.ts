import { pauseGaps } from './pause';
import { queueRisks } from './queue';
import { Automation, Failure, OperationPlan } from '../../../core/plan';
import { Skill } from '../../../core/props/decision';
import { ABILITIES, Way } from '../../../systems/spark/abilities';
import { BATCH_OPERATIONS, STREAM_OPERATIONS } from '../../../systems/spark/operations';
import * as onOperator from '../../../systems/spark/operator/operations';
import { KUEUE, SPARK_OPERATOR, VOLCANO_SCHEDULER } from '../projects';
import { BUILT_IN, Finding, operated, System, when } from '../system';

const BATCH = 'docs/spark/README.md';
const STREAM = 'docs/spark/streaming.md';

/** There is one driver, and Kubernetes starts no second one while the first may still run. */
function lostNode(page: string): Finding {
  const text =
    'the work can stop until a failed machine is removed (a driver is only replaced when its node is deleted; outside of AKS, EKS and GKE, automate that)';
  return { id: 'operation/lost-node', text, source: `${page}#failures` };
}

/** Converts the abilities that synthesis checks. The table of operations already has a row for the queue. */
function abilitiesOf(own: Way): OperationPlan[] {
  return ABILITIES.filter(({ prop }) => prop !== 'queue').map(({ prop, way, otherwise }) =>
    way === own
      ? { name: prop, automation: Automation.AUTOMATIC, how: `with the prop ${prop}`, source: BATCH }
      : { name: prop, automation: Automation.NONE, how: otherwise, source: BATCH },
  );
}

export const SPARK: System = {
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
    const queues = when(needs.includes('queue'), declaration?.queue === KUEUE.id ? KUEUE : VOLCANO_SCHEDULER);
    const operator = operated(SPARK_OPERATOR, ...queues);
    return [
      { ...BUILT_IN, operations: [...BATCH_OPERATIONS, ...abilitiesOf('built-in objects')], risks: [lostNode(BATCH)] },
      {
        ...operator,
        title: [operator.title, ...queues.map(({ title }) => title)].join(' with '),
        operations: [...onOperator.BATCH_OPERATIONS, ...abilitiesOf('spark-operator')],
        risks: [lostNode(BATCH), ...queues.flatMap(queueRisks)],
      },
    ];
  },
};

export const SPARK_STREAMING: System = {
  id: 'spark-streaming',
  planned: 'spark',
  title: 'Spark Structured Streaming',
  kind: 'stream',
  skill: Skill.SPARK,
  features: { autoscaling: 'autoscaling' },
  gaps: (answers) => [
    ...pauseGaps(answers),
    ...when(answers.survives === Failure.ZONE, {
      id: 'availability/single-point',
      text: 'the loss of a zone can stop the work (the only driver waits until its node is deleted, which no platform guarantees while a zone is down)',
      source: `${STREAM}#failures`,
      acceptedBy: ['availability/single-point'],
    }),
  ],
  mechanisms: ({ survives }) => {
    const risks = when(survives !== Failure.NONE, lostNode(STREAM));
    return [
      { ...BUILT_IN, operations: STREAM_OPERATIONS, risks },
      { ...operated(SPARK_OPERATOR), operations: onOperator.STREAM_OPERATIONS, risks },
    ];
  },
};
