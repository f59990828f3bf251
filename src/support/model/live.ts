/*
 * The definitions that `cdk8s-data status` needs for a system that this library runs: its health checks, the command
 * for a client, and its backups.
 */

import { join } from 'path';
import type { Inventory } from './read/inventory';
import type { MemberPod, System } from './system';
import { KubeObject, namespaceOf } from '../../core/manifests/kube-object';
import { asMaps, at } from '../../core/manifests/value';
import { scriptReader } from '../../core/script/script-folder';

/** A member in a cluster. */
export interface RunningPod extends MemberPod {
  /** Undefined if its controller has not created it. */
  readonly object?: KubeObject;
  readonly node?: string;
  /** Undefined if it has no node, or if the input does not show the zone of that node. */
  readonly zone?: string;
  readonly isReady: boolean;
}

/**
 * A read-only script that runs in a member. It prints facts, each as a line with a key, a space and a value. The fact
 * `unasked` has a reason for not asking the servers.
 */
export interface HealthCheck {
  /** The members in which the script is tried in turn, until it succeeds in one. */
  readonly candidates: readonly RunningPod[];
  readonly script: string;
  readonly args?: readonly string[];
  /** The timeout. It must exceed the sum of the time limits in the script. */
  readonly timeoutSeconds: number;
}

/** The facts that a health check has printed in one member. */
export interface CheckOutput {
  readonly member: RunningPod;
  /** The values of each key. */
  readonly facts: ReadonlyMap<string, readonly string[]>;
}

/** A fault that the servers report. */
export interface Fault {
  /**
   * `blocked`: some or all writes fail. `impaired`: the member is of no use to the others. `endangered`: it still
   * serves, but can't be counted on after a loss or a drain.
   */
  readonly effect: 'blocked' | 'impaired' | 'endangered' | 'warning';
  readonly member?: string;
  /** With a member, it continues the sentence that begins with its name. */
  readonly text: string;
  /** A next step that is quicker than the runbook. */
  readonly next?: string;
  /** The runbook, as a path in the package. */
  readonly runbook: string;
}

/** The results of the health checks in a system's Ready members. */
export interface CheckResults {
  readonly system: System;
  readonly members: readonly RunningPod[];
  readonly outputs: readonly CheckOutput[];
  /** Whether all checks have an output. Otherwise the lack of a primary proves nothing. */
  readonly isComplete: boolean;
  readonly inventory: Inventory;
}

/** The health checks of `status` for a system, and the evaluation of their results. */
export interface DeepHealth {
  checks(ready: readonly RunningPod[], system: System): HealthCheck[];
  faults(results: CheckResults): Fault[];
}

/** A fault of a member that the log of another member shows, with the line that shows it. */
export interface LoggedFault extends Fault {
  readonly line?: string;
}

/** A trouble that a Ready server logs. */
export interface LogSign {
  readonly pattern: RegExp;
  /** A clause that follows "has logged that". */
  readonly text: string;
  readonly runbook: string;
}

/** The log lines about a refused user. */
export interface Refusals {
  /** Its first group is the user. */
  readonly pattern: RegExp;
  /** It continues the sentence that begins with the user. */
  readonly text: string;
  /** Returns the users in the objects of a system, unless its health checks print them as the fact `user`. */
  declaredUsers?(objects: readonly KubeObject[]): string[];
}

/** An object that the resource of an operator needs. */
export interface NeededObject {
  /** With its group: `postgresql.cnpg.io/Pooler`. */
  readonly kind: string;
  readonly name: string;
  /** A clause that says what fails without it. */
  readonly effect: string;
}

/** An annotation with which a person stops a part of an operator's work. An apply does not remove it. */
export interface StopAnnotation {
  readonly name: string;
  readonly value: RegExp;
  /** A clause that says what happens meanwhile. */
  readonly effect: string;
}

export interface BackupRun {
  readonly name: string;
  /** When it began, in the format of Kubernetes. */
  readonly startedAt: string;
  readonly state: 'complete' | 'failed' | 'running';
  readonly error?: string;
}

export interface Backups {
  /** The schedule with five fields, and the object that has it. */
  readonly schedule: { readonly cron: string; readonly object: KubeObject };
  readonly runs: readonly BackupRun[];
  /** Set if the log is archived between the backups, so that their age does not decide the RPO. */
  readonly archive?: { readonly error?: string };
  /** The arguments of kubectl that start a backup. */
  readonly startArguments?: readonly string[];
}

/** The health checks, backups, runbooks and client command that `status` uses for a running system. */
export interface LiveDefinition {
  readonly deepHealth?: DeepHealth;
  /** The troubles to look for if the servers can't be asked, besides a full volume. */
  readonly logSigns?: readonly LogSign[];
  /** The log lines of the last minute that are added to a member's facts. The value is the first group. */
  readonly loggedFacts?: Readonly<Record<string, RegExp>>;
  readonly refusals?: Refusals;
  /** The threshold of its alert for a filling volume. @default MIN_FREE_VOLUME_RATIO */
  readonly minFreeVolumeRatio?: number;
  /** The custom resources with the backups of an operator, and a function that reads them. */
  readonly backups?: {
    readonly kinds: readonly string[];
    read(resource: KubeObject, inventory: Inventory): Backups | undefined;
  };
  /** The runbooks for a full volume, a failed setup Job and a missing backup. */
  readonly runbooks: { readonly volume: string; readonly job: string; readonly backup?: string };
  readonly stopAnnotations?: readonly StopAnnotation[];
  /** Returns the other resources that the resource of an operator needs. */
  needs?(resource: KubeObject, inventory: Inventory): NeededObject[];
  /** Returns the members whose restart the operator has left to a person, if the object is its resource. */
  findPendingRestarts?(resource: KubeObject): string[];
  /** Explains a member that runs but does not serve. `lines`: the log of another member since this one has started. */
  findFaultInPeerLog?(member: RunningPod, peer: RunningPod, lines: readonly string[]): LoggedFault | undefined;
  /** Returns the arguments of kubectl that open a client in a member, as an administrator. */
  clientArguments(ready: readonly RunningPod[], system: System): string[];
}

const readScript = scriptReader(join(__dirname, 'scripts'));

/** Returns the parts of a health check's script that all systems share, followed by the system's own part. */
export function healthCheckScript(ownPart: string = ''): string {
  return readScript('memory.sh') + readScript('volume.sh') + ownPart;
}

export function findFact({ facts }: CheckOutput, key: string): string | undefined {
  return facts.get(key)?.[0];
}

/** A file system refuses new blocks before its last one is used. */
const MIN_FREE_KIB = 1024;

/** Returns the fault that volume.sh has found. */
export function findVolumeFault(output: CheckOutput): string | undefined {
  const stalled = findFact(output, 'stalled-seconds');
  if (stalled !== undefined) return `has waited for its volume for more than ${stalled} s`;
  return output.facts.get('free-kib')?.some((free) => Number(free || NaN) < MIN_FREE_KIB)
    ? 'has a full volume'
    : undefined;
}

/**
 * Whether a member has a full volume, but answers and shows no failed write. A server can go on for long in the files
 * that it has allocated.
 */
export function isOnlyFull(output: CheckOutput): boolean {
  const hasFailed = ['stalled-seconds', 'silent', 'failed-write'].some((key) => output.facts.has(key));
  return !hasFailed && findVolumeFault(output) !== undefined;
}

/** Returns the arguments of kubectl that select the container of a member's server. */
export function serverArguments({ name, object, pool }: RunningPod): string[] {
  return [`--namespace=${namespaceOf(pool.source)}`, name, `--container=${serverContainerName(object)}`];
}

/** Returns the arguments of kubectl for an interactive command in the server's container, which is the first one. */
export function execArguments({ name, object }: RunningPod, ...command: string[]): string[] {
  return ['exec', '-it', name, '-c', serverContainerName(object), '--', ...command];
}

export function serverContainerName(pod: KubeObject | undefined): string {
  return String(pod?.spec?.containers?.[0]?.name);
}

/** Returns when the server's container has started, or undefined if it does not run. */
export function findStartTime({ object }: RunningPod): string | undefined {
  const container = asMaps(object?.status?.containerStatuses).find(({ name }) => name === serverContainerName(object));
  return at(container, 'state', 'running', 'startedAt');
}
