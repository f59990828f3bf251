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

const GITHUB = 'https://github.com';

export const STRIMZI_PROJECT: Project = {
  id: 'strimzi',
  title: 'Strimzi',
  version: '1.2',
  apiVersion: 'v1',
  topTwoPercent: 48,
  latestReleaseDate: '2026-08-18',
  source: `${GITHUB}/strimzi/strimzi-kafka-operator/tree/1.2.0`,
};

export const CONFLUENT_PROJECT: Project = {
  id: 'confluent',
  title: 'Confluent',
  version: '3.4',
  apiVersion: 'v1beta1',
  latestReleaseDate: '2026-10-28',
  isUntested: true,
  licence: 'a commercial licence after 30 days',
  source: 'https://docs.confluent.io/operator/3.4/release-notes.html',
};

export const CLOUD_NATIVE_PG_PROJECT: Project = {
  id: 'cloudnative-pg',
  title: 'CloudNativePG',
  version: '1.30',
  apiVersion: 'v1',
  topTwoPercent: 43,
  latestReleaseDate: '2026-11-17',
  supportEnds: '2027-03',
  // 11114 is about restarts, and 11293 about node drains. Both have the label triage and an open pull request.
  lossReports: [
    {
      text: 'the switchover in a restart or a node drain can lose the last commits',
      source: `${GITHUB}/cloudnative-pg/cloudnative-pg/issues/11293`,
      confirmed: false,
    },
  ],
  source: `${GITHUB}/cloudnative-pg/cloudnative-pg/blob/v1.30.2/docs/src/supported_releases.md`,
};

export const K8SSANDRA_PROJECT: Project = {
  id: 'k8ssandra-operator',
  title: 'k8ssandra-operator',
  version: '1.32',
  apiVersion: 'v1alpha1',
  topTwoPercent: 71,
  latestReleaseDate: '2026-07-08',
  source: `${GITHUB}/k8ssandra/k8ssandra-operator/tree/v1.32.5`,
};

export const CASS_OPERATOR_PROJECT: Project = {
  id: 'cass-operator',
  partOf: K8SSANDRA_PROJECT.id,
  title: 'cass-operator',
  version: '1.30',
  apiVersion: 'v1beta1',
  topTwoPercent: 99,
  latestReleaseDate: '2026-08-21',
  source: `${GITHUB}/k8ssandra/cass-operator/tree/v1.30.3`,
};

export const FLINK_OPERATOR_PROJECT: Project = {
  id: 'flink-operator',
  title: 'Flink operator',
  version: '1.15',
  apiVersion: 'v1beta1',
  topTwoPercent: 41,
  latestReleaseDate: '2026-05-26',
  source: `${GITHUB}/apache/flink-kubernetes-operator/tree/release-1.15.0`,
};

export const SPARK_OPERATOR_PROJECT: Project = {
  id: 'spark-operator',
  title: 'spark-operator',
  version: '2.5',
  apiVersion: 'v1beta2',
  topTwoPercent: 30,
  latestReleaseDate: '2026-07-31',
  source: `${GITHUB}/kubeflow/spark-operator/blob/v2.5.2/README.md`,
};

/** `topTwoPercent` is that of the branch release-1.9, which had six commits. */
export const TRAINING_OPERATOR_PROJECT: Project = {
  id: 'training-operator',
  title: 'training-operator',
  version: '1.9',
  apiVersion: 'v1',
  topTwoPercent: 50,
  latestReleaseDate: '2026-08-18',
  source: `${GITHUB}/kubeflow/trainer/tree/v1.9.4`,
};

export const TRAINER_PROJECT: Project = {
  id: 'trainer',
  title: 'Kubeflow Trainer',
  version: '2.3',
  apiVersion: 'v1alpha1',
  topTwoPercent: 35,
  latestReleaseDate: '2026-08-06',
  source: `${GITHUB}/kubeflow/trainer/blob/v2.3.0/README.md`,
};

export const JOBSET_PROJECT: Project = {
  id: 'jobset',
  title: 'JobSet',
  version: '0.12',
  apiVersion: 'v1alpha2',
  deprecationPolicy: true,
  topTwoPercent: 59,
  latestReleaseDate: '2026-05-08',
  source: `${GITHUB}/kubernetes-sigs/jobset/blob/v0.12.0/README.md`,
};

export const KUEUE_PROJECT: Project = {
  id: 'kueue',
  title: 'Kueue',
  version: '0.19',
  apiVersion: 'v1beta2',
  topTwoPercent: 23,
  latestReleaseDate: '2026-08-20',
  source: `${GITHUB}/kubernetes-sigs/kueue/blob/v0.19.2/README.md`,
};

export const VOLCANO_PROJECT: Project = {
  id: 'volcano',
  title: 'Volcano',
  version: '1.15',
  apiVersion: 'v1alpha1',
  topTwoPercent: 18,
  latestReleaseDate: '2026-07-30',
  isUntested: true,
  source: `${GITHUB}/volcano-sh/volcano/tree/v1.15.1`,
};

/** As a scheduler for other controllers, Volcano only needs PodGroups, and not its own kind of job. */
export const VOLCANO_SCHEDULER_PROJECT: Project = { ...VOLCANO_PROJECT, apiVersion: 'v1beta1' };
