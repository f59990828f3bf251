import { refuse } from '../../../core/guarantees/message';
import { SuccessPolicy, WorkloadPlan } from '../../../core/plan';
import { checkWholeNumber } from '../../../core/props/values';
import { formatCommandCode } from '../../../workloads/training/command';
import { ITrainingFramework, TrainingRequest } from '../../../workloads/training/framework';
import { gangPlan } from '../../../workloads/training/gang';
import { parseLauncher } from '../../../workloads/training/launcher';
import { checkNoTorchrun } from '../pytorch/launchers';

/**
 * Options of distributed training with JAX.
 */
export interface JaxOptions {
  /** The number of nodes, 1 or more. Each node is a pod with one process, which uses all accelerators of the pod. */
  readonly nodes: number;
}

/** JAX has no default. This is the port that Kubeflow's JAXJob uses. */
const PORT = 6666;

/**
 * Distributed training with JAX: https://docs.jax.dev/en/latest/multi_process.html. JAX reads `JAX_COORDINATOR_ADDRESS`
 * itself. The trainer passes `JAX_NUM_PROCESSES` and `JAX_PROCESS_ID` to `jax.distributed.initialize`, with
 * `cluster_detection_method='deactivate'`.
 */
export class Jax {
  /**
   * Distributed training. The first node is the coordinator.
   * @throws if `nodes` is less than 1
   */
  public static distributed(options: JaxOptions): ITrainingFramework {
    return new JaxFramework(checkWholeNumber('Jax.distributed', 'nodes', options.nodes, 1));
  }

  private constructor() {}
}

class JaxFramework implements ITrainingFramework {
  constructor(private readonly nodes: number) {}

  public _plan(request: TrainingRequest): WorkloadPlan {
    const { nodes } = this;
    const launcher = parseLauncher(request.command);
    if (launcher.by === 'torchrun' && request.command[0].endsWith('torchrun')) {
      const module = launcher.options.has('m') || launcher.options.has('module') ? ['-m'] : [];
      refuse({
        path: request.path,
        what: 'command',
        problem: "torchrun is PyTorch's launcher, and JAX needs none",
        change: `write command: ${formatCommandCode(['python', ...module, ...launcher.program])}`,
      });
    }
    checkNoTorchrun(request, nodes);
    const environment = {
      JAX_COORDINATOR_ADDRESS: `{host:0}:${PORT}`,
      JAX_NUM_PROCESSES: String(nodes),
      JAX_PROCESS_ID: '{index}',
    };
    return gangPlan(request, {
      system: 'jax',
      component: 'node',
      port: PORT,
      ranks: { strategy: 'distributed', roles: [{ name: 'node', replicas: nodes }], port: 'coordinator', environment },
      successPolicy: SuccessPolicy.ALL,
    });
  }
}
