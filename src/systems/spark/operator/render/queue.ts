import { ApplicationSpec } from './application';
import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, WorkloadPlan, ResourcePlan } from '../../../../core/plan';
import { SPARK_QUEUE_KIND, VOLCANO_SCHEDULER } from '../../../../operators/queues';
import { podSpecAdditions } from '../../../../render/builtin/pods/pod-additions';
import { byteQuantity, cpuQuantity } from '../../../../render/builtin/quantity';
import { placementForFlavors } from '../../../../render/queue-flavors';
import { queueLabels } from '../../../../render/queue-labels';

/** The pods of an application, and whether its operator creates PodGroups. */
interface QueuedPods {
  readonly driver: ComponentPlan;
  readonly executor: ComponentPlan;
  readonly usesVolcano: boolean;
}

/** Returns the labels and the spec of an application in its queue, if it has one. */
export function withQueue(
  path: string,
  plan: WorkloadPlan,
  spec: ApplicationSpec,
  pods: QueuedPods,
): { labels: Record<string, string>; spec: ApplicationSpec } {
  const labels = queueLabels(path, plan, SPARK_QUEUE_KIND);
  if (!plan.queue) return { labels, spec };
  return {
    labels,
    spec:
      plan.queue.schedulerName === VOLCANO_SCHEDULER
        ? withVolcanoQueue(path, plan.queue.name, spec, pods)
        : withKueuePlacement(path, plan, spec, pods),
  };
}

/** Returns the annotations of an application whose tolerations an unknown flavor can overwrite. */
export function queueAnnotations(
  { queue }: WorkloadPlan,
  { driver, executor }: ApplicationSpec,
): Record<string, string> | undefined {
  return driver.tolerations || executor.tolerations ? queue?.annotationsIfOverwritten : undefined;
}

/**
 * Returns the spec with Volcano as its scheduler, and with the queue. The resources of the PodGroup are written out,
 * because the operator reads Spark's `512m` as thousandths of a byte when it adds them up (GetDriverRequestResource in
 * pkg/util/sparkapplication.go).
 */
function withVolcanoQueue(
  path: string,
  queue: string,
  spec: ApplicationSpec,
  { driver, executor, usesVolcano }: QueuedPods,
): ApplicationSpec {
  if (!usesVolcano) {
    refuse({
      path,
      what: 'queue',
      problem: 'the operator is declared without Volcano, and would create no PodGroup',
      change: 'write volcano: true where the SparkOperator is declared',
    });
  }
  const executors = spec.dynamicAllocation?.minExecutors ?? executor.replicas;
  const sum = (read: (resources: ResourcePlan) => number) =>
    read(driver.resources) + executors * read(executor.resources);
  const cpu = cpuQuantity(sum(({ cpuMillis = 0 }) => cpuMillis));
  const memory = byteQuantity(sum(({ memoryBytes, memoryRequestBytes }) => memoryRequestBytes ?? memoryBytes));
  return {
    ...spec,
    batchScheduler: VOLCANO_SCHEDULER,
    batchSchedulerOptions: {
      queue,
      resources: { cpu, memory },
    },
  };
}

/**
 * Returns the spec with node selectors and tolerations as fields of the driver and the executors. Kueue chooses a
 * flavor by these fields, and ignores the templates: pkg/controller/jobs/sparkapplication at the tag v0.19.2.
 */
function withKueuePlacement(
  path: string,
  plan: WorkloadPlan,
  spec: ApplicationSpec,
  { driver, executor }: QueuedPods,
): ApplicationSpec {
  if (spec.dynamicAllocation) {
    refuse({
      path,
      what: 'maxExecutors',
      problem: 'Kueue rejects applications whose number of executors changes',
      change: 'remove maxExecutors, or use a queue of Volcano',
    });
  }
  const placementFields = ({ pod }: ComponentPlan) => {
    const { nodeSelector, tolerations } = podSpecAdditions(pod);
    // this node selector is merged by key, so the labels of a flavor cause no conflict; a schedule is never admitted
    // itself
    if (driver.job?.schedule) return { nodeSelector, tolerations };
    return { nodeSelector, tolerations: placementForFlavors(path, plan, { nodeSelector, tolerations }).tolerations };
  };
  return {
    ...spec,
    driver: { ...spec.driver, ...placementFields(driver) },
    executor: { ...spec.executor, ...placementFields(executor) },
  };
}
