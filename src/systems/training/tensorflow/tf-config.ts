import { RolePlan } from '../../../core/plan';

/** A role and the number of its tasks. */
export interface TaskRole {
  readonly name: string;
  readonly replicas: number;
}

/** The port of the tasks. It is also the port of a TFJob. */
export const TASK_PORT = 2222;

/**
 * The evaluator is not part of the cluster that trains:
 * https://www.tensorflow.org/api_docs/python/tf/distribute/ParameterServerStrategy
 */
export const EVALUATOR = 'evaluator';

/**
 * Returns each role with its variable TF_CONFIG. The variable contains the addresses of all tasks, and the role and
 * index of the task itself, in the format of TensorFlow's TFConfigClusterResolver:
 * https://www.tensorflow.org/guide/distributed_training
 */
export function rolesWithTfConfig(tasks: TaskRole[]): RolePlan[] {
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
