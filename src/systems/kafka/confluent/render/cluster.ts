import { usesMutualTls, mutualTls, PORTS, restClient } from './listeners';
import { keepsMembers, memberResource, ConfluentInstallation, MEMBER_FUNCTIONS } from './member';
import { monitoringObjects } from './monitoring';
import { confluentNetworkPolicy } from './network-policy';
import { brokersHost, restClass } from './topics';
import type * as k8s from '../../../../core/manifests/k8s';
import { ComponentPlan, ApiPermission, WorkloadPlan } from '../../../../core/plan';
import { withPruneProtection } from '../../../../operators/custom-resources/prune-protection';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { partName, serviceAccountName } from '../../../../render/builtin/names';
import { clientServices } from '../../../../render/builtin/networking/service';
import { componentRoles } from '../../../../render/builtin/rbac/role';
import { BROKER, CONTROLLER } from '../../identity';
import { CLIENTS_LISTENER } from '../../server/listeners';
import { startChecks } from '../../server/start-checks';

/** The brokers' init container reads its pod, and the zone of its node. The operator's chart does not grant this. */
const RACK_PERMISSIONS: ApiPermission[] = [
  { apiGroup: '', resource: 'pods', verbs: ['get', 'list'] },
  { apiGroup: '', resource: 'nodes', verbs: ['get', 'list'], clusterWide: true },
];

/** Renders a Kafka plan as Confluent's custom resources, with the built-in objects around them. */
export function confluentCluster(path: string, plan: WorkloadPlan, operator: ConfluentInstallation): Manifest[] {
  const [controllers, brokers] = [CONTROLLER, BROKER].map((part) => plan.components.find(({ name }) => name === part)!);
  const protect = (manifest: Manifest) => withPruneProtection(keepsMembers(plan), manifest);
  const neededByMembers = [
    // unlike those of built-in objects, they don't disable the token, because the operator's init container uses it
    ...plan.components.map(({ name }): k8s.ServiceAccount => ({
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: objectMetadata(plan, serviceAccountName(plan, name), name),
    })),
    ...(hasRacks(plan) ? componentRoles(plan, { ...brokers, permissions: RACK_PERMISSIONS }) : []),
    confluentNetworkPolicy(plan, operator.namespaceName),
    startChecks(plan, MEMBER_FUNCTIONS),
  ];
  return [
    ...neededByMembers.map(protect),
    kraftController(path, plan, controllers, operator),
    kafkaResource(path, plan, brokers, operator),
    protect(restClass(plan)),
    clientService(plan),
    ...monitoringObjects(plan),
  ];
}

function hasRacks({ site }: WorkloadPlan): boolean {
  return site.zones.length > 1;
}

/**
 * Renders the KRaftController. It also has the settings of the brokers' replication listener, because Self-Balancing
 * runs in the controllers and connects to that listener.
 */
function kraftController(
  path: string,
  plan: WorkloadPlan,
  controllers: ComponentPlan,
  operator: ConfluentInstallation,
): Manifest {
  return memberResource(path, plan, controllers, operator, 'KRaftController', {
    clusterID: clusterId(plan, controllers),
    listeners: usesMutualTls(plan)
      ? { controller: mutualTls(), replication: { enabled: true, ...mutualTls() } }
      : undefined,
  });
}

/**
 * Returns the cluster ID, which is fixed so that retained volumes still fit after the resource was created again. A
 * leading hyphen of a derived ID is replaced: Kafka itself creates no such IDs, because command lines take them for
 * options.
 */
function clusterId({ builtinOptions }: WorkloadPlan, { environment }: ComponentPlan): string {
  const id = environment!.CLUSTER_ID;
  return builtinOptions?.includes('clusterId') ? id : id.replace(/^-/, '_');
}

function kafkaResource(
  path: string,
  plan: WorkloadPlan,
  brokers: ComponentPlan,
  operator: ConfluentInstallation,
): Manifest {
  const clusterRef = { name: partName(plan, CONTROLLER) };
  return memberResource(path, plan, brokers, operator, 'Kafka', {
    rackAssignment: hasRacks(plan) ? { nodeLabels: [plan.site.zoneLabel] } : undefined,
    ...(!usesMutualTls(plan)
      ? { dependencies: { kRaftController: { clusterRef } } }
      : {
          dependencies: {
            kRaftController: { clusterRef, controllerListener: mutualTls() },
            kafkaRest: restClient(plan, brokersHost(plan)),
          },
          // the operator opens all three, without authentication unless they are configured
          listeners: { external: mutualTls(), internal: mutualTls(), replication: mutualTls() },
          services: { kafkaRest: mutualTls() },
        }),
  });
}

/**
 * The Service of built-in objects, without the port for passwords. It uses a port number, because the operator's ports
 * have other names.
 */
function clientService(plan: WorkloadPlan): k8s.Service {
  const [service] = clientServices({
    ...plan,
    endpoints: plan.endpoints.filter(({ port }) => port === CLIENTS_LISTENER.portName),
  });
  return { ...service, spec: { ...service.spec, ports: [{ ...service.spec.ports![0], targetPort: PORTS.external }] } };
}
