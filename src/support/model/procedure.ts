/*
 * A procedure has the steps that make one clause of a suggested change safe for a system that runs and holds data.
 */

import { Pool, System } from './system';
import { Judgement } from './verdict';

/**
 * The order of the steps of all clauses. The running servers are prepared first. Placement rules precede new members,
 * whose volumes bind them to a zone. Settings that require copies come last, because they would block writes.
 */
export const PHASES = ['prepare', 'placement', 'members', 'copies', 'settings'] as const;

export type PhasedSteps = Partial<Record<(typeof PHASES)[number], readonly string[]>>;

/** A clause of a change, and the system that it is meant for. */
export interface Situation {
  readonly clause: string;
  readonly system: System;
  /** The pools whose role the clause names. `the pods` are those of the preceding clause. By default all pools. */
  readonly pools: readonly Pool[];
  /** The findings for the system as it is. */
  readonly events: Readonly<Record<'rolling-restart' | 'volume-loss', Judgement>>;
}

interface Match {
  readonly clause: RegExp;
  when?(situation: Situation): boolean;
}

/** Changes the running system. The steps include the clause itself. */
interface InPlace extends Match {
  steps(situation: Situation): PhasedSteps;
}

/** Moves the data to a second system, which has the whole change from its start. */
interface Replacement extends Match {
  /** The reason why the running system can't be changed. */
  readonly replacesBecause: string;
}

export type Procedure = InPlace | Replacement;

/** The procedures of one system. The first one that matches a clause is used. */
export interface SystemSteps {
  /** The tool that copies the data to a second system. */
  readonly copyTool?: string;
  readonly procedures?: readonly Procedure[];
  /** The procedures for work that an operator does by itself. */
  readonly withoutOperator?: readonly Procedure[];
  /** The props with which the system's construct carries out a clause, besides `replicas` and `guarantees`. */
  readonly props?: readonly { readonly clause: RegExp; readonly code: string }[];
  /** Returns the steps that copy the data to a second system, if they are better than a copy with `copyTool`. */
  findCopySteps?(system: System): readonly string[] | undefined;
}

/** Matches a clause that raises the number of pods with one of the roles, which are a pattern in the plural. */
export function moreOf(roles: string): RegExp {
  return new RegExp(`^run \\d+ (${roles})\\b`);
}

export function isRunByOperator({ pools }: System): boolean {
  return pools.some(({ demand }) => demand !== undefined);
}
