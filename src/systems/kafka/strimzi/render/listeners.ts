import { STRIMZI_CLUSTER_LABEL } from './names';
import type * as k8s from '../../../../core/manifests/k8s';
import { Credentials, EndpointPlan, EndpointRole, ExposedBy, WorkloadPlan } from '../../../../core/plan';
import { serviceDnsNames } from '../../../../render/builtin/names';
import { exposureAnnotations } from '../../../../render/builtin/networking/exposed-service';
import { resolveEndpointTarget } from '../../../../render/builtin/networking/service';

/** The authentication types in Strimzi's notation. */
const AUTHENTICATION: Record<Credentials, { type: string } | undefined> = {
  [Credentials.CERTIFICATE]: { type: 'tls' },
  [Credentials.PASSWORD]: { type: 'scram-sha-512' },
  [Credentials.NONE]: undefined,
};

/** Returns a listener for each port that clients use. */
export function strimziListeners(path: string, plan: WorkloadPlan): any[] {
  const onePerPort = plan.endpoints.filter(
    (endpoint, i, all) => all.findIndex(({ port }) => port === endpoint.port) === i,
  );
  return onePerPort.map((endpoint) => {
    const { port } = resolveEndpointTarget(path, plan, endpoint);
    const exposed = plan.endpoints.filter((other) => other.port === endpoint.port && other.exposure);
    return {
      authentication: AUTHENTICATION[endpoint.credentials],
      configuration: exposed.length > 0 ? externalConfiguration(path, plan, exposed) : internalConfiguration(plan),
      name: port.name,
      // Strimzi's own policy would allow all clients. This limits it to the cluster's pods, and each client gets a
      // separate policy.
      networkPolicyPeers:
        exposed.length > 0
          ? undefined
          : [{ podSelector: { matchLabels: { [STRIMZI_CLUSTER_LABEL]: plan.name } } } satisfies k8s.NetworkPolicyPeer],
      port: port.number,
      tls: endpoint.encrypted,
      type: listenerType(exposed),
    };
  });
}

function listenerType(exposed: EndpointPlan[]): string {
  if (exposed.length === 0) return 'internal';
  return exposed[0].exposure!.by === ExposedBy.LOAD_BALANCER ? 'loadbalancer' : 'nodeport';
}

/** The names of the Service that clients use. Strimzi must add them to its certificates. */
function internalConfiguration({ name, namespaceName, site }: WorkloadPlan): any {
  return {
    bootstrap: {
      alternativeNames: [name, `${name}.${namespaceName}`, ...serviceDnsNames(`${name}.${namespaceName}.svc`, site)],
    },
    useServiceDnsDomain: site.fullDnsNames,
  };
}

/** The external configuration: one address for all brokers, and one for each broker. */
function externalConfiguration(path: string, plan: WorkloadPlan, endpoints: EndpointPlan[]): any {
  const bootstrap = endpoints.find(({ role }) => role !== EndpointRole.EACH)!;
  const perBroker = endpoints.find(({ role }) => role === EndpointRole.EACH)!;
  const { component } = resolveEndpointTarget(path, plan, perBroker);
  const { by, host, nodePort, loadBalancerClass, sourceRanges } = bootstrap.exposure!;
  const byLoadBalancer = by === ExposedBy.LOAD_BALANCER;
  return {
    bootstrap: {
      alternativeNames: [host],
      annotations: exposureAnnotations(path, plan, bootstrap, bootstrap.exposure!),
      nodePort,
    },
    brokers: Array.from({ length: component.replicas }, (_, broker) => ({
      advertisedHost: perBroker.exposure!.host.replace('{ordinal}', String(broker)),
      annotations: exposureAnnotations(path, plan, perBroker, perBroker.exposure!, broker),
      broker,
      nodePort: perBroker.exposure!.nodePort === undefined ? undefined : perBroker.exposure!.nodePort + broker,
    })),
    class: loadBalancerClass,
    externalTrafficPolicy: byLoadBalancer ? 'Local' : 'Cluster',
    loadBalancerSourceRanges: sourceRanges,
  };
}
