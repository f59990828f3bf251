import { join } from 'path';
import { ApiPermission, TaskKind, TaskPlan, WorkloadPlan } from '../../../../core/plan';
import { MIB } from '../../../../core/props/bytes';
import { strippedScriptReader } from '../../../../core/script/script-folder';
import { retainsData } from '../../../../operators/custom-resources/prune-protection';
import { NO_PRUNE_ANNOTATIONS } from '../../../../operators/vendor/no-prune';
import { contentHash } from '../../../../render/builtin/content-hash';
import { OPENSSL_API_SCRIPT } from '../../../../render/builtin/tasks/replace-jobs';
import { FREQUENT_TASK } from '../../../../workloads/cluster/frequent-task';
import { KEEP_TASK, RETAIN_ANNOTATION } from '../identity';

/* The Cluster owns its PVCs, and kubectl obeys no annotation. retain.sh keeps them. */

const readScript = strippedScriptReader(join(__dirname, '../scripts'));

/** Returns the annotations of the Cluster, for GitOps tools and for retain.sh. */
export function retentionAnnotations(plan: WorkloadPlan): Record<string, string> {
  return retainsData(plan) ? { ...NO_PRUNE_ANNOTATIONS, [RETAIN_ANNOTATION]: 'true' } : {};
}

/**
 * Returns the Job that runs with an apply, and the CronJob for the PVCs that the operator creates without one, as for a
 * replaced disk. Without `retain`, the Job undoes what an earlier one did.
 */
export function retentionTasks(plan: WorkloadPlan): TaskPlan[] {
  const [{ image, runAsUser, pod, replicas, volumes }] = plan.components;
  const task = {
    name: KEEP_TASK,
    image,
    runAsUser,
    pod,
    command: ['bash', '/etc/task/files/retain.sh'],
    memoryBytes: 64 * MIB,
    cpuMillis: 10,
    temporaryBytes: 16 * MIB,
    environment: { CLUSTER: plan.name },
    files: [{ name: 'retain.sh', content: readScript('retain.sh') }, OPENSSL_API_SCRIPT],
    permissions: permissions(plan),
    deniesIngress: true,
  };
  // A new Job runs for each change that brings new PVCs, or that needs a new Cluster.
  const declaration = contentHash([volumes!.map(({ retain }) => retain), plan.restore, plan.backup?.store], 10);
  const job: TaskPlan = {
    ...task,
    kind: TaskKind.JOB,
    environment: { ...task.environment, INSTANCES: String(replicas), DECLARATION: declaration },
  };
  const scheduled: TaskPlan = { ...task, ...FREQUENT_TASK, schedule: '*/5 * * * *', activeDeadlineSeconds: 240 };
  return retainsData(plan) ? [job, scheduled] : [job];
}

/**
 * The operator chooses the names of the PVCs. A change of owners needs `delete` where the admission plugin
 * OwnerReferencesPermissionEnforcement runs, as on OpenShift.
 */
function permissions({ name, namespaceName }: WorkloadPlan): ApiPermission[] {
  return [
    { apiGroup: '', resource: 'namespaces', verbs: ['get'], resourceNames: [namespaceName] },
    { apiGroup: '', resource: 'persistentvolumeclaims', verbs: ['delete', 'list', 'patch'] },
    { apiGroup: '', resource: 'pods', verbs: ['list'] },
    { apiGroup: '', resource: 'services', verbs: ['delete', 'list', 'patch'], resourceNames: [`${name}-rw`] },
    { apiGroup: '', resource: 'services', verbs: ['patch'], resourceNames: [`${name}-r`] },
    { apiGroup: 'postgresql.cnpg.io', resource: 'clusters', verbs: ['get'], resourceNames: [name] },
  ];
}
