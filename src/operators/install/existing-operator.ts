import { checkedVersion, checkKubernetes, checkWatches, InCharge, namesOf, unproven } from './in-charge';
import { checkedNamespace } from './watches';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { CatalogueEntry } from '../vendor/entry';
import { Watched } from '../vendor/watched';

/** The validated description of an operator that is installed elsewhere. */
export function existing(
  path: string,
  entry: CatalogueEntry,
  version: string,
  namespaceName: string,
  watched: Watched,
): InCharge {
  const known = checkedVersion(path, entry, version, true);
  unproven(path, entry, known);
  return { entry, version: known, namespaceName: checkedNamespace(path, 'namespaceName', namespaceName), watched };
}

/** An operator that is installed elsewhere. */
export class ExistingOperator implements IInstalledOperator {
  public readonly operatorName: string;
  public readonly version: string;
  public readonly namespaceName: string;
  public readonly watchedNamespaces?: string[];

  constructor(private readonly inCharge: InCharge) {
    this.operatorName = inCharge.entry.name;
    this.version = inCharge.version;
    this.namespaceName = inCharge.namespaceName;
    this.watchedNamespaces = namesOf(inCharge);
  }

  public checkWatches(path: string, namespaceName: string): void {
    checkWatches(path, namespaceName, this.inCharge);
  }

  public checkKubernetes(path: string, minor: number): void {
    checkKubernetes(path, minor, this.inCharge);
  }
}
