// Public sources of manifests, and the commands that print their manifests.

/** A version of a Helm chart. */
export interface Chart {
  readonly name: string;
  readonly version: string;
  /** The address of a chart repository, or of a folder in an OCI registry. */
  readonly repository: string;
}

/** Files in a GitHub repository. */
export interface Example {
  /** `owner/name` */
  readonly project: string;
  /** A tag, or a commit if the project has no tags for its releases. */
  readonly ref: string;
  readonly paths: string[];
}

/**
 * Without a cluster, Helm assumes a Kubernetes version and lists no kinds, and some charts then omit their disruption
 * budgets.
 */
export const HELM_FLAGS = '--namespace data --kube-version 1.34.0 --api-versions policy/v1/PodDisruptionBudget';

export function isChart(source: Chart | Example): source is Chart {
  return 'repository' in source;
}

/**
 * The shell command that prints the manifests of a chart. Values are written as `path=value`; a value in JSON notation
 * may be a list or a map.
 */
export function helmCommand({ name, version, repository }: Chart, values: string[]): string {
  const chart = repository.startsWith('oci://') ? `${repository}/${name}` : `${name} --repo ${repository}`;
  return [`helm template ${name} ${chart} --version ${version} $FLAGS`, ...values.map(helmFlag)].join(' ');
}

/** The shell command that prints the files of an example. */
export function curlCommand({ project, ref, paths }: Example): string {
  const addresses = paths.map((path) => `https://raw.githubusercontent.com/${project}/${ref}/${path}`);
  return ['curl -fsSL', ...(paths.length > 1 ? ["-w '\\n---\\n'"] : []), ...addresses].join(' ');
}

export function helmFlag(value: string): string {
  if (/^[^=]*=[[{]/.test(value)) return `--set-json '${value}'`;
  return /^[\w.=/-]+$/.test(value) ? `--set ${value}` : `--set '${value}'`;
}
