import { AcceptedRisk } from '../plan';

/** The label of the ConfigMaps that `cdk8s-data decide` reads, and the key of their data. */
export const DECISION_LABEL = 'cdk8s-data/decision';
export const DECLARATION_KEY = 'declaration.json';

/** The version of the format. It changes only if an older command would misread it. */
export const DECLARATION_FORMAT = 1;

/** The names of records. They are file names on every operating system. */
export const RECORD_NAME = /^[a-z0-9][-a-z0-9.]{0,99}$/i;

/** The value of `needs` for a cluster with a copy in another Kubernetes cluster. */
export const SECOND_SITE = 'second-site';

/** The core construct of a workload. */
export type WorkloadKind = 'cluster' | 'stream' | 'training' | 'batch';

/** The facts that a program passes to `cdk8s-data decide`. */
export interface Declaration {
  readonly format: number;
  /** The name of the record. */
  readonly name: string;
  readonly kind: WorkloadKind;
  readonly system: string;
  /** The answers as `--set` takes them. */
  readonly answers: Record<string, string>;
  readonly operator?: { readonly name: string; readonly version: string };
  /** The short name of the queue controller. */
  readonly queue?: string;
  /** The duration of a restore, if the workload has backups. */
  readonly restoreSeconds?: number;
  /** True if a drill restores the backups regularly. */
  readonly drills?: boolean;
  readonly acceptedRisks: AcceptedRisk[];
  /** The parts of the declaration that only one provider supports. */
  readonly ties: string[];
}
