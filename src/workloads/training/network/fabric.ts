import { HostPathPlan, SitePlan } from '../../../core/plan';

/** The job for which a network is configured. */
export interface FabricRequest {
  readonly path: string;
  readonly site: SitePlan;
  /** The number of accelerators of a worker; 0 without accelerators. */
  readonly acceleratorCount: number;
  /** Whether the accelerators are GPUs, which communicate through NCCL or its port for AMD. */
  readonly usesGpus: boolean;
  /** Whether NCCL must use this network, because several workers have GPUs. */
  readonly needsNccl: boolean;
}

/** The additions to the workers' pods with which they use a network. */
export interface Fabric {
  readonly resources?: Record<string, string>;
  /** Defaults, which the user's variables override. */
  readonly environment?: Record<string, string>;
  readonly nodeSelector?: Record<string, string>;
  readonly annotations?: Record<string, string>;
  readonly hostPaths?: HostPathPlan[];
  /** The node label whose value must be the same for all pods. */
  readonly affinityTopologyKey?: string;
}
