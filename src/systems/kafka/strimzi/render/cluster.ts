import { BROKER_POD_LABELS } from './access';
import { kafkaResource, hasCruiseControl } from './kafka';
import { metricsObjects } from './metrics';
import { checkStrimziNames } from './names';
import { nodePool } from './node-pool';
import { checkPlan } from './plan-check';
import { rebalanceTemplate } from './rebalance';
import { WorkloadPlan } from '../../../../core/plan';
import { retainsData, withPruneProtection } from '../../../../operators/custom-resources/prune-protection';
import { Manifest } from '../../../../render/builtin/manifest';
import { clientServices } from '../../../../render/builtin/networking/service';
import { startChecks } from '../../server/start-checks';
import { MEMBER_FUNCTIONS, STRIMZI_CLUSTER_LABEL } from '../identity';

/**
 * Renders a Kafka plan as Strimzi's custom resources, with a Service under the name that clients use.
 * @param topicCopies returns the highest replication factor of the topics, which are declared later
 * @throws if this version does not support the plan
 */
export function strimziCluster(
  path: string,
  version: string,
  plan: WorkloadPlan,
  topicCopies: () => number,
): Manifest[] {
  checkPlan(path, version, plan);
  checkStrimziNames(path, plan);
  const pools = plan.components.map((component) => nodePool(path, plan, component));
  // Only the status of the pools has the node IDs that the volumes need, and the Kafka resource owns the brokers'
  // NetworkPolicy.
  const protect = (manifest: Manifest) => withPruneProtection(retainsData(plan), manifest);
  return [
    ...[startChecks(plan, MEMBER_FUNCTIONS), ...pools].map(protect),
    ...(hasCruiseControl(plan) ? rebalanceTemplate(plan) : []),
    protect(kafkaResource(path, version, plan, pools, topicCopies)),
    ...clientServices(plan).map((service) => withBrokerSelector(plan, service)),
    ...metricsObjects(plan, { [STRIMZI_CLUSTER_LABEL]: plan.name, 'strimzi.io/kind': 'Kafka' }),
  ];
}

/**
 * Returns a Service as with built-in objects, which selects the operator's pods. It uses port numbers, because
 * Strimzi's ports have other names.
 */
function withBrokerSelector(plan: WorkloadPlan, service: Manifest): Manifest {
  const ports = service.spec.ports.map((port: any) => ({ ...port, targetPort: port.port }));
  return {
    ...service,
    spec: { ...service.spec, ports, selector: { [STRIMZI_CLUSTER_LABEL]: plan.name, ...BROKER_POD_LABELS } },
  };
}
