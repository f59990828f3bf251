import { DeviceSlice } from './framework';
import { refuse } from '../../core/guarantees/message';
import { PodOptions, SitePlan } from '../../core/plan';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { formatValue, checkWholeNumber } from '../../core/props/values';

/**
 * Options of accelerators.
 */
export interface AcceleratorOptions {
  /** The number of devices for each worker: 1 or more. */
  readonly perWorker: number;
  /**
   * The model, as in the node labels of the platform: `nvidia-l4` on GKE, `NVIDIA-A100-SXM4-80GB` with GPU feature
   * discovery.
   * @default - any model
   */
  readonly model?: string;
}

/**
 * Options of Google TPUs.
 */
export interface TpuOptions {
  /** The number of chips for each worker. It must be the number of chips in a machine of the slice. */
  readonly perWorker: number;
  /** The model, `tpu-v6e-slice`. */
  readonly model: string;
  /** The topology, which describes how the chips of the slice are connected: `2x4`. */
  readonly topology: string;
}

/**
 * Accelerators of the workers, such as GPUs. Request and limit are equal, because Kubernetes only assigns whole
 * devices. The platform defines the taints and labels of the nodes that have them.
 */
export class Accelerator {
  /** NVIDIA GPUs, `nvidia.com/gpu`. @throws if `perWorker` is less than 1 */
  public static nvidia(options: AcceleratorOptions): Accelerator {
    return new Accelerator('Accelerator.nvidia', 'nvidia.com/gpu', options.perWorker, options.model);
  }

  /** AMD GPUs, `amd.com/gpu`. @throws if `perWorker` is less than 1 */
  public static amd(options: AcceleratorOptions): Accelerator {
    return new Accelerator('Accelerator.amd', 'amd.com/gpu', options.perWorker, options.model);
  }

  /**
   * Google TPUs, `google.com/tpu`. GKE only. If a slice has several machines, the job must have one worker for each of
   * them. Such a slice is a node pool: all workers run in one pool, which no other job of this library uses.
   * @see https://cloud.google.com/kubernetes-engine/docs/concepts/plan-tpus
   * @throws if `perWorker` is less than 1, or does not divide the number of chips in the slice
   */
  public static tpu(options: TpuOptions): Accelerator {
    checkTpuOptions(options);
    return new Accelerator('Accelerator.tpu', 'google.com/tpu', options.perWorker, options.model, options.topology);
  }

  /** AWS Trainium and Inferentia, `aws.amazon.com/neuron`. EKS only. @throws if `perWorker` is less than 1 */
  public static neuron(options: AcceleratorOptions): Accelerator {
    return new Accelerator('Accelerator.neuron', 'aws.amazon.com/neuron', options.perWorker, options.model);
  }

  private constructor(
    private readonly path: string,
    private readonly resource: string,
    private readonly perWorker: number,
    private readonly model?: string,
    private readonly topology?: string,
  ) {
    checkWholeNumber(path, 'perWorker', perWorker, 1);
  }

  /** The extended resources of a worker. @internal */
  public get _devices(): Record<string, string> {
    return { [this.resource]: String(this.perWorker) };
  }

  /**
   * The slice that several workers share, each on a different machine. Undefined if each worker has a whole slice.
   * @internal
   */
  public get _slice(): DeviceSlice | undefined {
    const { topology, perWorker } = this;
    const workers = topology === undefined ? 1 : countChips(topology) / perWorker;
    return workers > 1 ? { topology: topology!, workers } : undefined;
  }

  /**
   * Returns the node selector and the tolerations for nodes with these accelerators. Both are empty if the platform is
   * unknown.
   * @throws if the platform does not have these accelerators, or no node label for the model
   * @internal
   */
  public _nodePlacement(path: string, site: SitePlan): PodOptions {
    const { accelerators: platformDevices } = site;
    const device = platformDevices?.find(({ resource }) => resource === this.resource);
    if (platformDevices && !device) {
      refuse({
        path,
        what: 'accelerators',
        got: `${this.resource} on ${site.platform}`,
        expected: `a device that this platform has: ${platformDevices.map(({ resource }) => resource).join(', ')}`,
        change: 'choose another accelerator, or another platform',
      });
    }
    return {
      nodeSelector: {
        ...this.nodeSelectorEntry(path, site, 'model', this.model, device?.modelLabel),
        ...this.nodeSelectorEntry(path, site, 'topology', this.topology, device?.topologyLabel),
      },
      tolerations: device?.taints ?? [],
    };
  }

  private nodeSelectorEntry(
    path: string,
    site: SitePlan,
    what: string,
    value?: string,
    label?: string,
  ): Record<string, string> {
    if (value === undefined) return {};
    if (label === undefined) {
      refuse({
        path,
        what: `accelerators.${what}`,
        got: `${formatValue(value)} of ${this.resource} on ${site.platform}`,
        expected: `none, because no node label of this platform contains the ${what}`,
        change: `remove ${what}, and select your node pool by a label: pods: { nodeSelector: { ... } }`,
      });
    }
    if (!/^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/.test(value)) {
      refuse({
        path: this.path,
        what,
        got: formatValue(value),
        expected: `a value of the node label ${label}`,
        change: `use a value that \`kubectl get nodes -L ${label}\` shows`,
      });
    }
    return { [label!]: value };
  }
}

const TOPOLOGY = /^[1-9][0-9]*(x[1-9][0-9]*){1,2}$/;

/** Returns the number of chips in a slice: 16 for `4x4`. */
function countChips(topology: string): number {
  return topology.split('x').reduce((product, side) => product * Number(side), 1);
}

/** Checks the number of chips for each worker. All machines of a slice have the same number. */
function checkTpuOptions({ topology, perWorker }: TpuOptions): void {
  const path = 'Accelerator.tpu';
  if (!TOPOLOGY.test(topology)) {
    refuse({
      path,
      what: 'topology',
      got: formatValue(topology),
      expected: 'two or three numbers with x between them',
      change: `write topology: ${suggestValidSpelling(topology, TOPOLOGY, '2x4', String(topology).replace(/\D+/g, 'x'))}`,
    });
  }
  checkWholeNumber(path, 'perWorker', perWorker, 1);
  const totalChips = countChips(topology);
  if (totalChips % perWorker !== 0) {
    refuse({
      path,
      what: 'perWorker',
      got: `${perWorker} of the ${totalChips} chips of ${topology}`,
      expected: 'the number of chips in each machine, which must divide the number in the slice',
      change: `write ${perWorker > totalChips ? `perWorker: ${totalChips}` : 'perWorker: 1, 4 or 8, as in the machine type'}, or another topology`,
    });
  }
}
