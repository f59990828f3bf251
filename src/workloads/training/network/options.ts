import { Size } from 'cdk8s';

/**
 * Options of the Elastic Fabric Adapter (EFA) of AWS.
 */
export interface EfaOptions {
  /** The instance type of the nodes, `p5.48xlarge`. Pods only run on nodes of this type. */
  readonly instanceType: string;
  /**
   * The number of EFA interfaces for each worker. Required for instance types that the library does not list.
   * @default - the worker gets the same share of the node's interfaces as of its accelerators, and at least one
   */
  readonly interfaces?: number;
  /**
   * The memory in huge pages of 2 MiB for each worker. With a size of 0, the pods request none, and libfabric is
   * configured to use none. Write 0 if Karpenter starts no node, or if data loaders fail with `Cannot allocate memory`.
   * @default - the worker's share of 5 GiB
   */
  readonly hugePages?: Size;
}

/**
 * Options of GPUDirect RDMA on GKE.
 */
export interface GpuDirectOptions {
  /** The machine type of the nodes: `a3-ultragpu-8g` or `a4-highgpu-8g`. Pods only run on nodes of this type. */
  readonly machineType: string;
  /**
   * The names of the cluster's eight `Network` objects for RDMA.
   * @default - `rdma-0` to `rdma-7`
   */
  readonly networks?: string[];
}

/**
 * Options of InfiniBand and RoCE.
 */
export interface RdmaOptions {
  /** The extended resource of the device plugin: `rdma/ib`, `rdma/shared_ib`. */
  readonly resource: string;
  /**
   * The number of these devices for each worker: all adapters of the node with the SR-IOV plugin, 1 with the plugin for
   * shared devices.
   */
  readonly perWorker: number;
  /**
   * The NetworkAttachmentDefinitions of Multus that each worker is attached to, for RoCE. Repeat a name for each
   * interface.
   * @default - none
   */
  readonly networks?: string[];
  /**
   * The node label that identifies a fabric. All workers run on nodes with the same value.
   * @default - on AKS the label of the node pool; otherwise none: all nodes with the resource are connected
   */
  readonly fabricLabel?: string;
}
