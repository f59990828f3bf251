import { ofCluster, poolName } from './names';
import { podTemplate } from './pods';
import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, VolumePlan, WorkloadPlan } from '../../../../core/plan';
import { limited, volumeBytesOf } from '../../../../render/builtin/limits';
import { Manifest } from '../../../../render/builtin/manifest';
import { resources } from '../../../../render/builtin/pod';
import { bytes } from '../../../../render/builtin/quantity';

/** The API version of Strimzi's objects, the only one since 1.0. */
export const API_VERSION = 'kafka.strimzi.io/v1';

/**
 * The node IDs of the pools. Brokers start at 0, as with built-in objects, and controllers at an ID that no broker reaches. According to Strimzi's
 * documentation, IDs above 999 need further settings.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/configuring/proc-managing-node-pools-ids.adoc
 */
const FIRST_CONTROLLER = 900;
const CONTROLLER_IDS = `[${FIRST_CONTROLLER}-999]`,
  BROKER_IDS = `[0-${FIRST_CONTROLLER - 1}]`;

/** Returns the roles of a component's nodes: members of the quorum are controllers, and components with partitions are brokers. */
export function roles(plan: WorkloadPlan, component: ComponentPlan): string[] {
  const inGroup = (votes: boolean) =>
    plan.groups.some((group) => (group.votes ?? false) === votes && group.components.includes(component.name));
  return [...(inGroup(true) ? ['controller'] : []), ...(inGroup(false) ? ['broker'] : [])];
}

/** Renders a KafkaNodePool for a component. */
export function nodePool(path: string, plan: WorkloadPlan, component: ComponentPlan): Manifest {
  if (component.replicas > FIRST_CONTROLLER) {
    refuse({
      path,
      what: 'replicas',
      got: String(component.replicas),
      expected: `at most ${FIRST_CONTROLLER} with strimzi, because the following node IDs belong to controllers`,
      change: 'use a second cluster',
    });
  }
  const { heapBytes } = component.resources;
  const does = roles(plan, component);
  return {
    apiVersion: API_VERSION,
    kind: 'KafkaNodePool',
    metadata: {
      ...ofCluster(plan, poolName(plan, component.name), component.name),
      annotations: { 'strimzi.io/next-node-ids': does.includes('broker') ? BROKER_IDS : CONTROLLER_IDS },
    },
    spec: {
      jvmOptions: heapBytes === undefined ? undefined : { '-Xms': heap(heapBytes), '-Xmx': heap(heapBytes) },
      replicas: component.replicas,
      resources: limited(plan.site, resources(component.resources), volumeBytesOf(component)),
      roles: does,
      storage: {
        type: 'jbod',
        volumes: component.volumes!.map((volume, id) => storage(volume, id, plan.site.storageClass)),
      },
      template: podTemplate(path, plan, component, !does.includes('controller')),
    },
  };
}

function heap(of: number): string {
  return `${Math.floor(of / 2 ** 20)}m`;
}

/**
 * Returns a volume of the pool. By default Strimzi keeps claims when the Kafka resource is deleted; `deleteClaim` changes that if `retain` is false.
 */
function storage(volume: VolumePlan, id: number, siteClass?: string): any {
  const place = { id, kraftMetadata: id === 0 ? 'shared' : undefined };
  if (!volume.durable) {
    return { ...place, sizeLimit: volume.bytes === undefined ? undefined : bytes(volume.bytes), type: 'ephemeral' };
  }
  return {
    ...place,
    class: volume.storageClass ?? siteClass,
    deleteClaim: !(volume.retain ?? true),
    size: bytes(volume.bytes!),
    type: 'persistent-claim',
  };
}
