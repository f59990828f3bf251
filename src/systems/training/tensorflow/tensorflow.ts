import { ContainerResources } from 'cdk8s-plus-27';
import { refuse } from '../../../core/guarantees/message';
import { SuccessPolicy, RolePlan, WorkloadPlan } from '../../../core/plan';
import { withoutUndefined } from '../../../core/plan/absent';
import { checkWholeNumber } from '../../../core/props/values';
import { sortedJson } from '../../../render/builtin/content-hash';
import { ITrainingFramework, TrainingRequest } from '../../../workloads/training/framework';
import { gangPlan } from '../../../workloads/training/gang';
import { PodResources, resolvePodResources } from '../../../workloads/training/scratch';
import { checkNoTorchrun } from '../pytorch/launchers';

/** A role and the number of its tasks. */
interface TaskRole {
  readonly name: string;
  readonly replicas: number;
}

/** The port of the tasks. It is also the port of a TFJob. */
const TASK_PORT = 2222;

/**
 * The evaluator is not part of the cluster that trains:
 * https://www.tensorflow.org/api_docs/python/tf/distribute/ParameterServerStrategy
 */
const EVALUATOR = 'evaluator';

/**
 * Returns each role with its variable TF_CONFIG. The variable contains the addresses of all tasks, and the role and
 * index of the task itself, in the format of TensorFlow's TFConfigClusterResolver:
 * https://www.tensorflow.org/guide/distributed_training
 */
function rolesWithTfConfig(tasks: TaskRole[]): RolePlan[] {
  let next = 0;
  const cluster: Record<string, string[]> = {};
  for (const { name, replicas } of tasks) {
    const addresses = Array.from({ length: replicas }, (_, index) => `{host:${next + index}}:${TASK_PORT}`);
    next += replicas;
    if (name !== EVALUATOR) cluster[name] = addresses;
  }
  return tasks.map(({ name, replicas }) => ({
    name,
    replicas,
    environment: { TF_CONFIG: `{"cluster":${JSON.stringify(cluster)},"task":{"index":{index},"type":"${name}"}}` },
  }));
}

/**
 * Options of synchronous training.
 */
export interface TensorFlowMultiWorkerOptions {
  /** The number of workers, 1 or more. The first worker also writes the checkpoints. */
  readonly workers: number;
}

/**
 * Options of training with parameter servers. A chief coordinates the workers, and the parameter servers store the
 * variables of the model.
 */
export interface TensorFlowParameterServerOptions {
  /** The number of workers, 1 or more. */
  readonly workers: number;
  /** The number of parameter servers, 1 or more. */
  readonly parameterServers: number;
  /**
   * Whether an additional task evaluates the checkpoints during the training.
   * @default false
   */
  readonly evaluator?: boolean;
  /**
   * The resources of the chief. Only with a controller that has a template for each role.
   * @default - the resources of a worker, without accelerators
   */
  readonly chiefResources?: ContainerResources;
  /**
   * The resources of each parameter server. Only with a controller that has a template for each role.
   * @default - the resources of a worker, without accelerators
   */
  readonly parameterServerResources?: ContainerResources;
  /**
   * Whether all roles have the same resources as the workers, including accelerators. This is required for accelerators
   * in a Kubernetes Job, which has only one template for all pods. The accelerators of the other roles are then idle.
   * Some controllers have a template for each role and don't need it.
   * @default false: only workers have accelerators
   */
  readonly alike?: boolean;
}

/**
 * TensorFlow's strategies for training on several machines. The variable TF_CONFIG describes the cluster to the
 * processes.
 */
export class TensorFlow {
  /**
   * Synchronous training: `tf.distribute.MultiWorkerMirroredStrategy`. The job is done when all workers are done.
   * @throws if there are no workers
   */
  public static multiWorker(options: TensorFlowMultiWorkerOptions): ITrainingFramework {
    const workers = checkWholeNumber('TensorFlow.multiWorker', 'workers', options.workers, 1);
    return new TensorFlowFramework('multi-worker', [{ name: 'worker', replicas: workers }], SuccessPolicy.ALL, {});
  }

  /**
   * Training with parameter servers: `tf.distribute.ParameterServerStrategy`. One chief coordinates the training. When
   * it is done, the job is done, and the workers and parameter servers are stopped, because they never end by
   * themselves. In a Kubernetes Job, this needs Kubernetes 1.31.
   * @throws if there are no workers, or no parameter servers
   */
  public static parameterServer(options: TensorFlowParameterServerOptions): ITrainingFramework {
    const path = 'TensorFlow.parameterServer';
    const tasks = [
      { name: 'chief', replicas: 1 },
      { name: 'worker', replicas: checkWholeNumber(path, 'workers', options.workers, 1) },
      { name: 'ps', replicas: checkWholeNumber(path, 'parameterServers', options.parameterServers, 1) },
      ...(options.evaluator ? [{ name: 'evaluator', replicas: 1 }] : []),
    ];
    const { alike = false, chiefResources, parameterServerResources } = options;
    const resourcesByRole: Record<string, PodResources> = alike
      ? {}
      : {
          chief: resolvePodResources(path, chiefResources, 'chiefResources'),
          ps: resolvePodResources(path, parameterServerResources, 'parameterServerResources'),
          evaluator: {},
        };
    const conflictingResources =
      alike && [chiefResources, parameterServerResources].find((resources) => resources !== undefined);
    if (conflictingResources) {
      refuse({
        path,
        what: 'alike',
        got: 'true and the resources of a role',
        expected: 'only one of them',
        change: 'remove alike, or the resources of the roles',
      });
    }
    return new TensorFlowFramework('parameter-server', tasks, SuccessPolicy.FIRST, resourcesByRole);
  }

  private constructor() {}
}

/** A cluster of tasks with roles. */
class TensorFlowFramework implements ITrainingFramework {
  constructor(
    private readonly strategy: string,
    private readonly tasks: TaskRole[],
    private readonly successPolicy: SuccessPolicy,
    /** The resources of the roles that differ from those of the workers. */
    private readonly resourcesByRole: Record<string, PodResources>,
  ) {}

  public _plan(request: TrainingRequest): WorkloadPlan {
    const { extendedResources, ...withoutDevices } = request.resources;
    const roleOverrides = (resources: PodResources): Pick<RolePlan, 'resources' | 'pod'> => ({
      resources: {
        ...withoutDevices,
        // a role with its own limit doesn't inherit the workers' request
        ...(resources.memoryBytes !== undefined && { memoryRequestBytes: undefined }),
        ...withoutUndefined(resources),
      },
      ...(extendedResources && { pod: request.podsWithoutDevices }),
    });
    const ranks = rolesWithTfConfig(this.tasks).map((role) =>
      this.resourcesByRole[role.name] ? { ...role, ...roleOverrides(this.resourcesByRole[role.name]) } : role,
    );
    const differingRole = ranks.find(
      (role) => role.resources && sortedJson(role.resources) !== sortedJson(request.resources),
    );
    if (differingRole && request.oneTemplate) {
      refuse({
        path: request.path,
        what: 'framework',
        got: `different resources for the role ${differingRole.name}${extendedResources ? ', which has no accelerators' : ''}`,
        expected: 'the same resources for all roles, because all pods of a Kubernetes Job have the same template',
        change:
          'write alike: true in TensorFlow.parameterServer({ ... }), without resources of the roles, or operator: JobSetController.existing({ ... })',
      });
    }
    checkNoTorchrun(
      request,
      this.tasks.reduce((sum, { replicas }) => sum + replicas, 0),
    );
    // The training can start without the evaluator.
    const trainingTasks = this.tasks.filter(({ name }) => name !== EVALUATOR);
    return gangPlan(request, {
      system: 'tensorflow',
      component: 'task',
      port: TASK_PORT,
      ranks: {
        strategy: this.strategy,
        roles: ranks,
        port: 'grpc',
        startPods: trainingTasks.reduce((sum, { replicas }) => sum + replicas, 0),
      },
      successPolicy: this.successPolicy,
    });
  }
}
