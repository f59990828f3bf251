import type * as k8s from '../../../core/manifests/k8s';
import {
  Audience,
  ComponentKind,
  ComponentPlan,
  EndpointPlan,
  PortPlan,
  MemberSelection,
  WorkloadPlan,
} from '../../../core/plan';
import { serviceMetadata } from '../manifest';
import { endpointServiceName, partName, selectorLabels } from '../names';

const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';

export function servicePort(port: PortPlan): k8s.ServicePort {
  return {
    appProtocol: port.appProtocol,
    name: port.name,
    port: port.containerPort,
    protocol: 'TCP',
    targetPort: port.name,
  };
}

export function needsHeadlessService(component: ComponentPlan): boolean {
  return component.kind !== ComponentKind.DEPLOYMENT || (component.ports.length > 0 && !component.launchedBy);
}

/** Renders the headless Service that gives each pod a DNS name. */
export function headlessService(plan: WorkloadPlan, component: ComponentPlan): k8s.Service {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: serviceMetadata(plan, partName(plan, component.name), component.name),
    spec: {
      clusterIP: 'None',
      ports: component.ports.length > 0 ? component.ports.map(servicePort) : undefined,
      // Members must find each other before they are ready and while they stop.
      publishNotReadyAddresses: component.kind === ComponentKind.DEPLOYMENT ? undefined : true,
      selector: selectorLabels(plan, component.name),
    },
  };
}

/**
 * Renders a Service for each member. Its ports are open before the member is ready, because members must find each
 * other first.
 */
export function memberServices(plan: WorkloadPlan, component: ComponentPlan): k8s.Service[] {
  return Array.from({ length: component.replicas }, (_, ordinal) => `${partName(plan, component.name)}-${ordinal}`).map(
    (pod): k8s.Service => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: serviceMetadata(plan, pod, component.name),
      spec: {
        ports: component.ports.filter(({ audience }) => audience !== Audience.MONITORING).map(servicePort),
        publishNotReadyAddresses: true,
        selector: { [POD_NAME_LABEL]: pod },
      },
    }),
  );
}

/** Returns the component and the port of an endpoint. */
export function resolveEndpointTarget(
  plan: WorkloadPlan,
  endpoint: EndpointPlan,
): { component: ComponentPlan; port: PortPlan } {
  const component = plan.components.find(({ name }) => name === endpoint.component)!;
  return { component, port: component.ports.find(({ name }) => name === endpoint.port)! };
}

/** Returns the labels that select the pods of an endpoint. */
export function endpointSelector(
  plan: WorkloadPlan,
  component: ComponentPlan,
  endpoint: EndpointPlan,
  ordinal = 0,
): Record<string, string> {
  const pod = `${partName(plan, component.name)}-${ordinal}`;
  return {
    ...(endpoint.selectedBy === MemberSelection.ORDINAL && { [POD_NAME_LABEL]: pod }),
    ...selectorLabels(plan, component.name),
  };
}

/** Renders one Service for all endpoints with the same suffix. */
function clientService(plan: WorkloadPlan, endpoints: EndpointPlan[]): k8s.Service {
  const name = endpointServiceName(plan, endpoints[0]);
  const ports: PortPlan[] = [];
  for (const endpoint of endpoints) {
    const { port } = resolveEndpointTarget(plan, endpoint);
    if (!ports.some((other) => other.name === port.name)) {
      ports.push({ ...port, containerPort: endpoint.servicePort ?? port.containerPort });
    }
  }
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: serviceMetadata(plan, name, endpoints[0].component),
    spec: {
      ports: ports.map(servicePort),
      selector: endpointSelector(plan, resolveEndpointTarget(plan, endpoints[0]).component, endpoints[0]),
      type: 'ClusterIP',
    },
  };
}

/** Renders the Services for clients inside the Kubernetes cluster. */
export function clientServices(plan: WorkloadPlan): k8s.Service[] {
  const bySuffix = new Map<string | undefined, EndpointPlan[]>();
  for (const endpoint of plan.endpoints.filter(({ exposure }) => exposure === undefined)) {
    bySuffix.set(endpoint.suffix, [...(bySuffix.get(endpoint.suffix) ?? []), endpoint]);
  }
  return [...bySuffix.values()].map((endpoints) => clientService(plan, endpoints));
}
