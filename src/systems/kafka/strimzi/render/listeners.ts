import type * as k8s from '../../../../core/manifests/k8s';
import { Credentials, EndpointPlan, EndpointRole, ExposureType, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { compareVersions } from '../../../../core/props/version';
import { serviceDnsNames } from '../../../../render/builtin/names';
import { exposureAnnotations } from '../../../../render/builtin/networking/exposed-service';
import { resolveEndpointTarget } from '../../../../render/builtin/networking/service';
import { STRIMZI_CLUSTER_LABEL } from '../identity';

/** The authentication types in Strimzi's notation. */
const AUTHENTICATION: Record<Credentials, { type: string } | undefined> = {
  [Credentials.CERTIFICATE]: { type: 'tls' },
  [Credentials.PASSWORD]: { type: 'scram-sha-512' },
  [Credentials.NONE]: undefined,
};

const LISTENER_TYPES: Record<ExposureType, string> = {
  [ExposureType.LOAD_BALANCER]: 'loadbalancer',
  [ExposureType.NODE_PORT]: 'nodeport',
  [ExposureType.ROUTE]: 'route',
};

/** Returns a listener for each port that clients use. `version`: that of Strimzi. */
export function strimziListeners(version: string, plan: WorkloadPlan): any[] {
  const onePerPort = plan.endpoints.filter(
    (endpoint, i, all) => all.findIndex(({ port }) => port === endpoint.port) === i,
  );
  const ownPods = { [STRIMZI_CLUSTER_LABEL]: plan.name, 'strimzi.io/kind': 'Kafka' };
  return onePerPort.map((endpoint) => {
    const { port } = resolveEndpointTarget(plan, endpoint);
    const exposed = plan.endpoints.filter((other) => other.port === endpoint.port && other.exposure);
    return {
      authentication: AUTHENTICATION[endpoint.credentials],
      configuration: exposed.length > 0 ? externalConfiguration(version, plan, exposed) : internalConfiguration(plan),
      name: port.name,
      // Strimzi's own policy would allow all clients. This limits it to the cluster's pods, and each client gets a
      // separate policy.
      networkPolicyPeers:
        exposed.length > 0 ? undefined : [{ podSelector: { matchLabels: ownPods } } satisfies k8s.NetworkPolicyPeer],
      port: port.containerPort,
      tls: endpoint.encrypted,
      type: exposed.length > 0 ? LISTENER_TYPES[exposed[0].exposure!.type] : 'internal',
    };
  });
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
function externalConfiguration(version: string, plan: WorkloadPlan, endpoints: EndpointPlan[]): any {
  const bootstrap = endpoints.find(({ role }) => role !== EndpointRole.EACH)!;
  const perBroker = endpoints.find(({ role }) => role === EndpointRole.EACH)!;
  const { component } = resolveEndpointTarget(plan, perBroker);
  const { type, host, nodePort, loadBalancerClass, sourceRanges } = bootstrap.exposure!;
  const hostTemplate = perBroker.exposure!.host.replace('{ordinal}', '{nodeId}');
  if (type === ExposureType.ROUTE) return { bootstrap: { host }, hostTemplate };
  const annotationsTemplate = exposureAnnotations(plan.site, {
    ...perBroker.exposure!,
    host: hostTemplate,
  });
  const byLoadBalancer = type === ExposureType.LOAD_BALANCER;
  return {
    // The templates cover the brokers that the list lacks: one that is drained before its removal, and IDs with gaps.
    // Without its annotations, a private load balancer can become public.
    advertisedHostTemplate: hostTemplate,
    perBrokerAnnotationsTemplate: hasAnnotationsTemplate(version) ? orNone(annotationsTemplate) : undefined,
    bootstrap: {
      alternativeNames: [host],
      annotations: exposureAnnotations(plan.site, bootstrap.exposure!),
      nodePort,
    },
    brokers: Array.from({ length: component.replicas }, (_, broker) => ({
      advertisedHost: perBroker.exposure!.host.replace('{ordinal}', String(broker)),
      annotations: exposureAnnotations(plan.site, perBroker.exposure!, broker),
      broker,
      nodePort: perBroker.exposure!.nodePort === undefined ? undefined : perBroker.exposure!.nodePort + broker,
    })),
    class: loadBalancerClass,
    externalTrafficPolicy: byLoadBalancer ? 'Local' : 'Cluster',
    loadBalancerSourceRanges: sourceRanges,
  };
}

/** Whether a version of Strimzi has `perBrokerAnnotationsTemplate`. */
export function hasAnnotationsTemplate(version: string): boolean {
  return compareVersions(version, '1.1.0') >= 0;
}
