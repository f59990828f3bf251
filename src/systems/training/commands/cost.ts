import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../../core/manifests/value';
import { PodUsage } from '../../../support/cost/model';
import { hourlyUsage, readPodUsage, UsageReader } from '../../../support/cost/pods';
import { Inventory } from '../../../support/model/read/inventory';
import { parseCount } from '../../../support/model/read/workload';

export const TRAINING_USAGE: readonly UsageReader[] = [
  [/^kubeflow\.org\/\w+Job$/, ({ spec }) => hourlyUsage(...rolesOf(spec).map(rolePods))],
  [/^batch\.volcano\.sh\/Job$/, ({ spec }) => hourlyUsage(...asMaps(at(spec, 'tasks')).map(rolePods))],
  [/^trainer\.kubeflow\.org\/TrainJob$/, (job, inventory) => hourlyUsage(...trainJobPods(job, inventory))],
];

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
