import { RESTORE_STARTUP_SECONDS } from './backup-times';
import { DrillOptions } from './drill-options';
import { PlanRequest, StorageRequest } from './engine';
import { BackupRequest, rcloneClient } from './rclone';
import { inlineSourcedScripts, sharedScriptFile } from './scripts';
import { refuse } from '../../core/guarantees/message';
import { BackupPlan, FilePlan, TaskPlan, TaskKind, WorkloadPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { MIB } from '../../core/props/bytes';
import { checkCron } from '../../core/props/schedule';
import { formatValue } from '../../core/props/values';
import { DRILL_TASK } from '../../render/backup-schedules';

const HOUR = 3600;
/**
 * The exit code of drill.sh if the backup is sound, but too old or too slow to restore. The Job then fails with the
 * reason PodFailurePolicy, which an alert reads.
 */
const EXIT_GUARANTEE_MISSED = 3;

/** Returns the backups with their drill, if one is declared. `storage`: the default volume of the drill. */
export function withDrill(
  { path }: PlanRequest,
  backup: BackupPlan,
  options: DrillOptions | undefined,
  storage: StorageRequest,
): BackupPlan {
  if (options === undefined) return backup;
  const { check } = options;
  const schedule = checkCron(path, 'backup.drill.schedule', options.schedule ?? '0 5 * * 0');
  if (check !== undefined && check.trim() === '') {
    refuse({
      path,
      what: 'backup.drill.check',
      got: formatValue(check),
      expected: 'a query or a command',
      change: 'remove check, to test only that the backup has data',
    });
  }
  const { persistent, bytes, storageClass } = options.storage === undefined ? storage : options.storage._toRequest();
  if (!(bytes >= MIB)) {
    refuse({
      path,
      what: 'backup.drill.storage',
      got: `${bytes} bytes`,
      expected: 'room for the restored data',
      change: 'remove storage from the drill',
    });
  }
  return {
    ...backup,
    drill: {
      schedule,
      store: options.store === undefined ? backup.store : options.store._toRequest().objects!,
      check,
      volume: { name: DRILL_TASK, path: '/drill', persistent, bytes, storageClass },
      // A slow restore should end and report its duration.
      deadlineSeconds: Math.max(4 * HOUR, 4 * backup.restoresSeconds),
    },
  };
}

/** The parts of a drill that depend on the system. */
interface SystemDrill {
  /** The folder of the backups in the store. */
  readonly folder: string;
  /** The script, which sources drill.sh, and the further scripts that it sources. */
  readonly scripts: FilePlan[];
  readonly arguments?: string[];
  readonly environment?: Record<string, string>;
  /** How often a real restore copies the data before the cluster serves. Default: once. */
  readonly restorePasses?: number;
  /**
   * The maximum age of the newest data in a sound backup. Default: `recoveryPoint`, or else the RPO of the schedule.
   */
  readonly maxDataAgeSeconds?: number;
}

/**
 * The task of a plan with a drill. It has its own ServiceAccount, no token, no login of the cluster, and no entry in
 * the cluster's NetworkPolicy. The temporary server has the image and the resources of the real one.
 */
export function drillTask(
  request: BackupRequest,
  { components: [server], guarantees, backup }: WorkloadPlan,
  system: SystemDrill,
): TaskPlan {
  const { schedule, store, check, volume, deadlineSeconds } = backup!.drill!;
  const { recoveryPointSeconds, recoveryTimeSeconds } = guarantees;
  // A drill restores from the store, which need not provide the RTO if snapshots do.
  const storeSeconds = backup!.snapshots ? backup!.restoresSeconds : 0;
  const {
    restorePasses = 1,
    maxDataAgeSeconds = recoveryPointSeconds ?? backup!.losesSeconds + RESTORE_STARTUP_SECONDS,
    scripts: [main, ...sourced],
  } = system;
  const client = rcloneClient(request, store, system.folder);
  return {
    ...client,
    name: DRILL_TASK,
    kind: TaskKind.CRON_JOB,
    schedule,
    timeZone: 'Etc/UTC',
    activeDeadlineSeconds: deadlineSeconds,
    // The PVC is only deleted with the pod. The alert for an overdue drill then takes over from that for a failed one.
    ttlSecondsAfterFinished: 24 * HOUR,
    backoffLimit: 0,
    fatalExitCodes: [EXIT_GUARANTEE_MISSED],
    image: server.image,
    runAsUser: server.runAsUser,
    userName: server.userName,
    command: [
      'bash',
      '-c',
      inlineSourcedScripts(main, [...['drill.sh', 'store.sh'].map(sharedScriptFile), ...sourced]),
      DRILL_TASK,
      ...(system.arguments ?? []),
    ],
    // the additional memory is for rclone
    memoryBytes: server.resources.memoryBytes + 128 * MIB,
    cpuMillis: server.resources.cpuMillis,
    temporaryBytes: 64 * MIB,
    scratch: volume,
    environment: {
      ...client.environment,
      ...system.environment,
      ...withoutUndefined({ CHECK: check }),
      ROOM_BYTES: String(volume.bytes),
      OLDEST_SECONDS: String(maxDataAgeSeconds),
      ...(recoveryTimeSeconds !== undefined && {
        LONGEST_SECONDS: String(
          Math.floor((Math.max(recoveryTimeSeconds, storeSeconds) - RESTORE_STARTUP_SECONDS) / restorePasses),
        ),
      }),
    },
    files: [],
    deniesIngress: true,
  };
}
