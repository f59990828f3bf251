import { each, RuleDefinition } from './rule-definition';
import { ComponentPlan } from '../../plan';
import { fix } from '../fix';
import { formatMiBOrGiB } from '../words';

const MIB = 2 ** 20;
/** The largest share of the memory for the heap, if the system also depends on the page cache. */
const SHARE_WITH_PAGE_CACHE = 0.5;
/**
 * The largest share without the page cache. The rest is for threads, code, direct buffers and tools in the same
 * container.
 */
const SHARE_WITHOUT_PAGE_CACHE = 0.75;

export const MEMORY_HEAP: RuleDefinition = {
  id: 'memory/heap',
  proves:
    'The heap and in-memory volumes leave enough memory for the rest of the process, so that the pod is not killed (OOMKilled). ' +
    'Together they use at most half of the memory if the system depends on the page cache, and otherwise at most 75 %.',
  source:
    'Elasticsearch, Advanced configuration, heap size: https://www.elastic.co/guide/en/elasticsearch/reference/7.11/advanced-configuration.html ' +
    '("no more than 50% of your total system memory": off-heap buffers and the file system cache need the rest); ' +
    'Eclipse OpenJ9, -XX:+UseContainerSupport: https://eclipse.dev/openj9/docs/xxusecontainersupport (75 % of a container of more than 2 GB); ' +
    'Kubernetes, Volumes, emptyDir: https://kubernetes.io/docs/concepts/storage/volumes/#emptydir (in memory it counts against the limit)',
  checks: [
    each(({ components }) => components.flatMap((component) => findMemoryUse(component) ?? []), {
      isMet: ({ heapBytes, volumeBytes, maxBytes }) => heapBytes + volumeBytes <= maxBytes,
      problem: ({ name, heapBytes, volumeBytes, memoryBytes, maxBytes, usesPageCache }) =>
        `each ${name} pod uses ${formatMiBOrGiB(heapBytes)} of its ${formatMiBOrGiB(memoryBytes)} for the heap` +
        `${volumeBytes > 0 ? ` and ${formatMiBOrGiB(volumeBytes)} for in-memory volumes` : ''}, ` +
        `but more than ${formatMiBOrGiB(maxBytes)} leaves too little for ${usesPageCache ? 'the page cache' : 'the rest of the process'}`,
      inProps: ({ maxHeapMiB, neededMiB }) => [
        ...(maxHeapMiB > 0 ? [fix`write heap: Size.mebibytes(${maxHeapMiB})`] : []),
        fix`write memory: { limit: Size.mebibytes(${neededMiB}) } in the resources`,
      ],
      inPatch: ({ neededMiB }) => [fix`raise the memory to ${neededMiB} MiB`],
    }),
  ],
};

/** Returns how a pod uses its memory, if it has a managed heap. */
function findMemoryUse({ name, resources, volumes = [] }: ComponentPlan) {
  const { heapBytes, memoryBytes, usesPageCache } = resources;
  if (heapBytes === undefined) return undefined;
  const share = usesPageCache ? SHARE_WITH_PAGE_CACHE : SHARE_WITHOUT_PAGE_CACHE;
  const volumeBytes = volumes.filter(({ inMemory }) => inMemory).reduce((sum, { bytes = 0 }) => sum + bytes, 0);
  const maxBytes = memoryBytes * share;
  const maxHeapMiB = Math.floor((maxBytes - volumeBytes) / MIB);
  const neededMiB = Math.ceil((heapBytes + volumeBytes) / share / MIB);
  return { name, heapBytes, memoryBytes, usesPageCache, volumeBytes, maxBytes, maxHeapMiB, neededMiB };
}
