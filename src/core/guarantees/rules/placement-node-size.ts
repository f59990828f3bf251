import { RuleDefinition } from './rule-definition';
import { NodeSizePlan } from '../../plan';
import { fix } from '../fix';
import { formatMiBOrGiB, formatCount } from '../words';

export const PLACEMENT_NODE_SIZE: RuleDefinition = {
  id: 'placement/node-size',
  proves:
    'If the platform declares the sizes of its nodes, the CPU and memory that each pod requests fit on one of them.',
  source:
    'Kubernetes, Resource Management for Pods and Containers, Troubleshooting: ' +
    'https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/ (a pod that is larger than all nodes is never scheduled)',
  check: ({ components, site: { nodeSizes } }) =>
    components.flatMap(({ name, resources }) => {
      const cpuMillis = resources.cpuMillis ?? 0;
      const memoryBytes = resources.memoryRequestBytes ?? resources.memoryBytes;
      if (!nodeSizes || nodeSizes.some((node) => cpuMillis <= node.cpuMillis && memoryBytes <= node.memoryBytes)) {
        return [];
      }
      return [
        {
          problem: `each ${name} pod requests ${formatCpuAndMemory({ cpuMillis, memoryBytes })}, so it stays pending: the nodes have ${nodeSizes.map(formatCpuAndMemory).join(', or ')}`,
          inProps: [fix`request less for each ${name} pod`],
          inPlatform: [fix`add a larger node to nodeSizes of the platform`],
        },
      ];
    }),
};

function formatCpuAndMemory({ cpuMillis, memoryBytes }: NodeSizePlan): string {
  return `${formatCount(cpuMillis / 1000, 'core')} and ${formatMiBOrGiB(memoryBytes)}`;
}
