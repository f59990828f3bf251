import { Network } from './network';
import { refuse, warn } from '../../../core/guarantees/message';
import { ComponentPlan, SitePlan } from '../../../core/plan';
import { withoutUndefined } from '../../../core/plan/absent';
import { variableNames } from '../../../core/props/pod';
import { acceleratorsPerWorker, hasGpus, countWorkers } from '../workers';

/** Returns the component with the devices, variables and placement of its network. */
export function withNetwork(path: string, site: SitePlan, component: ComponentPlan, network?: Network): ComponentPlan {
  if (network === undefined) {
    warnOfTcp(path, site, component);
    return component;
  }
  const { resources, pod, secretVariables = [] } = component;
  const fabric = network._fabric({
    path,
    site,
    acceleratorCount: acceleratorsPerWorker(component),
    usesGpus: hasGpus(component),
    needsNccl: hasGpus(component) && countWorkers(component) > 1,
  });
  if (!fabric.resources) return component;
  for (const [label, value] of Object.entries(fabric.nodeSelector ?? {})) {
    const selected = pod?.nodeSelector?.[label] ?? value;
    if (selected === value) continue;
    const isModel = site.accelerators?.some(({ modelLabel }) => modelLabel === label);
    refuse({
      path,
      what: isModel ? 'accelerators.model' : 'pods.nodeSelector',
      got: `${label}: ${selected}`,
      expected: `${value}, as in network`,
      change: 'remove it',
    });
  }
  if (pod?.environment?.NCCL_IB_DISABLE === '1' && fabric.environment?.NCCL_NET === 'IB') {
    refuse({
      path,
      what: 'pods.environment.NCCL_IB_DISABLE',
      problem: 'it forbids NCCL to use the declared network',
      change: 'remove it, or write network: Network.tcp()',
    });
  }
  const overriddenNames = [...variableNames(pod), ...secretVariables.map(({ name }) => name)];
  return {
    ...component,
    resources: { ...resources, extendedResources: { ...resources.extendedResources, ...fabric.resources } },
    environment: {
      ...component.environment,
      ...Object.fromEntries(
        Object.entries(fabric.environment ?? {}).filter(([name]) => !overriddenNames.includes(name)),
      ),
    },
    pod: {
      ...pod,
      annotations: { ...fabric.annotations, ...pod?.annotations },
      nodeSelector: { ...pod?.nodeSelector, ...fabric.nodeSelector },
    },
    ...withoutUndefined({ hostPaths: fabric.hostPaths }),
    ...(fabric.affinityTopologyKey !== undefined &&
      countWorkers(component) > 1 && { affinityTopologyKey: fabric.affinityTopologyKey }),
  };
}

const FAST_NETWORK_EXAMPLES: Record<string, string> = {
  eks: "Network.efa({ instanceType: '...' })",
  gke: "Network.gpuDirect({ machineType: '...' })",
};

/**
 * Warns that several workers with GPUs exchange gradients over TCP. The times assume a ring all-reduce, in which each
 * node sends the gradients up to twice: 2 x 2 GB for a billion parameters of 16 bits, which is 32 Gbit.
 */
function warnOfTcp(path: string, { platform }: SitePlan, component: ComponentPlan): void {
  const workers = countWorkers(component);
  if (workers < 2 || !hasGpus(component)) return;
  const example = Object.hasOwn(FAST_NETWORK_EXAMPLES, platform)
    ? FAST_NETWORK_EXAMPLES[platform]
    : 'Network.rdma({ ... })';
  warn('training/tcp-network', {
    path,
    what: 'network',
    problem:
      `the ${workers} workers exchange gradients over TCP. For each billion parameters of 16 bits, their ${workers * acceleratorsPerWorker(component)} GPUs ` +
      'wait for up to 1.3 s in each step at 25 Gbit/s, and 0.08 s at 400 Gbit/s',
    change: `write network: ${example}, or Network.tcp() to accept this`,
  });
}
