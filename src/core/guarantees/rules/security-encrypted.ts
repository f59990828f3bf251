import { RuleViolation, RuleDefinition } from './rule-definition';
import { WorkloadPlan } from '../../plan';
import { fix } from '../fix';
import { clientFacingEndpoints } from '../groups';

export const SECURITY_ENCRYPTED: RuleDefinition = {
  id: 'security/encrypted',
  proves: 'Clients connect over TLS at every endpoint, and pods to every object store, regardless of the guarantees.',
  source:
    'NSA and CISA, Kubernetes Hardening Guide, Network separation and hardening: ' +
    'https://media.defense.gov/2022/Aug/29/2003066362/-1/-1/0/CTR_KUBERNETES_HARDENING_GUIDANCE_1.2_20220829.PDF',
  check: (plan) => [
    ...validateEndpoints(plan),
    ...validateExistingServer(plan),
    ...validateTasks(plan),
    ...validateStores(plan),
  ],
};

function validateEndpoints(plan: WorkloadPlan): RuleViolation[] {
  return clientFacingEndpoints(plan)
    .filter((endpoint) => !endpoint.encrypted)
    .map((endpoint) => ({
      problem: `connections to the endpoint '${endpoint.name}' are not encrypted`,
    }));
}

function validateTasks({ tasks }: WorkloadPlan): RuleViolation[] {
  return tasks.flatMap(({ name, destinations = [] }) =>
    destinations
      .filter(({ plaintext }) => plaintext)
      .map(({ host }) => ({
        problem: `connections of the task '${name}' to ${host} are not encrypted`,
        inProps: [fix`enable TLS on that server, and write ca instead of plaintext`],
      })),
  );
}

function validateExistingServer({ existing }: WorkloadPlan): RuleViolation[] {
  if (existing?.encrypted !== false) return [];
  const inProps = [fix`enable TLS on the server, and write ca instead of plaintext`];
  return [{ problem: 'connections to the server are not encrypted', inProps }];
}

function validateStores({ backup, restore, pair, components, tasks }: WorkloadPlan): RuleViolation[] {
  const stores = [
    backup?.store,
    restore?.store,
    pair?.otherStore,
    ...[...components, ...tasks].flatMap((pods) => pods.stores ?? []),
  ];
  const endpoints = new Set(stores.flatMap((store) => store?.endpoint ?? []));
  return [...endpoints]
    .filter((endpoint) => endpoint.startsWith('http://'))
    .map((endpoint) => ({
      problem: `the store ${endpoint} has no TLS, so anyone on the network path can read or change its data`,
      inProps: [fix`write the endpoint with https://, and caSecretName if its CA is private`],
    }));
}
