// The nodes that the scheduler chooses for jobs with scratch space, and with simulated TPU slices.
import { Size } from 'cdk8s';
import { Jobs } from './jobs';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures } from '../../../harness/record';
import { JAX_IMAGE } from '../../../images/jax/recipe';
import { declare } from '../declared';
import { PATIENCE_SECONDS } from '../world';
import { Accelerator, Jax, Platform, Risk, Rule, TrainingJobProps } from 'cdk8s-data';

const TPU = 'google.com/tpu',
  MODEL = 'tpu-v6e-slice',
  TOPOLOGY = '1x2';

function asleep(namespace: string, nodes: number, props: Partial<TrainingJobProps>): KubeObject[] {
  const acceptedRisks = [Rule.GANG_ALL_OR_NOTHING, Rule.CHECKPOINT_DURABLE].map((rule) =>
    Risk.accept(rule, 'the pods only wait for a node'),
  );
  const declaration = { namespace, framework: Jax.distributed({ nodes }), image: JAX_IMAGE, command: ['sleep', '600'] };
  return declare(declaration, 'r1', {
    checkpoints: undefined,
    resources: { memory: { limit: Size.mebibytes(64) } },
    acceptedRisks,
    ...props,
  });
}

export const reserving = (size: Size): Partial<TrainingJobProps> => ({
  resources: { memory: { limit: Size.mebibytes(64) }, ephemeralStorage: { limit: size } },
});
export const onlyLimiting = (): Partial<TrainingJobProps> => ({});

/** Returns a job of two workers that share a slice. */
export const onSlice = (namespace: string) =>
  asleep(namespace, 2, {
    accelerators: Accelerator.tpu({ perWorker: 1, model: MODEL, topology: TOPOLOGY }),
    platform: Platform.gke({ region: 'us-central1', kubernetesVersion: '1.34' }),
  });

async function nodesOf({ api }: LocalCluster): Promise<KubeObject[]> {
  return (await api.list({ apiVersion: 'v1', kind: 'Node' })).map((node) => ({
    ...node,
    apiVersion: 'v1',
    kind: 'Node',
  }));
}

/** Applies a job, waits until the scheduler has tried each of its pods, and returns the nodes of those that got one. */
async function schedule(jobs: Jobs, pods: number): Promise<string[]> {
  await jobs.apply();
  const wasTried = ({ status }: KubeObject) =>
    status.conditions?.some(({ type }: { type: string }) => type === 'PodScheduled');
  const selection = { apiVersion: 'v1', kind: 'Pod', namespace: jobs.namespace };
  await jobs.local.api.until(
    'the scheduler has tried each pod',
    selection,
    (all) => all.filter(wasTried).length === pods,
    PATIENCE_SECONDS,
  );
  return (await jobs.list('v1', 'Pod')).flatMap(({ spec }) => spec.nodeName ?? []);
}

/** Declares one pod more than there are nodes, each with 60% of a node's disk. One pod must wait. */
export async function reserveScratch(
  cluster: LocalCluster,
  jobsOf: (declared: (namespace: string) => KubeObject[]) => Jobs,
  scratch: (size: Size) => Partial<TrainingJobProps>,
): Promise<Figures> {
  const nodes = await nodesOf(cluster);
  const kibibytes = Math.floor(0.6 * parseInt(nodes[0].status.capacity['ephemeral-storage'], 10));
  const used = await schedule(
    jobsOf((namespace) => asleep(namespace, nodes.length + 1, scratch(Size.kibibytes(kibibytes)))),
    nodes.length + 1,
  );
  expected(
    used.length === nodes.length && new Set(used).size === nodes.length,
    `${used.length} pods got the disks of ${new Set(used).size} nodes`,
  );
  return { placed: used.length };
}

/** Makes two nodes a pool each, with TPUs for all pods. Of three jobs, two must get a pool each, and the third none. */
export async function takePools(cluster: LocalCluster, all: Jobs[]): Promise<Figures> {
  for (const node of (await nodesOf(cluster)).slice(1)) {
    const labels = { 'gke-nodepool': node.metadata.name, 'gke-tpu-accelerator': MODEL, 'gke-tpu-topology': TOPOLOGY };
    await cluster.api.patch(node, {
      metadata: {
        labels: Object.fromEntries(Object.entries(labels).map(([key, value]) => [`cloud.google.com/${key}`, value])),
      },
    });
    await cluster.api.patch(node, { status: { capacity: { [TPU]: '16' }, allocatable: { [TPU]: '16' } } }, '/status');
  }
  const pools: string[][] = [];
  for (const jobs of all) {
    pools.push(await schedule(jobs, 2));
  }
  const [first, second, third] = pools;
  const hasOnePool = (used: string[]) => used.length === 2 && used[0] === used[1];
  expected(
    hasOnePool(first) && hasOnePool(second) && first[0] !== second[0] && third.length === 0,
    `the jobs got the pools ${JSON.stringify(pools)}`,
  );
  return { pools: 2, waiting: 1 };
}
