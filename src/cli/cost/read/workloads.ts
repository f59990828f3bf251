/*
 * The pods of objects that are no data system: Kubernetes' own workloads, and the resources of operators for streams, batch jobs and training.
 */

import { flinkPods } from './flink';
import { AUTOSCALED, podsOf, uncounted } from './pods';
import { executorsOfDriver, sparkApplicationPods } from './spark';
import { kindOf, KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { demandOf, Spec } from '../../survives/operators/pools';
import { Inventory } from '../../survives/read/inventory';
import { claimTemplatesOf, countOf, podSpecOf, replicasOf } from '../../survives/read/workload';
import { Period, Pods } from '../model';

export interface Workload {
  readonly period: Period;
  readonly pods: readonly Pods[];
}

type Reader = (object: KubeObject, inventory: Inventory) => Workload;

const monthly = (...pods: Pods[]): Workload => ({ period: 'month', pods });
const hourly = (...pods: Pods[]): Workload => ({ period: 'hour', pods });

const READERS: readonly [RegExp, Reader][] = [
  [
    /^(apps\/(StatefulSet|Deployment|ReplicaSet)|ReplicationController|(apps\.openshift\.io\/)?DeploymentConfig|Pod)$/,
    (object, inventory) => monthly(...replicated(object, inventory)),
  ],
  [
    /^apps\/DaemonSet$/,
    () => monthly(uncounted({ what: 'pods on each node', next: 'multiply their requests by your nodes' })),
  ],
  [/^batch\/Job$/, (job) => ({ period: isFlinkLeader(job) ? 'month' : 'hour', pods: jobPods(job.spec) })],
  [/^batch\/CronJob$/, ({ spec }) => hourly(...jobPods(at(spec, 'jobTemplate', 'spec')))],
  [
    /^jobset\.x-k8s\.io\/JobSet$/,
    ({ spec }) =>
      hourly(
        ...mapsOf(at(spec, 'replicatedJobs')).flatMap((set) =>
          jobPods(at(set, 'template', 'spec'), countOf(set.replicas, 1)),
        ),
      ),
  ],
  [/^kubeflow\.org\/\w+Job$/, ({ spec }) => hourly(...rolesOf(spec).map(rolePods))],
  [/^batch\.volcano\.sh\/Job$/, ({ spec }) => hourly(...mapsOf(at(spec, 'tasks')).map(rolePods))],
  [/^trainer\.kubeflow\.org\/TrainJob$/, (job, inventory) => hourly(...trainJobPods(job, inventory))],
  [/^flink\.apache\.org\/FlinkDeployment$/, (object, inventory) => monthly(...flinkPods(Spec.of(object, inventory)))],
  [
    /^sparkoperator\.k8s\.io\/SparkApplication$/,
    ({ spec }) => ({
      period: at(spec, 'restartPolicy', 'type') === 'Always' ? 'month' : 'hour',
      pods: sparkApplicationPods(spec),
    }),
  ],
  [
    /^sparkoperator\.k8s\.io\/ScheduledSparkApplication$/,
    ({ spec }) => hourly(...sparkApplicationPods(at(spec, 'template'))),
  ],
  [
    /^kafka\.strimzi\.io\/Kafka(Connect|MirrorMaker2|Bridge)$/,
    (object, inventory) =>
      monthly(workers(Spec.of(object, inventory), 'resources', object.kind === 'KafkaBridge' ? 1 : 3)),
  ],
  [
    /^platform\.confluent\.io\/(Connect|SchemaRegistry|KsqlDB|ControlCenter)$/,
    (object, inventory) => monthly(workers(Spec.of(object, inventory), 'podTemplate.resources', 1)),
  ],
];

/** Returns undefined for kinds that are not known to have pods. */
export function workloadOf(object: KubeObject, inventory: Inventory): Workload | undefined {
  const kind = kindOf(object);
  return READERS.find(([kinds]) => kinds.test(kind))?.[1](object, inventory);
}

/** An autoscaled workload counts with its minimum. */
function replicated(workload: KubeObject, inventory: Inventory): Pods[] {
  const { value: replicas, field } = replicasOf(workload, inventory);
  if (replicas === 0) return [];
  const pod = podSpecOf(workload);
  const autoscaled = field.object.startsWith('HorizontalPodAutoscaler/') ? [uncounted(AUTOSCALED)] : [];
  return [
    podsOf(replicas, { pod, claims: claimTemplatesOf(workload).map(({ spec }) => mapOf(spec)) }),
    ...executorsOfDriver(pod),
    ...autoscaled,
  ];
}

/** This library runs the leaders of Flink as a Job, which lasts as long as the stream. */
function isFlinkLeader(job: KubeObject): boolean {
  return labelOf(job, 'app.kubernetes.io/name') === 'flink' && labelOf(job, 'app.kubernetes.io/component') === 'leader';
}

function jobPods(spec: unknown, jobs: number = 1): Pods[] {
  const pod = mapOf(at(spec, 'template', 'spec'));
  const atOnce = Math.min(countOf(at(spec, 'parallelism'), 1), countOf(at(spec, 'completions'), Infinity));
  return [podsOf(jobs * atOnce, { pod, claims: [] }), ...executorsOfDriver(pod)];
}

function rolesOf(spec: unknown): unknown[] {
  return Object.entries(mapOf(spec))
    .filter(([key]) => key.endsWith('ReplicaSpecs'))
    .flatMap(([, roles]) => Object.values(mapOf(roles)));
}

function rolePods(role: unknown): Pods {
  return podsOf(countOf(at(role, 'replicas'), 1), { pod: mapOf(at(role, 'template', 'spec')), claims: [] });
}

/** The job overrides the number and the resources of the runtime's nodes. Its initializers only run before them. */
function trainJobPods(job: KubeObject, inventory: Inventory): Pods[] {
  const { kind = 'ClusterTrainingRuntime', name } = mapOf(at(job, 'spec', 'runtimeRef'));
  const runtime = inventory.named(`trainer.kubeflow.org/${kind}`, name, job);
  const nodes = mapsOf(at(runtime, 'spec', 'template', 'spec', 'replicatedJobs')).find((set) => set.name === 'node');
  const [template, trainer] = [
    mapOf(at(nodes, 'template', 'spec', 'template', 'spec')),
    mapOf(at(job, 'spec', 'trainer')),
  ];
  const pod: Fields = trainer.resourcesPerNode
    ? { ...template, containers: [{ resources: trainer.resourcesPerNode }] }
    : template;
  return [podsOf(countOf(trainer.numNodes ?? at(runtime, 'spec', 'mlPolicy', 'numNodes'), 1), { pod, claims: [] })];
}

function workers(spec: Spec, resources: string, byDefault: number): Pods {
  return podsOf(spec.at('replicas').count(byDefault).value, demandOf(spec.at(resources)));
}
