import { ApiObject } from 'cdk8s';
import { SCHEDULED_BACKUPS } from './backup-schedule';
import { FREE_FIELDS } from './free-fields';
import { SNAPSHOT_RETENTION } from './identity';
import { OPERATIONS } from './operations';
import { backupObjects } from './render/backups';
import { clusterResource } from './render/cluster';
import { queryObjects } from './render/custom-queries';
import { databaseResource } from './render/database';
import { externalServices } from './render/external-service';
import { monitoringObjects } from './render/monitoring';
import { clusterLabels, createdSecrets, findPooler } from './render/names';
import { podConnections, clusterNetworkPolicy } from './render/network-policy';
import { checkPlan } from './render/plan-check';
import { checkPoolSizes } from './render/pool-sizes';
import { poolerObjects } from './render/pooler';
import { retentionTasks } from './render/retention';
import { checkSnapshots, oldSnapshotsTask, snapshotObjects } from './render/snapshots';
import { warn } from '../../../core/guarantees/message';
import { addValidation } from '../../../core/guarantees/validation';
import { oncePerSynthesis } from '../../../core/manifests/write/single-validation';
import { WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { majorOf } from '../../../core/props/version';
import { CustomWorkload, OperatorBehavior } from '../../../operators/custom-resources/custom-workload';
import { retainsData, withPruneProtection } from '../../../operators/custom-resources/prune-protection';
import { registerManagingOperator } from '../../../operators/install/operator-conflicts';
import { parseQuantity } from '../../../render/builtin/quantity';
import { IInstalledOperator } from '../../../render/operator/installed-operator';
import { Renderer } from '../../../render/renderer';
import { archiveFolder } from '../backups/backups';
import { warnOfRestoreWithoutSnapshots } from '../backups/snapshots';
import { parseSettingBytes } from '../settings/settings-check';

/** Returns the renderer for clusters on a version of CloudNativePG. `path`: the cluster's path, for messages. */
export function cloudNativePgRenderer(path: string, operator: IInstalledOperator, lacksPlugin: boolean): Renderer {
  const name = `${operator.operatorName} ${operator.version}`;
  return {
    name,
    operations: OPERATIONS,
    // The operator's own CA keeps its key in the same Secret as its certificate, which clients in other namespaces must
    // read.
    issuesCertificates: false,
    createdSecrets,
    // validatePrimaryUpdateStrategy in internal/webhook/v1/cluster_webhook.go
    findHoldObstacle: ({ components: [{ replicas }] }) =>
      replicas > 1 ? undefined : 'CloudNativePG holds the restart of a primary only if it has a standby',
    access: (plan) => ({ podLabels: () => clusterLabels(plan) }),
    backupFolder: (plan) => [plan.backup!.store.path, archiveFolder(plan, plan.name)].filter(Boolean).join('/'),
    backupFormat: ({ system, version }) => `${system} ${majorOf(version)} on CloudNativePG`,
    backupSchedule: SCHEDULED_BACKUPS,
    render: (scope, plan) => {
      checkPlan(path, plan, lacksPlugin);
      checkSnapshots(path, plan, operator.version);
      warnOfRestoreWithoutSnapshots(path, plan);
      registerManagingOperator(scope, operator, plan.namespaceName);
      const extensions = new Set<string>();
      const content: OperatorBehavior['content'] = (clusterPlan, declared) => {
        for (const extension of declared.extensions ?? []) extensions.add(extension);
        // The operator does not apply a Database at a replica site, so GitOps tools would wait for it.
        return plan.pair?.isPrimary === false ? undefined : databaseResource(clusterPlan, declared);
      };
      // The operator neither creates passwords nor grants permissions on tables, so the setup task remains a Job.
      const behavior: OperatorBehavior = {
        name,
        duties: [],
        allowsJobs: true,
        content,
        pods: podConnections(plan),
        egress: (policy) => withPruneProtection(retainsData(plan), policy),
        freeFields: FREE_FIELDS,
      };
      const workload: CustomWorkload = new CustomWorkload(scope, plan, behavior, [
        withPruneProtection(
          retainsData(plan),
          clusterNetworkPolicy(plan, operator.namespaceName, () => workload),
        ),
        clusterResource(
          path,
          plan,
          () => workload.principals,
          () => [...extensions],
        ),
        ...externalServices(plan),
        ...backupObjects(plan),
        ...snapshotObjects(plan),
        ...poolerObjects(path, plan, () => workload.principals),
        ...monitoringObjects(plan),
        ...queryObjects(plan),
      ]);
      for (const task of retentionTasks(plan)) workload.addTask(task.name, () => task);
      if (plan.backup?.snapshots) workload.addTask(SNAPSHOT_RETENTION, () => oldSnapshotsTask(plan));
      addValidation(scope, () => warnOfPatchedWalVolume(path, plan, workload.patchedObjects));
      const [server] = plan.components;
      const pooler = findPooler(plan);
      if (pooler) {
        const check = () => checkPoolSizes(path, { server, pooler, principals: workload.principals });
        addValidation(scope, oncePerSynthesis(check));
      }
      return workload;
    },
  };
}

/**
 * Returns a validation that warns if a patch adds a WAL volume that the limits of the WAL can fill. They follow from
 * the data volume then.
 */
function warnOfPatchedWalVolume(path: string, plan: WorkloadPlan, patched: ApiObject[]): void {
  const cluster = patched.find(({ kind }) => kind === 'Cluster');
  if (!cluster || plan.components[0].volumes!.length > 1) return;
  const { walStorage, postgresql } = cluster.toJson().spec;
  const volumeBytes = parseQuantity(walStorage?.size ?? walStorage?.pvcTemplate?.resources?.requests?.storage);
  const limitBytes = (name: string) => parseSettingBytes(postgresql?.parameters?.[name], MIB);
  const walBytes = limitBytes('max_wal_size') + limitBytes('max_slot_wal_keep_size');
  if (volumeBytes !== undefined && walBytes > volumeBytes) {
    const problem = `the WAL may grow to ${walBytes / MIB} MiB, and the server stops when the patched volume is full`;
    const change = 'write the prop walStorage instead of the patch, which also lowers the limits of the WAL';
    warn('postgresql/wal-fills-volume', { path, what: 'spec.walStorage', problem, change });
  }
}
