/**
 * How patches of the fields of one kind are judged. A path begins below `spec`, has no indexes of lists, and includes
 * the fields below it. Braces list alternatives, as in a shell: `{clients,cluster}Ca.renewalDays`.
 */
export interface FieldDecisions {
  /** No guarantee depends on these. A patch may add them, or add to them, but not change a rendered value. */
  readonly free?: readonly string[];
  /** The same, but a patch may also change or remove the library's default. */
  readonly adjustable?: readonly string[];
  /** These hold labels and annotations. A patch may add those that neither the operator nor a selector reads. */
  readonly metadata?: readonly string[];
  /** The fields that each prop or method writes. One that is also free may be added while its prop is unset. */
  readonly props?: Readonly<Record<string, readonly string[]>>;
  readonly risks?: readonly FieldRisk[];
}

export interface FieldRisk {
  /** The guarantee or protection that can break. It completes "A patch can ...". */
  readonly harm: string;
  readonly fields: readonly string[];
}

/** The decisions for the resources of an operator, by kind. A patch of a field without one needs an accepted risk. */
export type FreeFields = Readonly<Record<string, FieldDecisions>>;

/** The fields of all pod templates on which no guarantee depends. */
export const FREE_POD_FIELDS = [
  'dnsConfig',
  'hostAliases',
  'imagePullPolicy',
  'imagePullSecrets',
  'priorityClassName',
  'runtimeClassName',
  'supplementalGroups',
  'tolerations',
];

/** The harms that the resources of several operators share. */
export const COMMON_HARMS = {
  placement: 'put too many pods on one node or in one zone, or keep them from starting, which breaks `survives`',
  podSecurity: 'break the pod security level `restricted`, or deny the processes access to their files',
  probes: 'restart a healthy process, or keep a frozen one in service',
  names: 'keep the pods from resolving the names of their peers',
};

/** The decisions of one kind, with their braces expanded. Its methods take a path without `spec` and indexes. */
export class FieldTable {
  private readonly free: string[];
  private readonly adjustable: string[];
  private readonly metadata: string[];
  /** Why a patch needs an accepted risk, by path. Each completes "... is patched, ". */
  private readonly reasons = new Map<string, string>();

  constructor({ free = [], adjustable = [], metadata = [], props = {}, risks = [] }: FieldDecisions = {}) {
    this.adjustable = adjustable.flatMap(expandBraces);
    this.free = [...free.flatMap(expandBraces), ...this.adjustable];
    this.metadata = metadata.flatMap(expandBraces);
    for (const [prop, fields] of Object.entries(props)) {
      this.addReason(fields, `but it follows from ${prop}, and the rules check only that declaration`);
    }
    for (const { harm, fields } of risks) this.addReason(fields, `which can ${harm.replace(/`/g, '')}`);
  }

  /** All paths that have a decision. */
  public get paths(): string[] {
    return [...this.free, ...this.metadata, ...this.reasons.keys()];
  }

  public takesAdditions(path: string): boolean {
    return this.free.some((free) => isWithin(path, free));
  }

  public takesChanges(path: string): boolean {
    return this.adjustable.some((adjustable) => isWithin(path, adjustable));
  }

  /** Whether a map only groups fields with their own decisions, so that creating it enables no feature. */
  public isGroup(path: string): boolean {
    return !this.reasons.has(path) && this.paths.some((decided) => isWithin(decided, path));
  }

  /** Returns the reason of a field, or else that of its nearest parent. */
  public findReason(path: string): string | undefined {
    const [nearest] = [...this.reasons.keys()]
      .filter((decided) => isWithin(path, decided))
      .sort((a, b) => b.length - a.length);
    return this.reasons.get(nearest);
  }

  private addReason(fields: readonly string[], reason: string): void {
    for (const path of fields.flatMap(expandBraces)) this.reasons.set(path, reason);
  }
}

/** Whether a path is that of a field, or below it. */
export function isWithin(path: string, field: string): boolean {
  return path === field || path.startsWith(`${field}.`);
}

/** Returns `a.c` and `b.c` for `{a,b}.c`. */
function expandBraces(pattern: string): string[] {
  const [braces, alternatives] = /\{([^{}]*)\}/.exec(pattern) ?? [];
  if (braces === undefined) return [pattern];
  return alternatives.split(',').flatMap((alternative) => expandBraces(pattern.replace(braces, alternative)));
}
