/**
 * The largest failure during which a workload keeps serving.
 */
export enum Failure {
  /** None: the loss of any pod may stop the service until the pod is back. */
  NONE = 'none',
  /** The permanent loss of any one node. */
  NODE = 'node',
  /** The loss of all nodes of any one zone. */
  ZONE = 'zone',
}
