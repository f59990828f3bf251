import { Automation, OperationPlan } from '../../core/plan';

const { AUTOMATIC, HELPER, MANUAL, NONE } = Automation;
const PROOF = 'docs/reference/proof.md#flink';
const PAGE = 'docs/flink/README.md';

const STATEFUL_OPERATIONS: OperationPlan[] = [
  {
    name: 'change of the program',
    automation: HELPER,
    how: 'one commit with a higher release: the job continues from the last checkpoint, or from a savepoint if upgrade was applied first',
    source: PAGE,
  },
  { name: 'rescale', automation: HELPER, how: 'one commit, as for a new program', source: PAGE },
];
const STATELESS_OPERATIONS: OperationPlan[] = [
  {
    name: 'change of the program',
    automation: AUTOMATIC,
    how: 'one commit: the Deployments replace the JobManager and the TaskManagers, which keep no state',
    source: PAGE,
  },
  { name: 'rescale', automation: AUTOMATIC, how: 'one commit, as for a new program', source: PAGE },
];

/** The operations on a stream processor with built-in objects. docs/flink/README.md describes each. */
export const operations = (keepsState: boolean): OperationPlan[] => [
  {
    name: 'lost worker',
    automation: AUTOMATIC,
    how: 'its pod is replaced, and the job continues from the last checkpoint',
    source: PROOF,
  },
  {
    name: 'lost leader',
    automation: AUTOMATIC,
    how: 'a standby takes over; without a standby, the pod is replaced',
    source: PROOF,
  },
  ...(keepsState ? STATEFUL_OPERATIONS : STATELESS_OPERATIONS),
  { name: 'autoscaling', automation: NONE, how: 'only the Flink operator has an autoscaler', source: PAGE },
  {
    name: 'savepoint while it runs',
    automation: MANUAL,
    how: "Flink's REST interface, through kubectl port-forward",
    source: PAGE,
  },
  {
    name: 'old savepoints and checkpoints',
    automation: MANUAL,
    how: 'savepoints and the last checkpoint of each run are never deleted; delete them when you no longer need them',
    source: PAGE,
  },
];
