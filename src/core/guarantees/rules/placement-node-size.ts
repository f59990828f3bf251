import { each, RuleDefinition } from './rule-definition';
import { ComponentPlan, NodeSizePlan } from '../../plan';
import { fix } from '../fix';
import { formatCount, formatMiBOrGiB } from '../words';

export const PLACEMENT_NODE_SIZE: RuleDefinition = {
  id: 'placement/node-size',
  proves:
    'If the platform declares the sizes of its nodes, the CPU and memory that each pod requests fit on one of them.',
  source:
    'Kubernetes, Resource Management for Pods and Containers, Troubleshooting: ' +
    'https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/ (a pod that is larger than all nodes is never scheduled)',
  appliesTo: ({ site }) => site.nodeSizes !== undefined,
  checks: [
    each(({ components }) => components.map(podRequests), {
      isMet: (pod, { site }) =>
        site.nodeSizes!.some((node) => pod.cpuMillis <= node.cpuMillis && pod.memoryBytes <= node.memoryBytes),
      problem: (pod, { site }) =>
        `each ${pod.name} pod requests ${formatCpuAndMemory(pod)}, so it stays pending: the nodes have ${site.nodeSizes!.map(formatCpuAndMemory).join(', or ')}`,
      inProps: ({ name }) => [fix`request less for each ${name} pod`],
      inPlatform: (_, { components }) => [
        fix`add a node of at least ${nodeSizeCode(components)} to nodeSizes of the platform`,
      ],
    }),
  ],
};

function podRequests({ name, resources: { cpuMillis = 0, memoryRequestBytes, memoryBytes } }: ComponentPlan) {
  return { name, cpuMillis, memoryBytes: memoryRequestBytes ?? memoryBytes };
}

function formatCpuAndMemory({ cpuMillis, memoryBytes }: NodeSizePlan): string {
  return `${formatCount(cpuMillis / 1000, 'core')} and ${formatMiBOrGiB(memoryBytes)}`;
}

/** Returns the code of a size on which a pod of each component fits. */
function nodeSizeCode(components: ComponentPlan[]): string {
  const pods = components.map(podRequests);
  const cores = Math.max(1, ...pods.map(({ cpuMillis }) => Math.ceil(cpuMillis / 1000)));
  const gibibytes = Math.max(...pods.map(({ memoryBytes }) => Math.ceil(memoryBytes / 2 ** 30)));
  return `{ cores: ${cores}, memory: Size.gibibytes(${gibibytes}) }`;
}
