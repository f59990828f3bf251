/** The resources of one pod of a component. */
export interface ResourcePlan {
  /**
   * CPU request, in thousandths of a core.
   * @default - no request
   */
  readonly cpuMillis?: number;
  /**
   * CPU limit, in thousandths of a core.
   * @default - no limit
   */
  readonly cpuLimitMillis?: number;
  /** The memory limit in bytes. It also covers the page cache. */
  readonly memoryBytes: number;
  /**
   * A memory request below the limit, in bytes.
   * @default - the request equals the limit
   */
  readonly memoryRequestBytes?: number;
  /**
   * The part of the memory that is used as a managed heap, in bytes.
   * @default - the system has no managed heap
   */
  readonly heapBytes?: number;
  /** Whether the system depends on the page cache, which uses the memory beside the heap. */
  readonly usesPageCache?: boolean;
  /**
   * Disk space in bytes that is requested on the node for volumes that are deleted with the pod.
   * @default - no request
   */
  readonly ephemeralStorageBytes?: number;
  /**
   * Extended resources by name, such as `nvidia.com/gpu`. The values are whole numbers; request and limit are equal.
   */
  readonly extendedResources?: Record<string, string>;
}
