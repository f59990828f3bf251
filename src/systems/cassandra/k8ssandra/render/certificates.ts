import { WorkloadPlan } from '../../../../core/plan';
import { MANAGEMENT, NODE } from '../../identity';

/** Returns the Secret with the certificate that members show to clients and to each other. */
export function serverSecret({ certificates }: WorkloadPlan): string {
  return certificates.find(({ name }) => name === NODE)!.secretName;
}

/** Returns the Secret with the certificate of the management API and of Medusa, which their clients use too. */
export function managementSecret({ certificates }: WorkloadPlan): string {
  return certificates.find(({ name }) => name === MANAGEMENT)!.secretName;
}
