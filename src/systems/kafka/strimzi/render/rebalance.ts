import { metadataWithClusterLabel } from './names';
import { API_VERSION } from './node-pool';
import { WorkloadPlan } from '../../../../core/plan';
import { Manifest } from '../../../../render/builtin/manifest';

/**
 * The template for automatic rebalances when brokers are added or removed. It is a KafkaRebalance that does nothing
 * itself; Strimzi copies it for each rebalance. Without a declared speed there is no throttle, because Cruise Control
 * sets and removes throttles for each batch, which then takes 10 s or more.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/cruise-control/proc-automating-rebalances.adoc
 */
export function rebalanceTemplate(plan: WorkloadPlan): Manifest[] {
  if (!plan.rebalance) return [];
  return [
    {
      apiVersion: API_VERSION,
      kind: 'KafkaRebalance',
      metadata: {
        ...metadataWithClusterLabel(plan, templateName(plan)),
        annotations: { 'strimzi.io/rebalance-template': 'true' },
      },
      spec: {
        concurrentPartitionMovementsPerBroker: plan.rebalance.piecesAtOnce,
        replicationThrottle: plan.rebalance.bytesPerSecondIsDefault ? undefined : plan.rebalance.bytesPerSecond,
      },
    },
  ];
}

/** The automatic rebalances of Cruise Control. Without a template they run at full speed. */
export function autoRebalance(plan: WorkloadPlan): any {
  const template = plan.rebalance ? { name: templateName(plan) } : undefined;
  return ['add-brokers', 'remove-brokers'].map((mode) => ({ mode, template }));
}

function templateName(plan: WorkloadPlan): string {
  return `${plan.name}-scaling`;
}
