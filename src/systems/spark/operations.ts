import { Automation, OperationPlan } from '../../core/plan';

const { AUTOMATIC, MANUAL, NONE } = Automation;
const PAGE = 'docs/spark/README.md';

/** The operations on a batch job with built-in objects. */
export const BATCH_OPERATIONS: OperationPlan[] = [
  {
    name: 'lost worker',
    automation: AUTOMATIC,
    how: 'the driver creates another executor, and repeats the tasks whose results were lost',
    source: PAGE,
  },
  {
    name: 'lost leader',
    automation: AUTOMATIC,
    how: 'the Job starts another driver, which runs the program from its beginning',
    source: PAGE,
  },
  {
    name: 'schedule',
    automation: AUTOMATIC,
    how: 'a CronJob starts the runs, one at a time unless concurrentRuns is set',
    source: PAGE,
  },
  {
    name: 'missed run',
    automation: MANUAL,
    how: 'create a Job from the CronJob, with the missed time in its name',
    source: PAGE,
  },
  {
    name: 'autoscaling',
    automation: AUTOMATIC,
    how: 'with maxExecutors, the driver adds executors while tasks wait, and removes idle ones',
    source: PAGE,
  },
  {
    name: 'gang scheduling',
    automation: NONE,
    how: 'only spark-operator puts the driver and its executors into a queue together',
    source: PAGE,
  },
  {
    name: 'old runs',
    automation: AUTOMATIC,
    how: 'the CronJob keeps the last three successful and three failed runs; a single run stays until it is removed from the app',
    source: PAGE,
  },
  { name: 'metrics', automation: AUTOMATIC, how: 'with the prop metrics', source: 'docs/runbooks/spark.md' },
];

/** The operations on a stream processor with built-in objects. */
export const STREAM_OPERATIONS: OperationPlan[] = [
  {
    name: 'lost worker',
    automation: AUTOMATIC,
    how: 'the driver creates another executor, which loads its state from the checkpoint',
    source: PAGE,
  },
  {
    name: 'lost leader',
    automation: AUTOMATIC,
    how: 'the driver restarts, and continues from the checkpoint; after the loss of its node, only when the Node object is deleted',
    source: PAGE,
  },
  {
    name: 'change of the program',
    automation: AUTOMATIC,
    how: 'one commit: the StatefulSet stops the driver, and the new one continues from the checkpoint',
    source: PAGE,
  },
  {
    name: 'rescale',
    automation: AUTOMATIC,
    how: 'one commit, as for a new program; the number of state partitions stays',
    source: PAGE,
  },
  { name: 'autoscaling', automation: NONE, how: 'the number of executors is fixed', source: PAGE },
];
