import { efaFabric } from './efa';
import { Fabric, FabricRequest } from './fabric';
import { gpuDirectFabric } from './gpu-direct';
import { EfaOptions, GpuDirectOptions, RdmaOptions } from './options';
import { rdmaFabric } from './rdma';

/**
 * The network over which the workers of a training job exchange gradients. The nodes need its drivers and its device
 * plugin.
 */
export class Network {
  /**
   * The Elastic Fabric Adapter of AWS. The workers request its interfaces and huge pages, and run in one zone. The
   * image needs libfabric and aws-ofi-nccl; without them NCCL fails instead of using TCP.
   * @throws if the instance type has no EFA, or is not listed and `interfaces` is missing
   */
  public static efa(options: EfaOptions): Network {
    return new Network(efaFabric({ ...options }));
  }

  /**
   * GPUDirect RDMA on GKE. Each worker gets all adapters of its node, and mounts NCCL's plugin from it. The pod
   * security level `baseline` refuses such mounts, so the namespace needs an exception. The cluster needs Google's
   * DaemonSet `nccl-rdma-installer`.
   * @throws if the machine type is not A3 Ultra or A4, or `networks` has not eight names
   */
  public static gpuDirect(options: GpuDirectOptions): Network {
    return new Network(gpuDirectFabric({ ...options }));
  }

  /**
   * InfiniBand or RoCE, on AKS or your own machines. The image needs libibverbs; without it NCCL fails instead of using
   * TCP. The container runtime must not limit locked memory.
   * @throws if a name is not valid, or `perWorker` is less than 1
   */
  public static rdma(options: RdmaOptions): Network {
    return new Network(rdmaFabric({ ...options }));
  }

  /** The ordinary network of the pods. It changes no manifest, and turns off the warning about a missing network. */
  public static tcp(): Network {
    return new Network(() => ({}));
  }

  private constructor(private readonly fabric: (request: FabricRequest) => Fabric) {}

  /** @internal */
  public _fabric(request: FabricRequest): Fabric {
    return this.fabric(request);
  }
}
