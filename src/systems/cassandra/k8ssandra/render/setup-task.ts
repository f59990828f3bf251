import { join } from 'path';
import { podPrefix } from './names';
import { PermissionPlan, TaskPlan, WorkloadPlan } from '../../../../core/plan';
import { plainScriptFolder } from '../../../../core/script/script-folder';
import { partName } from '../../../../render/builtin/names';
import { SETUP } from '../../identity';

const script = plainScriptFolder(join(__dirname, '../scripts'));

/** Lets the setup task wait for the operator, and restore the backup of the plan, before its own work. Other tasks are returned unchanged. */
export function operatedTask(plan: WorkloadPlan, task: TaskPlan): TaskPlan {
  if (task.name !== SETUP) return task;
  const { restore } = plan;
  const steps = ['started.py', ...restore ? ['restore.py'] : []];
  return {
    ...task,
    command: ['sh', '-c', [...steps.map((name) => `python3 /etc/task/files/${name}`), `exec ${task.command.join(' ')}`].join(' && ')],
    environment: {
      ...task.environment,
      CLUSTER: plan.name,
      ...restore && { SOURCE_PODS: podPrefix(restore.source) },
      ...restore?.before !== undefined && { BEFORE: restore.before },
    },
    files: [...task.files, ...steps.map((name) => ({ name, content: script(name) }))],
    permissions: [
      ...task.permissions ?? [],
      { apiGroup: 'k8ssandra.io', resource: 'k8ssandraclusters', verbs: ['get'], resourceNames: [plan.name] },
      ...restore ? restorePermissions(plan) : [],
    ],
  };
}

/** `create` can't be limited to a name. */
function restorePermissions(plan: WorkloadPlan): PermissionPlan[] {
  const apiGroup = 'medusa.k8ssandra.io';
  return [
    { apiGroup, resource: 'medusabackups', verbs: ['list'] },
    ...['medusarestorejobs', 'medusatasks'].flatMap((resource) => [
      { apiGroup, resource, verbs: ['create'] },
      { apiGroup, resource, verbs: ['delete', 'get'], resourceNames: [partName(plan, 'restore')] },
    ]),
  ];
}
