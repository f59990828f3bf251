import { Project } from './projects';
import { Declaration, WorkloadKind } from '../../core/manifests/decision-declaration';
import { Failure, OperationPlan } from '../../core/plan';
import { DataRole, OnCall, Skill } from '../../core/props/decision';

/** The input of a decision. Durations are seconds, or Infinity without a guarantee. */
export interface Answers {
  readonly data: DataRole;
  readonly onCall: OnCall;
  readonly knows: readonly string[];
  readonly mayInstallOperators: boolean;
  readonly mayBeManaged: boolean;
  readonly grows: boolean;
  readonly survives: Failure;
  readonly keepsAcknowledgedWrites: boolean;
  readonly servesDuringMaintenance: boolean;
  readonly recoveryPoint: number;
  readonly recoveryTime: number;
  readonly replicas: number;
  readonly zones: number;
  readonly needs: readonly string[];
  readonly accept: readonly string[];
}

/**
 * A risk that remains after the decision. Records compare risks by their ids, so an id must not change between
 * releases.
 */
export interface DecisionRisk {
  readonly id: string;
  readonly text: string;
  /** A page of this library, or a URL. */
  readonly source?: string;
}

/** A reason why a mechanism can't run the system. */
export interface Gap extends DecisionRisk {
  /** The ids of accepted risks that close the gap. */
  readonly acceptedBy?: readonly string[];
  /** Whether virtual machines have the gap too, because it comes from the team, the site or the system itself. */
  readonly alsoOnVms?: boolean;
  /** Whether it comes from the system itself, so that most managed services have it too. */
  readonly inherent?: boolean;
}

/** A way to run a system: built-in objects, or an operator. */
export interface Mechanism {
  /** `built-in`, or the operator's short name. */
  readonly id: string;
  readonly title: string;
  /** The operators that it needs. */
  readonly projects: readonly Project[];
  /** The table that `mechanism` of the construct returns. */
  readonly operations: readonly OperationPlan[];
  /** The smallest `recoveryPoint` that its backups provide. */
  readonly minLossSeconds?: number;
  /** Gaps and risks that don't follow from the operations. */
  readonly gaps?: readonly Gap[];
  readonly risks?: readonly DecisionRisk[];
}

/** The facts about a system that a decision needs. */
export interface SystemProfile {
  /** Its name on the command line, and other names that are accepted. */
  readonly id: string;
  readonly aliases?: readonly string[];
  readonly title: string;
  readonly kind: WorkloadKind;
  /** `system` in its plans, if that is not the id. */
  readonly nameInPlans?: string;
  readonly skill: Skill;
  /** The usual role of its data. */
  readonly defaultDataRole?: DataRole;
  /** Whether it acknowledges writes before they are copied, whatever the settings are. */
  readonly replicatesAsynchronously?: boolean;
  /** Whether each member has only a part of the data. */
  readonly isPartitioned?: boolean;
  /** The shortest time that a restore takes. */
  readonly minRestoreSeconds?: number;
  /** The answer in place of a managed service, if there is none for this system. */
  readonly fallbackAdvice?: string;
  /** The line of a program that uses a server elsewhere, if the library has one. */
  readonly existingSnippet?: string;
  /** The values of `needs`, each with the name of its operation. */
  readonly features?: Readonly<Record<string, string>>;
  /** The fewest members that survive a failure or a restart, and the fewest zones that survive the loss of one. */
  minimumSize?(answers: Answers): { readonly replicas?: number; readonly zones: number };
  /** The gaps of the system itself, which all mechanisms have. */
  gaps?(answers: Answers): Gap[];
  /** The mechanisms, beginning with the one that has the fewest parts to run. */
  mechanisms(answers: Answers, declaration?: Declaration): Mechanism[];
}

/** Whether the system runs continuously, unlike a job. */
export function isService({ kind }: SystemProfile): boolean {
  return kind === 'cluster' || kind === 'stream';
}

export const BUILT_IN_MECHANISM = { id: 'built-in', title: 'built-in objects', projects: [] };

/** Returns the id, title and projects of an operator's mechanism. `dependencies`: the other operators that it needs. */
export function operatorMechanism(
  project: Project,
  ...dependencies: Project[]
): Pick<Mechanism, 'id' | 'title' | 'projects'> {
  return { id: project.id, title: `${project.title} ${project.version}`, projects: [project, ...dependencies] };
}

/** Returns the items if the condition holds. */
export function itemsIf<T>(condition: boolean, ...items: T[]): T[] {
  return condition ? items : [];
}

/** Whether the pods of a training job can only work together. The trials of a sweep are independent. */
export function needsGangScheduling({ replicas, needs }: Answers): boolean {
  return replicas > 1 && !needs.includes('sweep');
}
