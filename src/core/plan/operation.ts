/**
 * How far an operation is automated.
 */
export enum Automation {
  /** Fully automated: it happens whenever it is needed. */
  AUTOMATIC = 'automatic',
  /** The rendered objects do it after a change is applied. */
  HELPER = 'helper',
  /** A person must do it. */
  MANUAL = 'manual',
  /** It is not possible. */
  NONE = 'none',
}

/** An operation on a running system, such as a restart, and how far it is automated. */
export interface OperationPlan {
  /** Name of the operation, such as `safe restart`. */
  readonly name: string;
  /** How far it is automated. */
  readonly automation: Automation;
  /** How it is done, in one sentence. */
  readonly how: string;
  /** The documentation or test that shows it. */
  readonly source: string;
}

/** The operator or the built-in objects that run a workload, and the operations that they support. */
export interface MechanismPlan {
  /** `built-in objects`, or the name and version of an operator. */
  readonly name: string;
  /** Operations, in the order of a cluster's lifecycle. Empty if nothing is known about them. */
  readonly operations: OperationPlan[];
}
