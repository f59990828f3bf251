import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import {
  Audience,
  ComponentKind,
  ComponentPlan,
  EndpointPlan,
  EndpointRole,
  PortPlan,
  MemberSelection,
  WorkloadPlan,
} from '../../../core/plan';
import { sortedJson } from '../content-hash';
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

/** Returns the labels that select the pods with the endpoint's role. With ORDINAL they select a single pod. */
function roleSelector(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  endpoint: EndpointPlan,
  ordinal: number,
): Record<string, string> {
  const what = `role of endpoint ${endpoint.name}`;
  if (endpoint.role === EndpointRole.EACH && (endpoint.selectedBy !== MemberSelection.ORDINAL || !endpoint.exposure)) {
    refuse({
      path,
      what,
      got: `${EndpointRole.EACH} selected by ${endpoint.selectedBy}, ${endpoint.exposure ? 'exposed' : 'not exposed'}`,
      expected: `selection by ${MemberSelection.ORDINAL}, and an exposure, because members already have DNS names inside the Kubernetes cluster`,
      change: `set selectedBy: ${MemberSelection.ORDINAL} and exposure, or use the role ${EndpointRole.ANY}`,
    });
  }
  switch (endpoint.selectedBy) {
    case MemberSelection.LABEL:
      if (!endpoint.label || Object.keys(endpoint.label).length === 0) {
        refuse({
          path,
          what,
          got: 'no label',
          expected: 'the label that selects the pods',
          change: `set label, or selectedBy: ${MemberSelection.ALL}`,
        });
      }
      return endpoint.label!;
    case MemberSelection.ORDINAL:
      if (
        component.kind !== ComponentKind.STATEFUL_SET ||
        ![EndpointRole.PRIMARY, EndpointRole.EACH].includes(endpoint.role)
      ) {
        refuse({
          path,
          what,
          got: `${endpoint.role} of a ${component.kind} component selected by ${MemberSelection.ORDINAL}`,
          expected: `${EndpointRole.PRIMARY} or ${EndpointRole.EACH} of members, because a Service can't select "all but the first"`,
          change: `set selectedBy: ${MemberSelection.LABEL}`,
        });
      }
      return { [POD_NAME_LABEL]: `${partName(plan, component.name)}-${ordinal}` };
    case MemberSelection.ALL:
      return {};
  }
}

/** Returns the component and the port of an endpoint. */
export function resolveEndpointTarget(
  path: string,
  plan: WorkloadPlan,
  endpoint: EndpointPlan,
): { component: ComponentPlan; port: PortPlan } {
  const component = plan.components.find((candidate) => candidate.name === endpoint.component);
  const port = component?.ports.find((candidate) => candidate.name === endpoint.port);
  if (component && port) return { component, port };
  return refuse({
    path,
    what: `endpoint ${endpoint.name}`,
    got: `port "${endpoint.port}" of component "${endpoint.component}"`,
    expected: component
      ? `one of its ports: ${component.ports.map((p) => p.name).join(', ') || 'none'}`
      : `one of the components: ${plan.components.map((c) => c.name).join(', ')}`,
    change: 'use an existing port',
  });
}

/** Returns the labels that select the pods of an endpoint. */
export function endpointSelector(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
  endpoint: EndpointPlan,
  ordinal = 0,
): Record<string, string> {
  return { ...roleSelector(path, plan, component, endpoint, ordinal), ...selectorLabels(plan, component.name) };
}

/** Renders one Service for all endpoints with the same suffix. */
function clientService(path: string, plan: WorkloadPlan, endpoints: EndpointPlan[]): k8s.Service {
  const name = endpointServiceName(plan, endpoints[0]);
  const ports: PortPlan[] = [];
  const selectors = new Set<string>();
  for (const endpoint of endpoints) {
    const { component, port } = resolveEndpointTarget(path, plan, endpoint);
    if (!ports.some((other) => other.name === port.name)) {
      ports.push({ ...port, containerPort: endpoint.servicePort ?? port.containerPort });
    }
    selectors.add(sortedJson(endpointSelector(path, plan, component, endpoint)));
  }
  if (selectors.size > 1) {
    refuse({
      path,
      what: `endpoints ${endpoints.map((endpoint) => endpoint.name).join(', ')}`,
      got: `one Service "${name}" for different pods`,
      expected: 'the same pods behind one Service',
      change: 'use different suffixes',
    });
  }
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: serviceMetadata(plan, name, endpoints[0].component),
    spec: {
      ports: ports.map(servicePort),
      selector: JSON.parse([...selectors][0]),
      type: 'ClusterIP',
    },
  };
}

/** Renders the Services for clients inside the Kubernetes cluster. */
export function clientServices(path: string, plan: WorkloadPlan): k8s.Service[] {
  const bySuffix = new Map<string | undefined, EndpointPlan[]>();
  for (const endpoint of plan.endpoints.filter(({ exposure }) => exposure === undefined)) {
    bySuffix.set(endpoint.suffix, [...(bySuffix.get(endpoint.suffix) ?? []), endpoint]);
  }
  return [...bySuffix.values()].map((endpoints) => clientService(path, plan, endpoints));
}
