import { RuleViolation, RuleDefinition } from './rule-definition';
import { Credentials, EndpointPlan, WorkloadPlan } from '../../plan';
import { fix } from '../fix';
import { clientFacingEndpoints } from '../groups';

export const SECURITY_AUTHENTICATED: RuleDefinition = {
  id: 'security/authenticated',
  proves:
    'Clients authenticate as their own users at every endpoint, regardless of the guarantees. A network policy does not authenticate clients.',
  source:
    'Kafka, Security Overview: https://kafka.apache.org/42/security/security-overview/; ' +
    'Kubernetes, Network Policies, "What you can\'t do with network policies": ' +
    'https://kubernetes.io/docs/concepts/services-networking/network-policies/ (they work on addresses and ports)',
  check: (plan) => [...clientFacingEndpoints(plan).flatMap(validateEndpoint), ...validateExistingServer(plan)],
};

function validateEndpoint({ name, credentials, passwordOnly }: EndpointPlan): RuleViolation[] {
  if (credentials === Credentials.NONE) {
    return [
      {
        problem: `the endpoint '${name}' accepts clients without credentials`,
      },
    ];
  }
  const problem = `clients of the endpoint '${name}' that send no user name have all permissions of the administrator`;
  return passwordOnly ? [{ problem, inProps: [fix`remove acceptsPasswordOnly`] }] : [];
}

function validateExistingServer({ existing, principals = [] }: WorkloadPlan): RuleViolation[] {
  if (existing === undefined || existing.hasOtherLogins) return [];
  const anonymous = principals.find(({ credentials }) => credentials === Credentials.NONE);
  if (anonymous === undefined) return [];
  const inProps = [fix`write login: { secret: Secret.fromSecretName(chart, 'login', 'login') }`];
  return [{ problem: `the user '${anonymous.name}' connects to the server without credentials`, inProps }];
}
