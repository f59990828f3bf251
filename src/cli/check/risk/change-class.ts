/**
 * The effect of applying a change. Each change has exactly one class.
 */
export enum ChangeClass {
  /** No data is lost, and no pod that is kept restarts. */
  IN_PLACE = 'in place',
  /** Pods are stopped and started again. */
  ROLLING_RESTART = 'rolling restart',
  /** Data is copied between members. */
  DATA_MOVEMENT = 'data movement',
  /** It is safe only as two changes, with a step or a check of the system between them. */
  TWO_STEPS = 'needs two steps',
  /** The API server refuses it. */
  FORBIDDEN = 'forbidden by Kubernetes',
  /** An object that holds data is deleted, or its data can no longer be found. */
  DESTROYS_DATA = 'destroys data',
}

/** All classes, from the mildest to the worst. */
export const CLASSES_BY_SEVERITY: ChangeClass[] = [
  ChangeClass.IN_PLACE,
  ChangeClass.ROLLING_RESTART,
  ChangeClass.DATA_MOVEMENT,
  ChangeClass.TWO_STEPS,
  ChangeClass.FORBIDDEN,
  ChangeClass.DESTROYS_DATA,
];

/** The worst class with which the command still succeeds. */
const WORST_PASSING_CLASS = ChangeClass.DATA_MOVEMENT;

/** Returns the rank of a class, beginning with 0 for the mildest. */
export function classSeverity(changeClass: ChangeClass): number {
  return CLASSES_BY_SEVERITY.indexOf(changeClass);
}

/** Whether a change of the class makes the command fail. */
export function isFailingClass(changeClass: ChangeClass): boolean {
  return classSeverity(changeClass) > classSeverity(WORST_PASSING_CLASS);
}
