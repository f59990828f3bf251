/*
 * The pods of objects that are no data system: Kubernetes' own workloads, and the resources that systems read.
 */

import { isLastingJob, SUPPORTED_SYSTEMS } from '../../../catalogue/systems';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../../core/manifests/value';
import { PodUsage } from '../../../support/cost/model';
import {
  AUTOSCALER_GAP,
  hourlyUsage,
  monthlyUsage,
  readPodUsage,
  uncountedPods,
  UsageReader,
  WorkloadUsage,
} from '../../../support/cost/pods';
import { Inventory } from '../../../support/model/read/inventory';
import { claimTemplatesOf, parseCount, podSpecOf, readMinReplicas } from '../../../support/model/read/workload';

const READERS: readonly UsageReader[] = [
  [
    /^(apps\/(StatefulSet|Deployment|ReplicaSet)|ReplicationController|(apps\.openshift\.io\/)?DeploymentConfig|Pod)$/,
    (object, inventory) => monthlyUsage(...replicaPods(object, inventory)),
  ],
  [
    /^apps\/DaemonSet$/,
    () => monthlyUsage(uncountedPods({ what: 'pods on each node', next: 'multiply their requests by your nodes' })),
  ],
  [/^batch\/Job$/, (job) => ({ period: isLastingJob(job) ? 'month' : 'hour', pods: jobPods(job.spec) })],
  [/^batch\/CronJob$/, ({ spec }) => hourlyUsage(...jobPods(at(spec, 'jobTemplate', 'spec')))],
  [
    /^jobset\.x-k8s\.io\/JobSet$/,
    ({ spec }) =>
      hourlyUsage(
        ...asMaps(at(spec, 'replicatedJobs')).flatMap((set) =>
          jobPods(at(set, 'template', 'spec'), parseCount(set.replicas, 1)),
        ),
      ),
  ],
  ...SUPPORTED_SYSTEMS.flatMap(({ usageReaders = [] }) => usageReaders),
];

/** Returns undefined for kinds that are not known to have pods. */
export function readWorkloadUsage(object: KubeObject, inventory: Inventory): WorkloadUsage | undefined {
  const kind = groupKindOf(object);
  return READERS.find(([kinds]) => kinds.test(kind))?.[1](object, inventory);
}

/** Returns the usage of a workload's replicas. An autoscaled workload counts with its minimum. */
function replicaPods(workload: KubeObject, inventory: Inventory): PodUsage[] {
  const { value: replicas, field } = readMinReplicas(workload, inventory);
  if (replicas === 0) return [];
  const pod = podSpecOf(workload);
  const autoscaled = field.object.startsWith('HorizontalPodAutoscaler/') ? [uncountedPods(AUTOSCALER_GAP)] : [];
  return [
    readPodUsage(replicas, { pod, claims: claimTemplatesOf(workload).map(({ spec }) => asMap(spec)) }),
    ...launchedPods(pod),
    ...autoscaled,
  ];
}

function jobPods(spec: unknown, jobs: number = 1): PodUsage[] {
  const pod = asMap(at(spec, 'template', 'spec'));
  const parallelPods = Math.min(parseCount(at(spec, 'parallelism'), 1), parseCount(at(spec, 'completions'), Infinity));
  return [readPodUsage(jobs * parallelPods, { pod, claims: [] }), ...launchedPods(pod)];
}

function launchedPods(pod: Fields): PodUsage[] {
  return SUPPORTED_SYSTEMS.flatMap((system) => system.findLaunchedPods?.(pod) ?? []);
}
