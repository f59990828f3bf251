import { Automation, OperationPlan } from '../../../core/plan';

const { AUTOMATIC, HELPER, NONE } = Automation;
const SOURCE = 'https://github.com/kubeflow/spark-operator/tree/v2.5.2/internal';
const APPLICATION = `${SOURCE}/controller/sparkapplication`;
const SCHEDULE = `${SOURCE}/controller/scheduledsparkapplication`;

/** The operations on a batch job with the Spark operator, with the same names as for built-in objects. */
export const BATCH_OPERATIONS: OperationPlan[] = [
  {
    name: 'lost worker',
    automation: AUTOMATIC,
    how: 'the driver creates another executor, and repeats the tasks whose results were lost',
    source: 'docs/spark/README.md',
  },
  {
    name: 'lost leader',
    automation: AUTOMATIC,
    how: 'the operator submits the program again; an evicted driver counts as an attempt',
    source: APPLICATION,
  },
  {
    name: 'schedule',
    automation: AUTOMATIC,
    how: 'the operator creates a SparkApplication for each run, one at a time unless concurrentRuns is set',
    source: SCHEDULE,
  },
  {
    name: 'missed run',
    automation: HELPER,
    how: 'one commit with a second BatchJob that has a run, and the day in its arguments',
    source: 'docs/spark/README.md',
  },
  {
    name: 'autoscaling',
    automation: AUTOMATIC,
    how: 'with maxExecutors, the driver adds executors while tasks wait, and removes idle ones',
    source: 'docs/spark/README.md',
  },
  {
    name: 'gang scheduling',
    automation: AUTOMATIC,
    how: 'with a queue of Volcano or Kueue, a run starts when there is capacity for the driver and its executors',
    source: `${SOURCE}/scheduler/volcano`,
  },
  {
    name: 'old runs',
    automation: AUTOMATIC,
    how: 'the operator keeps the last three successful and three failed runs; a single run stays until it is removed from the app',
    source: SCHEDULE,
  },
  {
    name: 'metrics',
    automation: AUTOMATIC,
    how: 'with the prop metrics; no alert reports a missed schedule or a failed submission',
    source: 'docs/runbooks/spark.md',
  },
];

/** The operations on a stream processor with the Spark operator. */
export const STREAM_OPERATIONS: OperationPlan[] = [
  {
    name: 'lost worker',
    automation: AUTOMATIC,
    how: 'the driver creates another executor, which loads its state from the checkpoint',
    source: 'docs/spark/README.md#failures',
  },
  {
    name: 'lost leader',
    automation: AUTOMATIC,
    how: 'the operator submits the program again, and it continues from the checkpoint; after the loss of its node, only when the Node object is deleted',
    source: APPLICATION,
  },
  {
    name: 'change of the program',
    automation: AUTOMATIC,
    how: 'one commit: the operator deletes the driver, and the new one continues from the checkpoint',
    source: APPLICATION,
  },
  {
    name: 'rescale',
    automation: AUTOMATIC,
    how: 'one commit, as for a new program; the number of state partitions stays',
    source: APPLICATION,
  },
  {
    name: 'autoscaling',
    automation: NONE,
    how: 'the number of executors is fixed',
    source: 'docs/spark/README.md#structured-streaming',
  },
];
