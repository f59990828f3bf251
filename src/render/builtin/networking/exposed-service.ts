import { objectMetadata } from '../manifest';
import { endpointServiceName, memberEndpointName } from '../names';
import { resolveEndpointTarget, endpointSelector, servicePort } from './service';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { EndpointPlan, EndpointRole, ExposureType, ExposurePlan, WorkloadPlan } from '../../../core/plan';

/**
 * The annotations from which external-dns reads the host name. Versions up to 0.21 only read the first, and later ones
 * only the second. If one were missing during an upgrade of external-dns, it would delete the DNS records.
 * https://github.com/kubernetes-sigs/external-dns/releases/tag/v0.22.0
 */
const HOST_ANNOTATIONS = ['external-dns.alpha.kubernetes.io/hostname', 'external-dns.kubernetes.io/hostname'];

/** Renders the Services for clients outside of the Kubernetes cluster. */
export function exposedServices(path: string, plan: WorkloadPlan): k8s.Service[] {
  return plan.endpoints.flatMap((endpoint) => {
    if (!endpoint.exposure) return [];
    const { component } = resolveEndpointTarget(plan, endpoint);
    return endpoint.role === EndpointRole.EACH
      ? Array.from({ length: component.replicas }, (_, ordinal) =>
          exposedService(path, plan, endpoint, endpoint.exposure!, ordinal),
        )
      : [exposedService(path, plan, endpoint, endpoint.exposure)];
  });
}

function exposedService(
  path: string,
  plan: WorkloadPlan,
  endpoint: EndpointPlan,
  exposure: ExposurePlan,
  ordinal?: number,
): k8s.Service {
  const { component, port } = resolveEndpointTarget(plan, endpoint);
  const name =
    ordinal === undefined
      ? endpointServiceName(plan, endpoint)
      : memberEndpointName(plan, component, endpoint, ordinal);
  const byLoadBalancer = exposure.type === ExposureType.LOAD_BALANCER;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: objectMetadata(plan, name, component.name, exposureAnnotations(path, plan, endpoint, exposure, ordinal)),
    spec: {
      // A load balancer checks which nodes run the pod, so traffic needs no second hop and keeps the client's address.
      // Without a load balancer, all nodes must accept connections.
      // https://kubernetes.io/docs/tutorials/services/source-ip/
      externalTrafficPolicy: byLoadBalancer ? 'Local' : 'Cluster',
      ...(byLoadBalancer && {
        loadBalancerClass: exposure.loadBalancerClass,
        loadBalancerSourceRanges: exposure.sourceRanges,
      }),
      ports: [
        {
          ...servicePort(port),
          nodePort: exposure.nodePort === undefined ? undefined : exposure.nodePort + (ordinal ?? 0),
        },
      ],
      // A member serves the data that it leads before it is ready and while it stops. This also spares slow load
      // balancers from handling a restart on the same node.
      publishNotReadyAddresses: ordinal === undefined ? undefined : true,
      selector: endpointSelector(plan, component, endpoint, ordinal),
      type: byLoadBalancer ? 'LoadBalancer' : 'NodePort',
    },
  };
}

/** Merges the user's annotations with those for the platform and external-dns, which can't be overridden. */
export function exposureAnnotations(
  path: string,
  plan: WorkloadPlan,
  endpoint: EndpointPlan,
  exposure: ExposurePlan,
  ordinal?: number,
): Record<string, string> {
  const host = exposure.host.replace('{ordinal}', String(ordinal));
  const derived: Record<string, string> = {
    ...(exposure.type === ExposureType.LOAD_BALANCER && loadBalancerAnnotations(path, plan, endpoint, exposure)),
    ...(exposure.publishHost && Object.fromEntries(HOST_ANNOTATIONS.map((key) => [key, host]))),
  };
  for (const [key, value] of Object.entries(exposure.annotations ?? {})) {
    if (derived[key] !== undefined && derived[key] !== value) {
      refuse({
        path,
        what: `annotation ${key} of endpoint ${endpoint.name}`,
        got: `"${value}"`,
        expected: `"${derived[key]}", which the library derives from the declaration`,
        change: `remove ${key}`,
      });
    }
  }
  return { ...exposure.annotations, ...derived };
}

function loadBalancerAnnotations(
  path: string,
  plan: WorkloadPlan,
  endpoint: EndpointPlan,
  exposure: ExposurePlan,
): Record<string, string> {
  const loadBalancers = plan.site.loadBalancers;
  if (!loadBalancers) {
    return refuse({
      path,
      what: `endpoint ${endpoint.name}`,
      got: 'a load balancer without a known platform',
      expected: 'a platform, because each one uses different annotations for public and private addresses',
      change: 'apply Platform.aks(), Platform.eks(), Platform.gke() or Platform.onPrem() first',
    });
  }
  if (exposure.internet) return { ...loadBalancers.internetAnnotations };
  return { ...loadBalancers.internalAnnotations, ...(exposure.sourceRanges && loadBalancers.internalRangeAnnotations) };
}
