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
   * image needs libfabric and aws-ofi-nccl; without them NCCL fails instead of using TCP. The nodes need EFA's device
   * plugin, huge pages, unlimited locked memory, and a security group that is open to itself.
   * @throws if the instance type has no EFA, or is not listed and `interfaces` is missing
   */
  public static efa(options: EfaOptions): Network {
    return new Network(efaFabric({ ...options }));
  }

  /**
   * GPUDirect RDMA on GKE. Each worker gets all adapters of its node, and mounts NCCL's plugin from it. The pod
   * security level `baseline` refuses such mounts, so the namespace needs an exception. The cluster needs Google's
   * DaemonSet `nccl-rdma-installer`. The pods get `LD_LIBRARY_PATH=/usr/local/nvidia/lib64`; if the image has its own
   * path, write both in `pods.environment`.
   * @throws if the machine type is not A3 Ultra or A4, or `networks` has not eight names
   */
  public static gpuDirect(options: GpuDirectOptions): Network {
    return new Network(gpuDirectFabric({ ...options }));
  }

  /**
   * InfiniBand or RoCE, on AKS or your own machines. The image needs libibverbs; without it NCCL fails instead of using
   * TCP. The container runtime must not limit locked memory (`LimitMEMLOCK=infinity`), because `IPC_LOCK` has no
   * effect for a user other than root. For another plugin of NCCL, set `NCCL_NET` in `pods.environment`.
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
