import { join } from 'path';
import { medusaFolder } from './medusa';
import { podPrefix } from './names';
import { ApiPermission, TaskPlan, WorkloadPlan } from '../../../../core/plan';
import { withoutUndefined } from '../../../../core/plan/absent';
import { strippedScriptReader } from '../../../../core/script/script-folder';
import { retainsData } from '../../../../operators/custom-resources/prune-protection';
import { partName } from '../../../../render/builtin/names';
import { SETUP } from '../../identity';
import { initializedConfigMap } from '../identity';

const readScript = strippedScriptReader(join(__dirname, '../scripts'));

/** The exit code that restore.py names FATAL. */
const EXIT_RESTORED_NOTHING = 3;

/**
 * Lets the setup task wait for the operator before its own work. It then restores the backup of the plan, or checks
 * that an empty cluster never had data. Other tasks are returned unchanged.
 */
export function withOperatorSteps(plan: WorkloadPlan, task: TaskPlan): TaskPlan {
  if (task.name !== SETUP) return task;
  const { restore } = plan;
  const readsStore = restore !== undefined || plan.backup !== undefined;
  const record = retainsData(plan) ? initializedConfigMap(plan.name) : undefined;
  const scriptsBefore = ['started.py', restore ? 'restore.py' : 'refuse-empty.py'];
  const scriptsAfter = [
    ...(record ? ['record-data.py'] : []),
    ...(needsRestoreRecord(plan) ? ['record-restore.py'] : []),
  ];
  const run = (name: string) => `python3 /etc/task/files/${name}`;
  const commands = [...scriptsBefore.map(run), task.command.join(' '), ...scriptsAfter.map(run)];
  const files = [...scriptsBefore, ...scriptsAfter, 'backups.py'];
  return {
    ...task,
    command: ['sh', '-c', [...commands.slice(0, -1), `exec ${commands[commands.length - 1]}`].join(' && ')],
    environment: {
      ...task.environment,
      CLUSTER: plan.name,
      // A change of the folder creates a new Job, which reads the store again.
      ...(readsStore && { FOLDER: medusaFolder(plan) }),
      ...(restore && { SOURCE_PODS: podPrefix(restore.source) }),
      ...withoutUndefined({ BEFORE: restore?.before, RECORD: record }),
    },
    files: [...task.files, ...files.map((name) => ({ name, content: readScript(name) }))],
    permissions: [
      ...(task.permissions ?? []),
      { apiGroup: 'k8ssandra.io', resource: 'k8ssandraclusters', verbs: ['get'], resourceNames: [plan.name] },
      ...(record ? recordPermissions(record) : []),
      ...(readsStore ? medusaPermissions(plan) : []),
    ],
    ...(restore && { fatalExitCodes: [EXIT_RESTORED_NOTHING] }),
  };
}

/** `create` can't be limited to a name. */
function recordPermissions(record: string): ApiPermission[] {
  return [
    { apiGroup: '', resource: 'configmaps', verbs: ['create'] },
    { apiGroup: '', resource: 'configmaps', verbs: ['get'], resourceNames: [record] },
  ];
}

/**
 * Whether the setup task takes a backup whose name records the restore (record-restore.py). A cluster that goes back to
 * its own older backup has newer ones in any case, so they alone don't show that the restore was done before.
 */
function needsRestoreRecord({ name, backup, restore }: WorkloadPlan): boolean {
  return backup !== undefined && restore?.source === name && restore.before !== undefined;
}

/** Returns the RBAC permissions of the setup task for Medusa's resources. `create` can't be limited to a name. */
function medusaPermissions(plan: WorkloadPlan): ApiPermission[] {
  const apiGroup = 'medusa.k8ssandra.io';
  return [
    { apiGroup, resource: 'medusabackups', verbs: ['list'] },
    ...(needsRestoreRecord(plan) ? [{ apiGroup, resource: 'medusabackupjobs', verbs: ['create', 'list'] }] : []),
    ...[...(plan.restore ? ['medusarestorejobs'] : []), 'medusatasks'].flatMap((resource) => [
      { apiGroup, resource, verbs: ['create'] },
      { apiGroup, resource, verbs: ['delete', 'get'], resourceNames: [partName(plan, 'restore')] },
    ]),
  ];
}
