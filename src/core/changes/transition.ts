/** The versions that a system's members run, from their manifests. */
export interface Software {
  /** The version of the binaries. */
  readonly version: string;
  /** The version of the stored data and the protocol, if it is raised separately from the binaries. */
  readonly stateVersion?: string;
}

/** The reason why an upgrade step is not supported. */
export interface UpgradeProblem {
  readonly got: string;
  readonly expected: string;
  /** The smallest change that fixes it. */
  readonly change: string;
}

/** Checks an upgrade step between two versions of a system. */
export type Transition = (from: Software, to: Software) => UpgradeProblem[];
