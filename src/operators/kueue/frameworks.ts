import { refuse } from '../../core/guarantees/message';
import { compareVersions } from '../../core/props/version';
import { SPARK_QUEUE_KIND } from '../queues';

/** A kind of work that Kueue can suspend. */
interface Integration {
  /** Its name in Kueue's configuration. */
  readonly name: string;
  /** The first version of Kueue that does not enable it by default. Undefined if all versions enable it. */
  readonly offByDefaultSince?: string;
  /** The feature gate of an integration in alpha, which no version enables by default. */
  readonly featureGate?: string;
  /** A note in Markdown for users who enable it. */
  readonly note?: string;
}

const DEPRECATION_NOTE =
  '[deprecated](https://github.com/kubernetes-sigs/kueue/blob/v0.19.2/site/content/en/docs/tasks/run/kubeflow/_index.md), and may be removed in 0.20';

/**
 * The kinds of work that this library renders. By default Kueue enables all that have no gate, but those of the
 * training-operator only before 0.19.
 * Source: charts/kueue/values.yaml at the tags v0.17.8, v0.18.6 and v0.19.2 of
 * https://github.com/kubernetes-sigs/kueue.
 */
export const INTEGRATIONS: Integration[] = [
  { name: 'batch/job' },
  { name: 'jobset.x-k8s.io/jobset' },
  { name: 'trainer.kubeflow.org/trainjob' },
  { name: 'kubeflow.org/tfjob', offByDefaultSince: '0.19.0', note: DEPRECATION_NOTE },
  { name: 'kubeflow.org/pytorchjob', offByDefaultSince: '0.19.0', note: DEPRECATION_NOTE },
  { name: SPARK_QUEUE_KIND, featureGate: 'SparkApplicationIntegration' },
];

/** Returns the kinds that a version of Kueue enables by default. */
export function defaultFrameworks(version: string): string[] {
  return INTEGRATIONS.filter(
    ({ featureGate, offByDefaultSince }) =>
      featureGate === undefined && (offByDefaultSince === undefined || compareVersions(version, offByDefaultSince) < 0),
  ).map(({ name }) => name);
}

/** Returns the feature gates that these kinds need, as the chart expects them. */
export function requiredFeatureGates(frameworks: string[]): { name: string; enabled: boolean }[] {
  return INTEGRATIONS.flatMap(({ name, featureGate }) =>
    featureGate !== undefined && frameworks.includes(name) ? [{ name: featureGate, enabled: true }] : [],
  );
}

/** Checks the kinds to enable. @throws for an unknown kind */
export function resolveFrameworks(path: string, frameworks: string[] | undefined, defaults: string[]): string[] {
  const known = INTEGRATIONS.map(({ name }) => name);
  const unknownName = frameworks?.find((name) => !known.includes(name));
  if (unknownName !== undefined) {
    refuse({
      path,
      what: 'frameworks',
      got: `'${unknownName}'`,
      expected: `some of ${known.join(', ')}`,
      change: 'remove it, because this library does not render work of that kind',
    });
  }
  if (frameworks?.length === 0) {
    refuse({
      path,
      what: 'frameworks',
      got: 'none',
      expected: `at least one of ${known.join(', ')}`,
      change: "write frameworks: ['batch/job']",
    });
  }
  return known.filter((name) => (frameworks ?? defaults).includes(name));
}
