import { RuleDefinition } from './rule-definition';
import { Credentials } from '../../plan';
import { clientEndpoints } from '../groups';

export const SECURITY_AUTHENTICATED: RuleDefinition = {
  id: 'security/authenticated',
  proves: 'Clients authenticate at every endpoint, regardless of the guarantees. A network policy does not authenticate clients.',
  source: 'Kafka, Security Overview: https://kafka.apache.org/42/security/security-overview/; '
    + 'Kubernetes, Network Policies, "What you can\'t do with network policies": '
    + 'https://kubernetes.io/docs/concepts/services-networking/network-policies/ (they work on addresses and ports)',
  check: (plan) => clientEndpoints(plan).filter((endpoint) => endpoint.credentials === Credentials.NONE).map((endpoint) => ({
    problem: `the endpoint '${endpoint.name}' accepts clients without credentials`,
    change: 'require a certificate or a password',
  })),
};
