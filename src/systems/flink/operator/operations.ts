import { Automation, OperationPlan } from '../../../core/plan';

const { AUTOMATIC, MANUAL, NONE } = Automation;
const ALL_DOCS = 'https://github.com/apache/flink-kubernetes-operator/blob/release-1.15.0/docs/content/docs';
const DOCS = `${ALL_DOCS}/custom-resource`;

/**
 * The operations on a stream processor with the Flink operator, with the same names as for built-in objects.
 * `autoscales`: whether the autoscaler is on.
 */
export function operations(autoscales: boolean): OperationPlan[] {
  return [
    {
      name: 'lost worker',
      automation: AUTOMATIC,
      how: 'the JobManager requests another pod, and the job continues from the last checkpoint',
      source: `${DOCS}/overview.md`,
    },
    {
      name: 'lost leader',
      automation: AUTOMATIC,
      how: 'a standby takes over; without a standby, the pod is replaced',
      source: `${ALL_DOCS}/concepts/overview.md`,
    },
    {
      name: 'change of the program',
      automation: AUTOMATIC,
      how: 'one commit: the operator stops the job with a savepoint, and starts the new program from it',
      source: `${DOCS}/job-management.md`,
    },
    {
      name: 'rescale',
      automation: AUTOMATIC,
      how: 'one commit, with a savepoint as for a new program',
      source: `${DOCS}/job-management.md`,
    },
    autoscales
      ? {
          name: 'autoscaling',
          automation: AUTOMATIC,
          how: 'the operator sets the parallelism of each vertex from its measured load',
          source: `${DOCS}/autoscaler.md`,
        }
      : {
          name: 'autoscaling',
          automation: NONE,
          how: 'the operator is declared without autoscaling',
          source: `${DOCS}/autoscaler.md`,
        },
    {
      name: 'savepoint while it runs',
      automation: MANUAL,
      how: 'create a FlinkStateSnapshot',
      source: `${DOCS}/snapshots.md`,
    },
    {
      name: 'old savepoints and checkpoints',
      automation: AUTOMATIC,
      how: 'the operator lists at most ten from the last day, and deletes the data of older ones only if kubernetes.operator.savepoint.dispose-on-delete is true',
      source: `${DOCS}/snapshots.md`,
    },
  ];
}
