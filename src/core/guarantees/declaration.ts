import { Fix } from './fix';
import { Rule } from './rule';
import { ConflictPlan, Failure, GuaranteeFacts, SitePlan, WorkloadPlan } from '../plan';

/** The name of a guarantee in the prop `guarantees`. */
export type GuaranteeName =
  | 'survives'
  | 'keepsAcknowledgedWrites'
  | 'servesDuringMaintenance'
  | 'delivery'
  | 'recoveryPoint'
  | 'recoveryTime';

/** The guarantees of a cluster. */
export const CLUSTER_GUARANTEES: GuaranteeName[] = [
  'survives',
  'keepsAcknowledgedWrites',
  'servesDuringMaintenance',
  'recoveryPoint',
  'recoveryTime',
];

/** The fields of all requests from which plans are made. */
export interface CommonRequest {
  readonly guarantees: GuaranteeFacts;
  readonly site: SitePlan;
}

/** A change of a request, and the words that ask the user for it. */
export interface Edit<Request> {
  /** The words. A function gets the request after all edits. */
  readonly fix: Fix | ((edited: Request) => Fix);
  apply(request: Request): Request;
}

/** The edits of one prop, the smallest first, and the rules for which they are worth a try. */
export interface PropEdits<Request> {
  readonly rules: Rule[];
  readonly edits: Edit<Request>[];
}

/**
 * The parts of a construct that its user can change. The error of a rule offers an edit only after it has planned the
 * workload with it, and the violation was gone.
 */
export interface Declaration<Request extends CommonRequest = any> {
  /** The request from which the workload was planned. */
  readonly request: Request;
  /** The guarantees that the construct has props for. */
  readonly guarantees: GuaranteeName[];
  /** The edits of its other props. @default - none */
  readonly props?: PropEdits<Request>[];
  /** Whether the construct has the prop `acceptedRisks`. @default true */
  readonly acceptsRisks?: boolean;
  /**
   * Plans the workload for an edited request.
   * @throws if the construct would refuse it
   */
  plan(request: Request): WorkloadPlan;
  /**
   * Checks a plan that removes an error, for refusals that are too slow for `plan()`.
   * @throws if the construct would refuse it
   */
  check?(plan: WorkloadPlan): void;
}

/** Returns the declaration of a construct without the prop `guarantees`, whose plan no edit changes. */
export function fixedDeclaration(plan: WorkloadPlan): Declaration<WorkloadPlan> {
  return { request: plan, plan: (edited) => withGuarantees(edited, edited.guarantees), guarantees: [] };
}

/** Returns a plan with weaker guarantees, and with the same pods. */
export function withGuarantees(plan: WorkloadPlan, guarantees: GuaranteeFacts): WorkloadPlan {
  return { ...plan, guarantees, conflicts: remainingConflicts(plan.conflicts, guarantees) };
}

/** Returns the conflicts with guarantees that are still given. */
export function remainingConflicts(conflicts: ConflictPlan[], guarantees: GuaranteeFacts): ConflictPlan[] {
  return conflicts.filter(({ guarantee }) => {
    if (guarantee.startsWith('survives')) return guarantees.survives !== Failure.NONE;
    if (guarantee === 'keepsAcknowledgedWrites' || guarantee === 'servesDuringMaintenance') {
      return guarantees[guarantee];
    }
    return true;
  });
}
