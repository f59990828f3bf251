/*
 * What manifests use, without prices. Sizes are in GiB.
 */

/** Things that run all the time are priced for a month, and jobs for an hour of running. */
export type Period = 'month' | 'hour';

export const HOURS_PER_MONTH = 730;

/** The kinds of cost, in the order of the output. */
export const COST_KINDS = ['cores', 'memory', 'accelerators', 'volumes', 'backups', 'traffic'] as const;
export type CostKind = (typeof COST_KINDS)[number];

/** A kind without a value is not used, or not counted. */
export type ByKind = Partial<Record<CostKind, number>>;

/** Something that costs money and is not counted. */
export interface CostGap {
  readonly kind?: CostKind;
  /** A noun phrase: `traffic between zones`. */
  readonly what: string;
  /** The part of the item that it concerns, such as a container. */
  readonly detail?: string;
  /** The step that gets it counted: a clause that begins with a verb. `<name>` stands for the item. */
  readonly next: string;
}

export interface VolumeUsage {
  readonly sizeGib: number;
  readonly storageClass?: string;
  /** Whether it is a file system that several nodes mount. */
  readonly isShared: boolean;
}

/** The pods of one template. */
export interface PodUsage {
  readonly replicas: number;
  /** The role in a data system: `broker`. */
  readonly role?: string;
  /** The requests of one pod. Undefined if no container has one. */
  readonly cores?: number;
  readonly memory?: number;
  readonly accelerators: number;
  /** The model of the accelerators, if the pods select one. */
  readonly model?: string;
  readonly isArm: boolean;
  readonly isSpot: boolean;
  /** The volumes of all these pods together. */
  readonly volumes: readonly VolumeUsage[];
  readonly gaps: readonly CostGap[];
}

/** The facts of a data system that decide its traffic and its managed counterpart. */
export interface DataFacts {
  readonly engine: string;
  /** The pods that store the data of clients. */
  readonly members: readonly PodUsage[];
  /** The number of members that store each write. */
  readonly copies: number;
  /** The number of zones, if the manifests confine the members to some. */
  readonly zones?: number;
  readonly hasBackups: boolean;
}

/** The place that a program's platform names. */
export interface DeclaredCloud {
  readonly name: string;
  readonly region?: string;
}

/** A data system, an application or a job. */
export interface CostItem {
  readonly name: string;
  readonly namespace?: string;
  readonly environment?: string;
  /** `Kafka 4.3, 3 brokers`, `2 Deployments`. */
  readonly summary: string;
  readonly period: Period;
  readonly pods: readonly PodUsage[];
  readonly data?: DataFacts;
  readonly cloud?: DeclaredCloud;
}

/** An object or a file of which nothing is counted. */
export interface UncountedObject {
  readonly name: string;
  readonly reason: string;
}

export interface Usage {
  readonly items: readonly CostItem[];
  readonly uncounted: readonly UncountedObject[];
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0);
}

/** Sums the numbers that are known. Returns undefined if none is, so that the sum is not shown as zero. */
export function sumOfKnown(numbers: readonly (number | undefined)[]): number | undefined {
  const known = numbers.filter((one) => one !== undefined);
  return known.length > 0 ? sum(known) : undefined;
}
