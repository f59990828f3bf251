import { archiveFolder } from './backups';
import { sessionOptions } from './session-options';
import { refuse } from '../../../core/guarantees/message';
import { TaskPlan, TaskKind, WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { formatValue } from '../../../core/props/values';
import { drillTask } from '../../../workloads/cluster/drill';
import { BackupRequest } from '../../../workloads/cluster/rclone';
import { setupLogin } from '../clients/admin-login';
import { HEARTBEAT, PORT } from '../identity';
import { PostgresDrillOptions } from '../postgres-options';
import { script } from '../scripts';

/** The intervals of heartbeats in minutes, from the rarest to the most frequent. */
const HEARTBEAT_MINUTES = [30, 15, 5, 1];
/** An allowance for the start of a heartbeat's pod. */
const HEARTBEAT_START_SECONDS = 30;
/** The age of the restored data that a drill accepts without `recoveryPoint`. */
const DEFAULT_MAX_AGE_SECONDS = 3600;

/**
 * Returns the drill of a plan, and with an operator its heartbeat. The check runs in `postgres` unless the options or
 * `withDrillDatabase` name another database.
 */
export function drillTasks(request: BackupRequest, plan: WorkloadPlan, options?: PostgresDrillOptions): TaskPlan[] {
  if (!plan.backup?.drill) return [];
  const { database = 'postgres' } = options!;
  // libpq would take a name with `=` for a list of settings
  if (!/^[^=\0]{1,63}$/.test(database)) {
    refuse({
      path: request.path,
      what: 'backup.drill.database',
      got: formatValue(database),
      expected: 'the name of a database',
      change: "write backup: { drill: { database: 'orders' } }",
    });
  }
  const common = {
    arguments: Object.entries(plan.components[0].settings!).map(([name, value]) => `--${name}=${value}`),
    environment: { DATABASE: database, SESSION_OPTIONS: sessionOptions(plan) },
  };
  if (request.operatorName === undefined) {
    return [
      drillTask(request, plan, {
        ...common,
        folder: plan.name,
        scripts: ['drill-dump.sh', 'drill-server.sh', 'restore.sh'].map(script),
      }),
    ];
  }
  const { minutes, maxDataAgeSeconds } = chooseHeartbeatInterval(plan);
  const scripts = ['drill-archive.sh', 'drill-server.sh'].map(script);
  const drill = drillTask(request, plan, {
    ...common,
    folder: archiveFolder(plan, plan.name),
    scripts,
    maxDataAgeSeconds,
  });
  // The second site replays the heartbeats of the primary one.
  return plan.pair?.isPrimary === false ? [drill] : [drill, heartbeatTask(plan, minutes)];
}

/** Returns the drill with another database for its check. */
export function withDrillDatabase(drill: TaskPlan, database?: string): TaskPlan {
  return database === undefined ? drill : { ...drill, environment: { ...drill.environment, DATABASE: database } };
}

/**
 * Returns the longest interval of heartbeats with which the archive of an idle database meets `recoveryPoint`. If no
 * interval does, the drill accepts data that is older by the difference.
 */
function chooseHeartbeatInterval({ guarantees, backup }: WorkloadPlan): { minutes: number; maxDataAgeSeconds: number } {
  const { recoveryPointSeconds = DEFAULT_MAX_AGE_SECONDS } = guarantees;
  const maxAgeAtInterval = (minutes: number) => minutes * 60 + HEARTBEAT_START_SECONDS + backup!.losesSeconds;
  const minutes = HEARTBEAT_MINUTES.find((each) => maxAgeAtInterval(each) <= recoveryPointSeconds) ?? 1;
  return { minutes, maxDataAgeSeconds: Math.max(recoveryPointSeconds, maxAgeAtInterval(minutes)) };
}

/**
 * Returns the scheduled task that commits a transaction which changes no data. Without it an idle server archives
 * nothing, which in the store looks like an archive that has stopped.
 */
function heartbeatTask(plan: WorkloadPlan, minutes: number): TaskPlan {
  const [{ image, runAsUser }] = plan.components;
  const login = setupLogin(plan);
  return {
    ...login,
    name: HEARTBEAT,
    kind: TaskKind.CRON_JOB,
    schedule: minutes === 1 ? '* * * * *' : `*/${minutes} * * * *`,
    timeZone: 'Etc/UTC',
    activeDeadlineSeconds: 300,
    image,
    runAsUser,
    // A network plugin that enforces NetworkPolicies admits a new pod with a delay, and each retry would be a new pod.
    // The deadline limits the wait.
    command: [
      'bash',
      '-c',
      "until pg_isready --quiet; do sleep 1; done; psql --no-psqlrc --command='SELECT pg_current_xact_id()'",
    ],
    memoryBytes: 64 * MIB,
    cpuMillis: 10,
    temporaryBytes: 16 * MIB,
    environment: {
      ...login.environment,
      PGDATABASE: 'postgres',
      PGCONNECT_TIMEOUT: '10',
      PGSSLMODE: 'verify-full',
      PGSSLROOTCERT: `${login.secrets[0].path}/ca.crt`,
    },
    files: [],
    deniesIngress: true,
    uses: [PORT.name],
  };
}
