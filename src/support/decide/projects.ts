/*
 * The maturity of the operators. Releases are the dates of their tags. Shares count the commits of the default branch
 * without merges and bots, in the twelve months up to COMMITS_UNTIL:
 * `git log --no-merges --since=2025-08-22 --until=2026-08-22 --format=%aN`.
 */

/**
 * The floor of maturity is judged as of this day. The repositories were read up to COMMITS_UNTIL, and may have later
 * releases.
 */
export const CHECKED_ON = '2026-12-25';
export const COMMITS_UNTIL = '2026-08-22';

/** An open report that the operator lost data. */
interface LossReport {
  readonly text: string;
  readonly source: string;
  /** Whether the maintainers have confirmed it. */
  readonly confirmed: boolean;
}

/** The project behind an operator. */
export interface Project {
  /** The name in the catalogue of operators. */
  readonly id: string;
  readonly title: string;
  /** The minor version that the facts describe. */
  readonly version: string;
  /** The API version of its main resource. */
  readonly apiVersion: string;
  /** Whether an alpha API follows Kubernetes' deprecation policy, so that no field disappears within a version. */
  readonly deprecationPolicy?: boolean;
  /** The share of the two most active authors in the commits. Unknown for closed source. */
  readonly topTwoPercent?: number;
  /** The date of the latest known release. */
  readonly latestReleaseDate: string;
  /** The month in which the project expects to end the support of this version. */
  readonly supportEnds?: string;
  /** The operator that installs it, if the catalogue doesn't list it. */
  readonly partOf?: string;
  /** Its terms, if it is not open source. */
  readonly licence?: string;
  /** Whether no test of this library ran it. */
  readonly isUntested?: boolean;
  readonly lossReports?: readonly LossReport[];
  readonly source: string;
}

export const KUEUE_PROJECT: Project = {
  id: 'kueue',
  title: 'Kueue',
  version: '0.19',
  apiVersion: 'v1beta2',
  topTwoPercent: 23,
  latestReleaseDate: '2026-08-20',
  source: 'https://github.com/kubernetes-sigs/kueue/blob/v0.19.2/README.md',
};

export const VOLCANO_PROJECT: Project = {
  id: 'volcano',
  title: 'Volcano',
  version: '1.15',
  apiVersion: 'v1alpha1',
  topTwoPercent: 18,
  latestReleaseDate: '2026-07-30',
  isUntested: true,
  source: 'https://github.com/volcano-sh/volcano/tree/v1.15.1',
};

/** As a scheduler for other controllers, Volcano only needs PodGroups, and not its own kind of job. */
export const VOLCANO_SCHEDULER_PROJECT: Project = { ...VOLCANO_PROJECT, apiVersion: 'v1beta1' };
