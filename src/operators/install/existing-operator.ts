import {
  resolveOperatorVersion,
  checkKubernetes,
  checkWatches,
  OperatorInstance,
  watchedNamespaceNames,
  flagUntestedVersion,
} from './operator-instance';
import { checkNamespaceName } from './watches';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { CatalogueEntry } from '../vendor/entry';
import { WatchedNamespaces } from '../vendor/watched';

/** The validated description of an operator that is installed elsewhere. */
export function resolveExistingOperator(
  path: string,
  entry: CatalogueEntry,
  version: string,
  namespaceName: string,
  watched: WatchedNamespaces,
): OperatorInstance {
  const resolvedVersion = resolveOperatorVersion(path, entry, version, true);
  flagUntestedVersion(path, entry, resolvedVersion);
  return {
    entry,
    version: resolvedVersion,
    namespaceName: checkNamespaceName(path, 'namespaceName', namespaceName),
    watched,
  };
}

/** An operator that is installed elsewhere. */
export class ExistingOperator implements IInstalledOperator {
  public readonly operatorName: string;
  public readonly version: string;
  public readonly namespaceName: string;
  public readonly watchedNamespaces?: string[];

  constructor(private readonly instance: OperatorInstance) {
    this.operatorName = instance.entry.name;
    this.version = instance.version;
    this.namespaceName = instance.namespaceName;
    this.watchedNamespaces = watchedNamespaceNames(instance);
  }

  public _checkWatches(path: string, namespaceName: string): void {
    checkWatches(path, namespaceName, this.instance);
  }

  public _checkKubernetes(path: string, minor?: number): void {
    checkKubernetes(path, minor, this.instance);
  }
}
