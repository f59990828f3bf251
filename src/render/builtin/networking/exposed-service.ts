import { resolveEndpointTarget, endpointSelector, servicePort } from './service';
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { EndpointPlan, EndpointRole, ExposurePlan, ExposureType, SitePlan, WorkloadPlan } from '../../../core/plan';
import { objectMetadata } from '../manifest';
import { endpointServiceName, memberEndpointName } from '../names';

/**
 * The annotations from which external-dns reads the host name. Versions up to 0.21 only read the first, and later ones
 * only the second. If one were missing during an upgrade of external-dns, it would delete the DNS records.
 * https://github.com/kubernetes-sigs/external-dns/releases/tag/v0.22.0
 */
const HOST_ANNOTATIONS = ['external-dns.alpha.kubernetes.io/hostname', 'external-dns.kubernetes.io/hostname'];

/** Renders the Services for clients outside of the Kubernetes cluster. */
export function exposedServices(plan: WorkloadPlan): k8s.Service[] {
  return plan.endpoints.flatMap((endpoint) => {
    if (!endpoint.exposure) return [];
    const { component } = resolveEndpointTarget(plan, endpoint);
    return endpoint.role === EndpointRole.EACH
      ? Array.from({ length: component.replicas }, (_, ordinal) =>
          exposedService(plan, endpoint, endpoint.exposure!, ordinal),
        )
      : [exposedService(plan, endpoint, endpoint.exposure)];
  });
}

function exposedService(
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
    metadata: objectMetadata(plan, name, component.name, exposureAnnotations(plan.site, exposure, ordinal)),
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

/** Merges the user's annotations with those for the platform and external-dns. */
export function exposureAnnotations(site: SitePlan, exposure: ExposurePlan, ordinal?: number): Record<string, string> {
  const host = exposure.host.replace('{ordinal}', String(ordinal));
  return {
    ...exposure.annotations,
    ...(exposure.type === ExposureType.LOAD_BALANCER && loadBalancerAnnotations(site, exposure)),
    ...(exposure.publishHost && Object.fromEntries(HOST_ANNOTATIONS.map((key) => [key, host]))),
  };
}

function loadBalancerAnnotations({ loadBalancers }: SitePlan, exposure: ExposurePlan): Record<string, string> {
  const { internetAnnotations, internalAnnotations, internalRangeAnnotations } = loadBalancers!;
  if (exposure.internet) return { ...internetAnnotations };
  return { ...internalAnnotations, ...(exposure.sourceRanges && internalRangeAnnotations) };
}

/** Refuses a load balancer without a platform, and annotations of the user that contradict the derived ones. */
export function checkExposures(path: string, { site, endpoints }: WorkloadPlan): void {
  for (const { name, exposure } of endpoints) {
    if (!exposure) continue;
    if (exposure.type === ExposureType.LOAD_BALANCER && !site.loadBalancers) {
      refuse({
        path,
        what: `endpoint ${name}`,
        got: 'a load balancer without a known platform',
        expected: 'a platform, because each one uses different annotations for public and private addresses',
        change: 'apply Platform.aks(), Platform.eks(), Platform.gke() or Platform.onPrem() first',
      });
    }
    const merged = exposureAnnotations(site, exposure, 0);
    for (const [key, value] of Object.entries(exposure.annotations ?? {})) {
      if (merged[key] === value) continue;
      refuse({
        path,
        what: `annotation ${key} of endpoint ${name}`,
        got: `"${value}"`,
        expected: `"${merged[key]}", which the library derives from the declaration`,
        change: `remove ${key}`,
      });
    }
  }
}
