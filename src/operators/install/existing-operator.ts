import {
  checkUsable,
  flagUntestedVersion,
  OperatorInstance,
  resolveOperatorVersion,
  watchedNamespaceNames,
} from './operator-instance';
import { ExistingOperatorOptions } from './operator-props';
import { checkNamespaceName, NamespaceChoice, resolveWatchedNamespaces } from './watches';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { Renderer } from '../../render/renderer';
import { CatalogueEntry } from '../vendor/entry';

/** Where an operator usually runs. */
interface UsualInstallation {
  readonly namespaceName: string;
  /** Whether it watches all namespaces without `watches`. Otherwise it watches its own. */
  readonly watchesAll?: boolean;
}

/** The validated description of an operator that is installed elsewhere. */
export function resolveExistingOperator(
  entry: CatalogueEntry,
  usual: UsualInstallation,
  options: ExistingOperatorOptions & NamespaceChoice,
): OperatorInstance {
  const path = `${entry.constructName}.existing`;
  const { namespaceName = usual.namespaceName, watches, watchesAll = usual.watchesAll && !watches } = options;
  const watched = resolveWatchedNamespaces({ path, namespaceName }, { watches, watchesAll });
  const version = resolveOperatorVersion(path, entry, options.version, true);
  flagUntestedVersion(path, entry, version);
  return { entry, version, namespaceName: checkNamespaceName(path, 'namespaceName', namespaceName), watched };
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

  public _checkUsable(path: string, namespaceName: string, kubernetesMinor?: number): void {
    checkUsable(this.instance, path, namespaceName, kubernetesMinor);
  }
}

/** An operator that is installed elsewhere, and runs workloads. */
export class ExistingController extends ExistingOperator {
  constructor(
    instance: OperatorInstance,
    private readonly createRenderer: (operator: IInstalledOperator, path: string) => Renderer,
  ) {
    super(instance);
  }

  public _renderer(path: string): Renderer {
    return this.createRenderer(this, path);
  }
}
