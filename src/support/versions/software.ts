import { UpgradeValidator } from '../../core/changes/transition';

/** Whether a server starts on the data of a later patch version. It is `unknown` if the project promises neither. */
export type DowngradeOutcome = 'starts' | 'refuses' | 'unknown';

/** The program in an image: a system, or a fork of it with its own versions. */
export interface Software {
  /** Judges a step between two of its versions. */
  readonly upgrade?: UpgradeValidator;
  /** Judges the step from other software, by the name of that software. */
  readonly conversions?: Readonly<Record<string, UpgradeValidator>>;
  readonly patchDowngrade: {
    /** The outcome, or a function of the two versions, which have the form `major.minor.patch`. */
    readonly outcome: DowngradeOutcome | ((from: string, to: string) => DowngradeOutcome);
    readonly source: string;
  };
  /** Whether this library's objects record its version in annotations, for which `check` reports a step. */
  readonly hasVersionAnnotations?: boolean;
  /** For `cost`: whether at least one consumer group reads each write once. */
  readonly isEventLog?: boolean;
  /** Whether a managed service fails over with one standby. On Kubernetes a safe failover takes a third instance. */
  readonly hasManagedStandby?: boolean;
}
