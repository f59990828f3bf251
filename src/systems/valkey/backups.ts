import { script } from './files';
import { initializedMap } from './identity';
import { Memory } from './memory';
import { ValkeyOptions } from './valkey-options';
import { refuse } from '../../core/guarantees/message';
import { BackupPlan, ComponentPlan, FilePlan, RestorePlan } from '../../core/plan';
import { MIB } from '../../core/props/bytes';
import { questionHash, withRestoreClient } from '../../workloads/cluster/backup-tasks';
import { checkInitializeAgain, copiesPlan, restorePlan, START_SECONDS } from '../../workloads/cluster/backups';
import { withDrill } from '../../workloads/cluster/drill';
import { BackupRequest } from '../../workloads/cluster/rclone';
import { sharedScript } from '../../workloads/cluster/scripts';

/** The backups of a cluster, and the one from which it starts. */
interface Recovery {
  readonly backup?: BackupPlan;
  readonly restore?: RestorePlan;
}

/** Returns how often a restore copies the data: the primary accepts writes only when the replicas have it too. */
export function restoreCopies({ replicas }: BackupRequest): number {
  return replicas > 1 ? 2 : 1;
}

/** `memoryBytes`: the limit of a server, which no snapshot exceeds. */
export function recoveryOf(
  request: BackupRequest,
  options: ValkeyOptions,
  memory: Memory,
  memoryBytes: number,
): Recovery {
  const { path, storage } = request;
  const { backup, restore, initializeAgain } = options;
  if ((backup || restore) && !storage.durable) {
    refuse({
      path,
      what: backup ? 'backup' : 'restore',
      problem: 'the cluster is a cache, which starts empty whenever all its pods stop',
      change: `write storage: DataStorage.persistent(Size.gibibytes(${Math.ceil((4 * memory.data) / 1024)}))`,
    });
  }
  checkInitializeAgain(path, initializeAgain);
  if (initializeAgain !== undefined && !backup) {
    refuse({
      path,
      what: 'initializeAgain',
      problem: 'only a cluster with backup refuses to start on empty volumes',
      change: 'remove initializeAgain',
    });
  }
  const copies = backup && copiesPlan({ ...request, storage: { ...storage, bytes: memory.data * MIB } }, backup);
  const planned = copies && {
    ...copies,
    restoresSeconds: START_SECONDS + restoreCopies(request) * (copies.restoresSeconds - START_SECONDS),
  };
  return {
    ...(planned && {
      backup: withDrill(request, planned, backup.drill, { durable: false, bytes: memoryBytes, retain: false }),
    }),
    ...(restore && { restore: restorePlan(request, restore) }),
  };
}

/** Returns the key of the record under which a primary with an empty volume expects the name of the newest backup. */
export function backupQuestion(request: BackupRequest, backup: BackupPlan, again?: string): string {
  return `newest-${questionHash(request, backup, again)}`;
}

/** Returns servers that start on empty volumes only if that loses no data, and that fill them from a backup. */
export function withRecovery(
  request: BackupRequest,
  server: ComponentPlan,
  { backup, restore }: Recovery,
  again?: string,
): ComponentPlan {
  if (!backup && !restore) return server;
  const guarded: ComponentPlan = {
    ...server,
    environment: { ...server.environment, CLUSTER: request.name },
    files: [
      ...server.files!,
      sharedScript('store.sh'),
      script('snapshots.sh'),
      script('empty-volume.sh'),
      ...(backup ? [keysFile(request, backup, again)] : []),
    ],
    ...(backup && {
      configs: [
        { name: 'initialized', configMapName: initializedMap(request.name), path: '/etc/initialized', optional: true },
      ],
    }),
  };
  return restore ? withRestoreClient(request, guarded, restore) : guarded;
}

/** The two keys of the record that the servers read. Only an empty volume needs them, so a change restarts nothing. */
function keysFile(request: BackupRequest, backup: BackupPlan, again?: string): FilePlan {
  return {
    name: 'backup-question',
    content: `${backupQuestion(request, backup, again)} initialized${again === undefined ? '' : `-${again}`}\n`,
    rolls: false,
  };
}
