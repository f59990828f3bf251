import { join } from 'path';
import { folderOf } from './medusa';
import { podPrefix } from './names';
import { PermissionPlan, TaskPlan, WorkloadPlan } from '../../../../core/plan';
import { withoutUndefined } from '../../../../core/plan/absent';
import { plainScriptFolder } from '../../../../core/script/script-folder';
import { partName } from '../../../../render/builtin/names';
import { SETUP } from '../../identity';

const script = plainScriptFolder(join(__dirname, '../scripts'));

/** FATAL of restore.py. */
const RESTORED_NOTHING = 3;

/**
 * Lets the setup task wait for the operator before its own work. It then restores the backup of the plan, or checks that an empty cluster has none.
 * Other tasks are returned unchanged.
 */
export function operatedTask(plan: WorkloadPlan, task: TaskPlan): TaskPlan {
  if (task.name !== SETUP) return task;
  const { restore } = plan;
  const withStore = storeScripts(plan);
  const first = ['started.py', ...withStore];
  const last = recordsRestore(plan) ? ['record-restore.py'] : [];
  const run = (name: string) => `python3 /etc/task/files/${name}`;
  const commands = [...first.map(run), task.command.join(' '), ...last.map(run)];
  const files = [...first, ...last, ...(withStore.length > 0 ? ['backups.py'] : [])];
  return {
    ...task,
    command: ['sh', '-c', [...commands.slice(0, -1), `exec ${commands[commands.length - 1]}`].join(' && ')],
    environment: {
      ...task.environment,
      CLUSTER: plan.name,
      // another folder is another Job, which reads the store again
      ...(withStore.length > 0 && { FOLDER: folderOf(plan) }),
      ...(restore && { SOURCE_PODS: podPrefix(restore.source) }),
      ...withoutUndefined({ BEFORE: restore?.before }),
    },
    files: [...task.files, ...files.map((name) => ({ name, content: script(name) }))],
    permissions: [
      ...(task.permissions ?? []),
      { apiGroup: 'k8ssandra.io', resource: 'k8ssandraclusters', verbs: ['get'], resourceNames: [plan.name] },
      ...(withStore.length > 0 ? medusaPermissions(plan) : []),
    ],
    ...(restore && { fatalExitCodes: [RESTORED_NOTHING] }),
  };
}

function storeScripts({ backup, restore }: WorkloadPlan): string[] {
  if (restore) return ['restore.py'];
  return backup ? ['refuse-empty.py'] : [];
}

/** A cluster that goes back to its own older backup has newer ones in any case, so they alone don't show that the restore was done before. */
function recordsRestore({ name, backup, restore }: WorkloadPlan): boolean {
  return backup !== undefined && restore?.source === name && restore.before !== undefined;
}

/** `create` can't be limited to a name. */
function medusaPermissions(plan: WorkloadPlan): PermissionPlan[] {
  const apiGroup = 'medusa.k8ssandra.io';
  return [
    { apiGroup, resource: 'medusabackups', verbs: ['list'] },
    ...(recordsRestore(plan) ? [{ apiGroup, resource: 'medusabackupjobs', verbs: ['create', 'list'] }] : []),
    ...[...(plan.restore ? ['medusarestorejobs'] : []), 'medusatasks'].flatMap((resource) => [
      { apiGroup, resource, verbs: ['create'] },
      { apiGroup, resource, verbs: ['delete', 'get'], resourceNames: [partName(plan, 'restore')] },
    ]),
  ];
}
