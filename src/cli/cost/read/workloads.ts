/*
 * The pods of objects that are no data system: Kubernetes' own workloads, and the resources of operators for streams,
 * batch jobs and training.
 */

import { groupKindOf, KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../../core/manifests/value';
import { Period, PodUsage } from '../../../support/cost/model';
import { AUTOSCALER_GAP, readPodUsage, uncountedPods } from '../../../support/cost/pods';
import { podDemand, SpecField } from '../../../support/model/operator-pools';
import { Inventory } from '../../../support/model/read/inventory';
import { claimTemplatesOf, parseCount, podSpecOf, readMinReplicas } from '../../../support/model/read/workload';
import { flinkPods } from '../../../systems/flink/commands/cost';
import { executorsOfDriver, sparkApplicationPods } from '../../../systems/spark/commands/cost';

export interface WorkloadUsage {
  readonly period: Period;
  readonly pods: readonly PodUsage[];
}

type Reader = (object: KubeObject, inventory: Inventory) => WorkloadUsage;

const monthlyUsage = (...pods: PodUsage[]): WorkloadUsage => ({ period: 'month', pods });
const hourlyUsage = (...pods: PodUsage[]): WorkloadUsage => ({ period: 'hour', pods });

const READERS: readonly [RegExp, Reader][] = [
  [
    /^(apps\/(StatefulSet|Deployment|ReplicaSet)|ReplicationController|(apps\.openshift\.io\/)?DeploymentConfig|Pod)$/,
    (object, inventory) => monthlyUsage(...replicaPods(object, inventory)),
  ],
  [
    /^apps\/DaemonSet$/,
    () => monthlyUsage(uncountedPods({ what: 'pods on each node', next: 'multiply their requests by your nodes' })),
  ],
  [/^batch\/Job$/, (job) => ({ period: isFlinkJobManager(job) ? 'month' : 'hour', pods: jobPods(job.spec) })],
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
  [/^kubeflow\.org\/\w+Job$/, ({ spec }) => hourlyUsage(...rolesOf(spec).map(rolePods))],
  [/^batch\.volcano\.sh\/Job$/, ({ spec }) => hourlyUsage(...asMaps(at(spec, 'tasks')).map(rolePods))],
  [/^trainer\.kubeflow\.org\/TrainJob$/, (job, inventory) => hourlyUsage(...trainJobPods(job, inventory))],
  [
    /^flink\.apache\.org\/FlinkDeployment$/,
    (object, inventory) => monthlyUsage(...flinkPods(SpecField.of(object, inventory))),
  ],
  [
    /^sparkoperator\.k8s\.io\/SparkApplication$/,
    ({ spec }) => ({
      period: at(spec, 'restartPolicy', 'type') === 'Always' ? 'month' : 'hour',
      pods: sparkApplicationPods(spec),
    }),
  ],
  [
    /^sparkoperator\.k8s\.io\/ScheduledSparkApplication$/,
    ({ spec }) => hourlyUsage(...sparkApplicationPods(at(spec, 'template'))),
  ],
  [
    /^kafka\.strimzi\.io\/Kafka(Connect|MirrorMaker2|Bridge)$/,
    (object, inventory) =>
      monthlyUsage(workerPods(SpecField.of(object, inventory), 'resources', object.kind === 'KafkaBridge' ? 1 : 3)),
  ],
  [
    /^platform\.confluent\.io\/(Connect|SchemaRegistry|KsqlDB|ControlCenter)$/,
    (object, inventory) => monthlyUsage(workerPods(SpecField.of(object, inventory), 'podTemplate.resources', 1)),
  ],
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
    ...executorsOfDriver(pod),
    ...autoscaled,
  ];
}

/** Whether the Job runs Flink's JobManagers for this library, and so lasts as long as the stream. */
function isFlinkJobManager(job: KubeObject): boolean {
  return labelOf(job, 'app.kubernetes.io/name') === 'flink' && labelOf(job, 'app.kubernetes.io/component') === 'leader';
}

function jobPods(spec: unknown, jobs: number = 1): PodUsage[] {
  const pod = asMap(at(spec, 'template', 'spec'));
  const parallelPods = Math.min(parseCount(at(spec, 'parallelism'), 1), parseCount(at(spec, 'completions'), Infinity));
  return [readPodUsage(jobs * parallelPods, { pod, claims: [] }), ...executorsOfDriver(pod)];
}

function rolesOf(spec: unknown): unknown[] {
  return Object.entries(asMap(spec))
    .filter(([key]) => key.endsWith('ReplicaSpecs'))
    .flatMap(([, roles]) => Object.values(asMap(roles)));
}

function rolePods(role: unknown): PodUsage {
  return readPodUsage(parseCount(at(role, 'replicas'), 1), { pod: asMap(at(role, 'template', 'spec')), claims: [] });
}

/**
 * Returns the usage of a TrainJob's nodes. The job overrides their number and resources in the runtime. Initializers
 * are not counted, because they only run before the nodes.
 */
function trainJobPods(job: KubeObject, inventory: Inventory): PodUsage[] {
  const { kind = 'ClusterTrainingRuntime', name } = asMap(at(job, 'spec', 'runtimeRef'));
  const runtime = inventory.findByName(`trainer.kubeflow.org/${kind}`, name, job);
  const nodes = asMaps(at(runtime, 'spec', 'template', 'spec', 'replicatedJobs')).find((set) => set.name === 'node');
  const [template, trainer] = [
    asMap(at(nodes, 'template', 'spec', 'template', 'spec')),
    asMap(at(job, 'spec', 'trainer')),
  ];
  const pod: Fields = trainer.resourcesPerNode
    ? { ...template, containers: [{ resources: trainer.resourcesPerNode }] }
    : template;
  return [
    readPodUsage(parseCount(trainer.numNodes ?? at(runtime, 'spec', 'mlPolicy', 'numNodes'), 1), { pod, claims: [] }),
  ];
}

function workerPods(spec: SpecField, resourcesPath: string, defaultReplicas: number): PodUsage {
  return readPodUsage(spec.at('replicas').count(defaultReplicas).value, podDemand(spec.at(resourcesPath)));
}
