import { metadataWithClusterLabel, poolName } from './names';
import { nodePoolTemplate } from './pods';
import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, VolumePlan, WorkloadPlan } from '../../../../core/plan';
import { Manifest } from '../../../../render/builtin/manifest';
import { withContainerLimits, nodeDiskVolumeBytes } from '../../../../render/builtin/pods/limits';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import { byteQuantity } from '../../../../render/builtin/quantity';

/** The API version of Strimzi's objects, the only one since 1.0. */
export const API_VERSION = 'kafka.strimzi.io/v1';

/**
 * The node IDs of the pools. Brokers start at 0, as with built-in objects, and controllers at an ID that no broker
 * reaches. According to Strimzi's documentation, IDs above 999 need further settings.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/configuring/proc-managing-node-pools-ids.adoc
 */
const FIRST_CONTROLLER_ID = 900;
const CONTROLLER_IDS = `[${FIRST_CONTROLLER_ID}-999]`,
  BROKER_IDS = `[0-${FIRST_CONTROLLER_ID - 1}]`;

/**
 * Returns the roles of a component's nodes: members of the quorum are controllers, and components with partitions are
 * brokers.
 */
export function nodeRoles(plan: WorkloadPlan, component: ComponentPlan): string[] {
  const inGroup = (votes: boolean) =>
    plan.groups.some((group) => (group.votes ?? false) === votes && group.components.includes(component.name));
  return [...(inGroup(true) ? ['controller'] : []), ...(inGroup(false) ? ['broker'] : [])];
}

/** Renders a KafkaNodePool for a component. */
export function nodePool(path: string, plan: WorkloadPlan, component: ComponentPlan): Manifest {
  if (component.replicas > FIRST_CONTROLLER_ID) {
    refuse({
      path,
      what: 'replicas',
      got: String(component.replicas),
      expected: `at most ${FIRST_CONTROLLER_ID} with strimzi, because the following node IDs belong to controllers`,
      change: 'use a second cluster',
    });
  }
  const { heapBytes } = component.resources;
  const roles = nodeRoles(plan, component);
  return {
    apiVersion: API_VERSION,
    kind: 'KafkaNodePool',
    metadata: {
      ...metadataWithClusterLabel(plan, poolName(plan, component.name), component.name),
      annotations: { 'strimzi.io/next-node-ids': roles.includes('broker') ? BROKER_IDS : CONTROLLER_IDS },
    },
    spec: {
      jvmOptions:
        heapBytes === undefined ? undefined : { '-Xms': formatHeapSize(heapBytes), '-Xmx': formatHeapSize(heapBytes) },
      replicas: component.replicas,
      resources: withContainerLimits(
        plan.site,
        resourceRequirements(component.resources),
        nodeDiskVolumeBytes(component),
      ),
      roles,
      storage: {
        type: 'jbod',
        volumes: component.volumes!.map((volume, id) => jbodVolume(volume, id, plan.site.storageClass)),
      },
      template: nodePoolTemplate(path, plan, component, !roles.includes('controller')),
    },
  };
}

function formatHeapSize(heapBytes: number): string {
  return `${Math.floor(heapBytes / 2 ** 20)}m`;
}

/**
 * Returns a volume of the pool. By default Strimzi keeps claims when the Kafka resource is deleted; `deleteClaim`
 * changes that if `retain` is false.
 */
function jbodVolume(volume: VolumePlan, id: number, defaultStorageClass?: string): any {
  const common = { id, kraftMetadata: id === 0 ? 'shared' : undefined };
  if (!volume.persistent) {
    return {
      ...common,
      sizeLimit: volume.bytes === undefined ? undefined : byteQuantity(volume.bytes),
      type: 'ephemeral',
    };
  }
  return {
    ...common,
    class: volume.storageClass ?? defaultStorageClass,
    deleteClaim: !(volume.retain ?? true),
    size: byteQuantity(volume.bytes!),
    type: 'persistent-claim',
  };
}
