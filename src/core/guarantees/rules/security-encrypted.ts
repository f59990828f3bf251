import { each, wholePlan, RuleDefinition } from './rule-definition';
import { WorkloadPlan } from '../../plan';
import { fix } from '../fix';
import { clientFacingEndpoints } from '../groups';

export const SECURITY_ENCRYPTED: RuleDefinition = {
  id: 'security/encrypted',
  proves: 'Clients connect over TLS at every endpoint, and pods to every object store, regardless of the guarantees.',
  source:
    'NSA and CISA, Kubernetes Hardening Guide, Network separation and hardening: ' +
    'https://media.defense.gov/2022/Aug/29/2003066362/-1/-1/0/CTR_KUBERNETES_HARDENING_GUIDANCE_1.2_20220829.PDF',
  checks: [
    each(clientFacingEndpoints, {
      isMet: ({ encrypted }) => encrypted,
      problem: ({ name }) => `connections to the endpoint '${name}' are not encrypted`,
    }),
    wholePlan({
      isMet: ({ existing }) => existing?.encrypted !== false,
      problem: () => 'connections to the server are not encrypted',
      inProps: () => [fix`enable TLS on the server, and write ca instead of plaintext`],
    }),
    each(
      ({ tasks }) =>
        tasks.flatMap(({ name, destinations = [] }) => destinations.map((server) => ({ name, ...server }))),
      {
        isMet: ({ plaintext }) => !plaintext,
        problem: ({ name, host }) => `connections of the task '${name}' to ${host} are not encrypted`,
        inProps: () => [fix`enable TLS on that server, and write ca instead of plaintext`],
      },
    ),
    each(storeEndpoints, {
      isMet: (endpoint) => !endpoint.startsWith('http://'),
      problem: (endpoint) =>
        `the store ${endpoint} has no TLS, so anyone on the network path can read or change its data`,
      inProps: () => [fix`write the endpoint with https://, and caSecretName if its CA is private`],
    }),
  ],
};

function storeEndpoints({ backup, restore, pair, components, tasks }: WorkloadPlan): string[] {
  const ofPods = [...components, ...tasks].flatMap(({ stores = [] }) => stores);
  const stores = [backup?.store, restore?.store, pair?.otherStore, ...ofPods];
  return [...new Set(stores.flatMap((store) => store?.endpoint ?? []))];
}
