/*
 * The result of `cdk8s-data status`. The text and the JSON are written from it.
 */

import { Fault } from '../../support/model/live';
import { Verdict } from '../../support/model/verdict';

/** The states, from the best to the worst. An `external` system runs outside of the cluster, and is not contacted. */
export const STATES = ['healthy', 'external', 'unknown', 'at-risk', 'down'] as const;
export type State = (typeof STATES)[number];

export function worstState(states: readonly State[]): State {
  return STATES[states.reduce((worst, state) => Math.max(worst, STATES.indexOf(state)), 0)];
}

export function isPassingState(state: State): boolean {
  return state === 'healthy' || state === 'external';
}

/** The log of a container that may explain a problem. */
export interface LogSource {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  /** Whether the container has been restarted since it failed. */
  readonly previous: boolean;
  /**
   * Whether it runs a server or a script of this library. Other programs may log anything, so their lines are not
   * printed.
   */
  readonly isSafeToPrint: boolean;
}

export interface StatusProblem {
  /** The state that it causes. A remark has `healthy`. */
  readonly state: State;
  /** The pods or other objects that have it. */
  readonly subjects: readonly string[];
  /** The description. With subjects, it continues a sentence that begins with a subject's name. */
  readonly text: string;
  /** The next step: a clause that begins with a verb. */
  readonly next?: string;
  readonly log?: LogSource;
  /** The lines of that log that show the cause. */
  readonly lastWords?: readonly string[];
  /** Whether it lasts until a person acts, so that `--wait` can end. */
  readonly isFinal?: boolean;
  /** Whether it explains the other problems of its system, so that it is listed first. */
  readonly isRootCause?: boolean;
  /** Whether it only says that something waits, so that another problem may be its cause. */
  readonly isSymptom?: boolean;
  /** Set if it is over, as a crash is when its pod is Ready again. */
  readonly secondsAgo?: number;
  /** Whether its subject is an object that does not exist. It gets its own line, because its name is the news. */
  readonly isAbsence?: boolean;
  /** Whether a member that stops now would not start again. */
  readonly preventsRestart?: boolean;
}

/** Orders the problems for a reader: root causes, present causes, past ones from the latest on, symptoms, remarks. */
export function withCausesFirst(problems: readonly StatusProblem[]): StatusProblem[] {
  const rank = ({ state, isRootCause, isSymptom }: StatusProblem) => {
    if (isPassingState(state)) return 3;
    if (isRootCause) return 0;
    return isSymptom ? 2 : 1;
  };
  return [...problems].sort((a, b) => rank(a) - rank(b) || (a.secondsAgo ?? -1) - (b.secondsAgo ?? -1));
}

/** The problems of one aspect of a system, and its part of the summary. */
export interface Findings {
  readonly summary: readonly string[];
  readonly problems: readonly StatusProblem[];
}

export const NO_FINDINGS: Findings = { summary: [], problems: [] };

export function mergeFindings(...findings: readonly Findings[]): Findings {
  return {
    summary: findings.flatMap(({ summary }) => summary),
    problems: findings.flatMap(({ problems }) => problems),
  };
}

/** The predicted result of losing a node or a zone. */
export interface Outlook {
  readonly verdict: Verdict;
  readonly reason: string;
  /** Whether reads and writes continue, even if the last writes are lost. */
  readonly keepsServing: boolean;
}

/** The result of draining a node with members. */
export interface DrainVerdict {
  readonly node: string;
  readonly isSafe: boolean;
  readonly reason: string;
}

export interface MemberStatus {
  readonly name: string;
  readonly role: string;
  readonly node?: string;
  readonly zone?: string;
  readonly isReady: boolean;
}

/** A data system, one that runs elsewhere, a stream or job of this library, or any other workload. */
export interface StatusEntry extends Findings {
  readonly type: 'system' | 'external' | 'work' | 'workload';
  readonly name: string;
  readonly namespace: string;
  /** `PostgreSQL 18`, `Deployment`. */
  readonly title: string;
  readonly state: State;
  /** Undefined if the pods of a system were not found. */
  readonly members?: readonly MemberStatus[];
  readonly survives?: { readonly node: Outlook; readonly zone: Outlook };
  readonly drains?: readonly DrainVerdict[];
  /** Whether health checks were run in its servers. */
  readonly wasAsked?: boolean;
  /** Set if it has Ready members that were not asked. */
  readonly unasked?: { readonly reason: string; readonly hasReadLogs: boolean };
  /** Whether it is a run that will end. */
  readonly isRunning?: boolean;
  /** The arguments of kubectl that open a client, and that start a backup. */
  readonly commands?: { readonly client?: readonly string[]; readonly backup?: readonly string[] };
  /** The step that searches for backups again, if that Job has completed and its answer is gone. */
  readonly repeatSearch?: string;
  /** The runbook for a full volume. */
  readonly volumeRunbook?: string;
}

/** The objects of a construct that is not installed. */
export interface Leftovers {
  readonly name: string;
  readonly namespace: string;
  readonly title: string;
  /** The PVCs and Jobs come first. */
  readonly objects: readonly { readonly kind: string; readonly name: string }[];
  /** The command that deletes those that hold no data, if there are any. */
  readonly cleanUp?: string;
}

/** A kind of objects that could not be listed. */
export interface UnreadResource {
  /** `statefulsets.apps`. */
  readonly resource: string;
  readonly reason: string;
  /** Whether no system can be called healthy without it. */
  readonly isNeeded: boolean;
}

export interface Status {
  readonly context: string;
  /** Undefined for all namespaces. */
  readonly namespace?: string;
  readonly entries: readonly StatusEntry[];
  readonly leftovers: readonly Leftovers[];
  readonly unread: readonly UnreadResource[];
  /** The workloads that may hold data, but run no known system, with the nodes of their pods. */
  readonly notJudged: readonly { readonly name: string; readonly nodes: readonly string[] }[];
  /** The names of all nodes, if they can be read. */
  readonly nodes?: readonly string[];
}

export function faultProblem({ effect, member, text, next, runbook }: Fault): StatusProblem {
  return {
    state: effect === 'blocked' ? 'down' : 'at-risk',
    subjects: member ? [member] : [],
    text,
    next: `${next === undefined ? '' : `${next}; `}see ${runbook}`,
    isSymptom: member === undefined,
  };
}
