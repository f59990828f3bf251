import { withSecretOwner } from './secret-owner';
import { Duty, TaskPlan, TaskKind, WorkloadPlan } from '../../../core/plan';
import { plainScriptText } from '../script-text';

/**
 * The task that creates Secrets with random passwords in the cluster, because manifests must not contain passwords.
 * Existing Secrets are kept.
 */
export function passwordsTask(plan: WorkloadPlan, secretNames: string[]): TaskPlan {
  const { image, runAsUser } = plan.components[0];
  const task = basePasswordsTask(plan.namespaceName, plan.scriptImage ?? image, runAsUser);
  const environment = { ...task.environment, SECRETS: secretNames.map((name) => `${name}\n`).join('') };
  return {
    ...withSecretOwner({ ...task, environment }, plan, secretNames),
    createdSecrets: secretNames,
  };
}

/**
 * The same task without the names of Secrets. A system that calculates passwords adds a script that sources
 * passwords.sh, and calls `withSecretOwner()`.
 */
export function basePasswordsTask(namespaceName: string, image: string, runAsUser: number): TaskPlan {
  return {
    name: 'passwords',
    kind: TaskKind.JOB,
    duty: Duty.PASSWORDS,
    image,
    command: ['bash', '/etc/task/files/passwords.sh'],
    runAsUser,
    memoryBytes: 64 * 1024 * 1024,
    cpuMillis: 50,
    temporaryBytes: 16 * 1024 * 1024, // the shell's here-strings
    environment: {
      // not the workload's labels: a GitOps tool that selects its objects by app.kubernetes.io/instance would prune the
      // Secret
      LABELS: 'app.kubernetes.io/managed-by=cdk8s-data\n',
      NAMESPACE: namespaceName,
    },
    files: ['kube-api.sh', 'passwords.sh'].map((name) => ({ name, content: plainScriptText(name) })),
    // `create` can't be limited to names, but it does not allow reading or changing Secrets
    permissions: [{ apiGroup: '', resource: 'secrets', verbs: ['create'] }],
    deniesIngress: true,
  };
}
