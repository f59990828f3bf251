import { refuse, warn } from '../../core/guarantees/message';
import { describeVersionGap } from '../../core/platform/kubernetes-version';
import { formatValue } from '../../core/props/values';
import { compareVersions, minorOf, withoutVPrefix } from '../../core/props/version';
import { UNPROVEN_ANNOTATION } from '../../render/builtin/annotations/accepted-risks';
import {
  CatalogueEntry,
  isVersion,
  oldestVersion,
  findReleaseSource,
  findVersionProblem,
  testedVersionsOf,
} from '../vendor/entry';
import { WatchedNamespaces } from '../vendor/watched';

/** An operator in the cluster, whether this app installs it or not. */
export interface OperatorInstance {
  readonly entry: CatalogueEntry;
  readonly version: string;
  readonly namespaceName: string;
  readonly watched: WatchedNamespaces;
  /** The namespaces that it ignores although it watches all. */
  readonly excluded?: string[];
}

/**
 * Returns the version without a prefix. `installed`: whether the operator runs already, so that the fix can't be
 * another version number. @throws if the version is not supported
 */
export function resolveOperatorVersion(path: string, entry: CatalogueEntry, input: string, installed = false): string {
  const version = withoutVPrefix(input);
  const problem = findVersionProblem(entry, String(version));
  if (!problem) return version;
  const change = installed
    ? suggestFixForInstalled(entry, String(version))
    : problem.change.replace('write ', 'write version: ');
  return refuse({ path, what: 'version', got: formatValue(input), expected: problem.expected, change });
}

function suggestFixForInstalled(entry: CatalogueEntry, version: string): string {
  return isVersion(version)
    ? `upgrade the operator first, for example to ${entry.checkedVersions.at(-1)}`
    : `write the three numbers of the installed version, which must be ${oldestVersion(entry)} or later`;
}

/** Implements `IInstalledOperator._checkUsable()`. */
export function checkUsable(instance: OperatorInstance, path: string, namespaceName: string, minor?: number): void {
  checkWatches(path, namespaceName, instance);
  checkKubernetes(path, minor, instance);
}

function checkWatches(
  path: string,
  namespaceName: string,
  { entry, namespaceName: operatorNamespace, watched, excluded }: OperatorInstance,
): void {
  if (watched === 'all' && excluded?.includes(namespaceName)) {
    refuse({
      path,
      what: 'namespace',
      problem: `${entry.constructName} in ${operatorNamespace} handles no work in ${excluded.join(', ')}, so this would start without its queue`,
      change: `declare it in another namespace, or give ${entry.constructName} a list in watches that has '${namespaceName}'`,
    });
  }
  if (watched === 'all' || watched.includes(namespaceName)) return;
  refuse({
    path,
    what: 'operator',
    got: `${entry.constructName} in ${operatorNamespace}, which watches ${watched.join(', ')}`,
    expected: `an operator that watches ${namespaceName}, because it ignores objects in other namespaces`,
    change: `write watches: [${[...watched, namespaceName]
      .sort()
      .map((name) => `'${name}'`)
      .join(', ')}]`,
  });
}

/** @throws if this version of the operator needs a newer Kubernetes than `1.<minor>`, unless that is unknown */
export function checkKubernetes(
  path: string,
  minor: number | undefined,
  { entry, version }: Pick<OperatorInstance, 'entry' | 'version'>,
): void {
  const minMinor = findReleaseSource(entry, version)!.minKubernetesMinor;
  if (minor === undefined || minor >= minMinor) return;
  refuse({
    path,
    what: 'kubernetesVersion',
    expected: `1.${minMinor} or later, which ${entry.constructName} ${version} requires`,
    got: `1.${minor}`,
    change: describeVersionGap(minor).change,
  });
}

/** Returns the watched namespaces, or undefined for all. */
export function watchedNamespaceNames({ watched }: OperatorInstance): string[] | undefined {
  return watched === 'all' ? undefined : [...watched];
}

/**
 * Warns of an operator that has never run, and of a version that the library was not checked against. Returns the
 * annotation for such a version.
 */
export function flagUntestedVersion(path: string, entry: CatalogueEntry, version: string): Record<string, string> {
  const { name, checkedVersions } = entry;
  const isChecked = checkedVersions.some(
    (checked) => minorOf(checked) === minorOf(version) && compareVersions(checked, version) <= 0,
  );
  const hasRun = testedVersionsOf(entry).length > 0;
  const text = `${name} ${version}`;
  if (!isChecked || !hasRun) {
    const problem = hasRun
      ? `${text} is not covered by this library's tests`
      : `no version of ${name} has run with this library's manifests`;
    warn('version/untested', {
      path,
      what: 'version',
      problem: `${problem}. The manifests follow ${checkedVersions.join(', ')}`,
      change: 'test it before you use it in production',
    });
  }
  return isChecked ? {} : { [UNPROVEN_ANNOTATION]: text };
}
