import { script } from './files';
import { initializedConfigMap } from './identity';
import { MemoryLayout } from './memory';
import { ValkeyOptions } from './valkey-options';
import { refuse } from '../../core/guarantees/message';
import { BackupPlan, ComponentPlan, FilePlan, RestorePlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { backupSearchHash, withRestoreClient } from '../../workloads/cluster/backup-tasks';
import { RESTORE_STARTUP_SECONDS } from '../../workloads/cluster/backup-times';
import { checkInitializeAgain, fullCopyBackupPlan, restorePlan } from '../../workloads/cluster/backups';
import { withDrill } from '../../workloads/cluster/drill';
import { BackupRequest } from '../../workloads/cluster/rclone';
import { sharedScriptFile } from '../../workloads/cluster/scripts';

/** The backups of a cluster, and the one from which it starts. */
interface Recovery {
  readonly backup?: BackupPlan;
  readonly restore?: RestorePlan;
}

/** Returns how often a restore copies the data: the primary accepts writes only when the replicas have it too. */
export function copiesPerRestore({ replicas }: BackupRequest): number {
  return replicas > 1 ? 2 : 1;
}

/** Whether a Job records that the cluster has data, so that it refuses to start on empty volumes. */
export function isRecorded({ storage }: BackupRequest, backup: object | undefined): boolean {
  return backup !== undefined || (storage.persistent && storage.retain);
}

/**
 * Checks `backup`, `restore` and `initializeAgain`, and returns the plans of the backups and of the restore.
 * `memoryBytes`: the limit of a server, which no snapshot exceeds.
 */
export function resolveRecovery(
  request: BackupRequest,
  options: ValkeyOptions,
  memory: MemoryLayout,
  memoryBytes: number,
): Recovery {
  const { path, storage } = request;
  const { backup, restore, initializeAgain } = options;
  if ((backup || restore) && !storage.persistent) {
    refuse({
      path,
      what: backup ? 'backup' : 'restore',
      problem: 'the cluster is a cache, which starts empty whenever all its pods stop',
      change: `write storage: DataStorage.persistent(Size.gibibytes(${Math.ceil((4 * memory.dataMebibytes) / 1024)}))`,
    });
  }
  checkInitializeAgain(path, initializeAgain);
  if (initializeAgain !== undefined && !isRecorded(request, backup)) {
    refuse({
      path,
      what: 'initializeAgain',
      problem: 'only a cluster with retained storage or with backup refuses to start on empty volumes',
      change: 'remove initializeAgain',
    });
  }
  const snapshots =
    backup && fullCopyBackupPlan({ ...request, storage: { ...storage, bytes: memory.dataMebibytes * MIB } }, backup);
  const planned = snapshots && {
    ...snapshots,
    restoresSeconds:
      RESTORE_STARTUP_SECONDS + copiesPerRestore(request) * (snapshots.restoresSeconds - RESTORE_STARTUP_SECONDS),
  };
  return {
    ...(planned && {
      backup: withDrill(request, planned, backup.drill, { persistent: false, bytes: memoryBytes, retain: false }),
    }),
    ...(restore && { restore: restorePlan(request, restore) }),
  };
}

/** Returns the ConfigMap key under which a primary with an empty volume looks up the name of the newest backup. */
export function backupSearchKey(request: BackupRequest, backup: BackupPlan, initializeAgain?: string): string {
  return `newest-${backupSearchHash(request, backup, initializeAgain)}`;
}

/** Returns servers that start on empty volumes only if that loses no data, and that fill them from a backup. */
export function withRecovery(
  request: BackupRequest,
  server: ComponentPlan,
  { backup, restore }: Recovery,
  initializeAgain?: string,
): ComponentPlan {
  const hasRecord = isRecorded(request, backup);
  if (!hasRecord && !restore) return server;
  // Only a start on an empty volume reads these, and Jobs share the scripts, so a change restarts nothing.
  const unrolled: FilePlan[] = [
    ...(restore ? [sharedScriptFile('store.sh'), script('snapshots.sh')] : []),
    ...(hasRecord
      ? [{ name: 'record-key', content: initializeAgain ? `initialized-${initializeAgain}` : 'initialized' }]
      : []),
    ...(backup ? [{ name: 'backup-question', content: backupSearchKey(request, backup, initializeAgain) }] : []),
  ];
  const guarded: ComponentPlan = {
    ...server,
    environment: { ...server.environment, CLUSTER: request.name },
    files: [...server.files!, script('empty-volume.sh'), ...unrolled.map((file) => ({ ...file, rolls: false }))],
    ...(hasRecord && {
      configMaps: [
        {
          name: 'initialized',
          configMapName: initializedConfigMap(request.name),
          path: '/etc/initialized',
          optional: true,
        },
      ],
    }),
  };
  return restore ? withRestoreClient(request, guarded, restore) : guarded;
}
