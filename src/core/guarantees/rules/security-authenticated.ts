import { each, wholePlan, RuleDefinition } from './rule-definition';
import { Credentials, WorkloadPlan } from '../../plan';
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
  checks: [
    each(
      clientFacingEndpoints,
      {
        isMet: ({ credentials }) => credentials !== Credentials.NONE,
        problem: ({ name }) => `the endpoint '${name}' accepts clients without credentials`,
      },
      {
        isMet: ({ passwordOnly }) => !passwordOnly,
        problem: ({ name }) =>
          `clients of the endpoint '${name}' that send no user name have all permissions of the administrator`,
        inProps: () => [fix`remove acceptsPasswordOnly`],
      },
    ),
    wholePlan({
      appliesTo: ({ existing }) => existing !== undefined && !existing.hasOtherLogins,
      isMet: (plan) => !findAnonymousUser(plan),
      problem: (plan) => `the user '${findAnonymousUser(plan)!.name}' connects to the server without credentials`,
      inProps: () => [fix`write login: { secret: Secret.fromSecretName(chart, 'login', 'login') }`],
    }),
  ],
};

function findAnonymousUser({ principals = [] }: WorkloadPlan) {
  return principals.find(({ credentials }) => credentials === Credentials.NONE);
}
