import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { InstallRequest, InstallSettings, Installation } from './installation';
import { checkKubernetes, checkWatches, OperatorInstance, watchedNamespaceNames } from './operator-instance';
import { InstalledOperatorProps } from './operator-props';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { CatalogueEntry } from '../vendor/entry';

/**
 * An operator that is installed by a construct.
 */
export abstract class InstalledOperator extends Construct implements IInstalledOperator {
  private installation?: Installation;

  /** The operator's short name. */
  public get operatorName(): string {
    return this._instance.entry.name;
  }

  /** Its version, with three numbers. */
  public get version(): string {
    return this._instance.version;
  }

  /** The namespace in which it runs. */
  public get namespaceName(): string {
    return this._instance.namespaceName;
  }

  /**
   * The namespaces that it watches.
   * @default - all
   */
  public get watchedNamespaces(): string[] | undefined {
    return watchedNamespaceNames(this._instance);
  }

  /** Its CustomResourceDefinitions. Empty if a GitOps tool installs them. */
  public get definitions(): ApiObject[] {
    return [...this.installation!.definitions];
  }

  /** @internal */
  public _checkWatches(path: string, namespaceName: string): void {
    checkWatches(path, namespaceName, this._instance);
  }

  /** @internal */
  public _checkKubernetes(path: string, minor?: number): void {
    checkKubernetes(path, minor, this._instance);
  }

  /**
   * Returns an object, for patches. A patched object is marked.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return this.installation!.object(this.node.path, kind, name);
  }

  /** @internal */
  public get _instance(): OperatorInstance {
    return this.installation!.instance;
  }

  /** @internal */
  protected get _installation(): Installation {
    return this.installation!;
  }

  /** @internal */
  protected _install(
    entry: CatalogueEntry,
    props: InstalledOperatorProps,
    deriveSettings: (request: InstallRequest) => InstallSettings,
    certManager?: IInstalledOperator,
  ): void {
    this.installation = new Installation(this, entry, props, deriveSettings, certManager);
  }
}
