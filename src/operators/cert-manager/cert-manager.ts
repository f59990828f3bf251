import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { CertManagerProps } from './props';
import { CERT_MANAGER } from './release';
import { certManagerValues } from './values';
import { IInstalledOperator } from '../../render/operator/installed-operator';
import { resolveExistingOperator, ExistingOperator } from '../install/existing-operator';
import { Installation } from '../install/installation';
import { checkKubernetes, checkWatches } from '../install/operator-instance';
import { ExistingOperatorOptions } from '../install/operator-props';
import { resourceQuantities } from '../install/resources';

/**
 * cert-manager, which issues and renews certificates in Secrets: https://cert-manager.io. Version 1.20.0 or later. A
 * Kubernetes cluster can have only one, because it watches all namespaces. Its leader election uses its own namespace
 * and not `kube-system`, which is the default of the release.
 *
 * The API server calls its webhook on port 10250, so private control planes need a firewall rule. A Certificate that is
 * applied before the webhook has its own certificate is rejected; the manifests must then be applied again.
 */
export class CertManager extends Construct implements IInstalledOperator {
  /**
   * Refers to an existing cert-manager, by default in the namespace `cert-manager`. Nothing is rendered and no files
   * are read.
   *
   * @throws if the version is not supported
   */
  public static existing(options: ExistingOperatorOptions): IInstalledOperator {
    return new ExistingOperator(
      resolveExistingOperator(
        'CertManager.existing',
        CERT_MANAGER,
        options.version,
        options.namespaceName ?? 'cert-manager',
        'all',
      ),
    );
  }

  public readonly operatorName = CERT_MANAGER.name;
  /** Its version, such as `1.21.1`. */
  public readonly version: string;
  /** The namespace in which it runs. */
  public readonly namespaceName: string;
  /** Its CustomResourceDefinitions. Empty if Helm installs them. */
  public readonly definitions: ApiObject[];
  private readonly installation: Installation;

  /**
   * @throws if the release is missing in the repository or was changed, or if the app has another cert-manager
   */
  constructor(scope: Construct, id: string, props: CertManagerProps) {
    super(scope, id);
    const { path } = this.node;
    const resources = {
      controller: resourceQuantities(path, props.resources),
      webhook: resourceQuantities(path, props.webhookResources),
      cainjector: resourceQuantities(path, props.cainjectorResources),
    };
    this.installation = new Installation(this, CERT_MANAGER, props, (request) => ({
      watched: 'all',
      environment: {},
      controllers: {
        'cert-manager': { replicas: request.replicas, resources: resources.controller },
        'cert-manager-webhook': { replicas: request.replicas, resources: resources.webhook },
        'cert-manager-cainjector': { replicas: request.replicas, resources: resources.cainjector },
      },
      chartValues: (inherited) => certManagerValues(request, { ...props, ...inherited }, id, resources),
    }));
    const { instance, definitions } = this.installation;
    this.version = instance.version;
    this.namespaceName = instance.namespaceName;
    this.definitions = definitions;
  }

  /** @internal */
  public _checkWatches(path: string, namespaceName: string): void {
    checkWatches(path, namespaceName, this.installation.instance);
  }

  /** @internal */
  public _checkKubernetes(path: string, minor?: number): void {
    checkKubernetes(path, minor, this.installation.instance);
  }

  /**
   * Returns an object, for patches. A patched object is marked.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return this.installation.object(this.node.path, kind, name);
  }
}
