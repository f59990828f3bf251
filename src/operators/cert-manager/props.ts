import { ContainerResources } from 'cdk8s-plus-27';
import { InstalledOperatorProps } from '../install/operator-props';

/**
 * Properties of a `CertManager`.
 */
export interface CertManagerProps extends InstalledOperatorProps {
  /**
   * CPU and memory of the webhook, which the API server calls.
   * @default - the resources of the release
   */
  readonly webhookResources?: ContainerResources;
  /**
   * CPU and memory of the CA injector, which writes CA certificates into webhooks and CRDs.
   * @default - the resources of the release
   */
  readonly cainjectorResources?: ContainerResources;
}
