import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { getInstalledObject, Installation, InstallProps, InstallRequest, InstallSettings } from './installation';
import { registerInstalledOperator } from './operator-conflicts';
import { checkUsable, OperatorInstance, watchedNamespaceNames } from './operator-instance';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { CatalogueEntry } from '../vendor/entry';

/**
 * An operator that is installed by a construct.
 */
export abstract class InstalledOperator extends Construct implements IInstalledOperator {
  /** Its own installation, and those of its add-ons. @internal */
  protected readonly _installations: Installation[] = [];

  /** The operator's short name. */
  public get operatorName(): string {
    return this.instance.entry.name;
  }

  /** Its version, with three numbers. */
  public get version(): string {
    return this.instance.version;
  }

  /** The namespace in which it runs. */
  public get namespaceName(): string {
    return this.instance.namespaceName;
  }

  /**
   * The namespaces that it watches.
   * @default - all
   */
  public get watchedNamespaces(): string[] | undefined {
    return watchedNamespaceNames(this.instance);
  }

  /** The CustomResourceDefinitions of the operator and its add-ons. Empty if a GitOps tool installs them. */
  public get definitions(): ApiObject[] {
    return this._installations.flatMap(({ definitions }) => definitions);
  }

  /** @internal */
  public _checkUsable(path: string, namespaceName: string, kubernetesMinor?: number): void {
    checkUsable(this.instance, path, namespaceName, kubernetesMinor);
  }

  /**
   * Returns an object of the operator or an add-on, for patches. A patched object is marked.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return getInstalledObject(this.node.path, this._installations, kind, name);
  }

  private get instance(): OperatorInstance {
    return this._installations[0].instance;
  }

  /** @internal */
  protected _install(
    entry: CatalogueEntry,
    props: InstallProps,
    deriveSettings: (request: InstallRequest) => InstallSettings,
  ): void {
    this._installations.push(new Installation(this, entry, props, deriveSettings));
    registerInstalledOperator(this, this);
  }
}
