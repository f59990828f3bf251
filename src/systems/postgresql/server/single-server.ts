import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { checkInitializeAgain } from '../../../workloads/cluster/backups';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { backupSearchFile } from '../backups/backup-tasks';
import { superuserCertificate } from '../clients/admin-login';
import { CREATORS, DATA_PATH, DECLARED_USERS, initializedSecret, newestBackupConfigMap } from '../identity';
import { script } from '../scripts';

const FILES_PATH = '/etc/postgresql/files';

/** The period of ready.sh, and the time for which it waits. So it always runs while the server is not Ready. */
const READINESS_SECONDS = 10;
/** The longest time that alive.sh waits for the server, with a margin. */
const LIVENESS_TIMEOUT_SECONDS = 30;
/** The same for stop.sh. */
const STOP_WAIT_SECONDS = 60;

const HOST_RULES = [
  'local all postgres peer',
  // The superuser has no password. Jobs log in with a certificate, whose whole subject must match, because other
  // clusters may have the same issuer.
  'hostssl all postgres all cert clientname=DN map=admin',
  // Test runners connect to the database `postgres` to create their databases.
  `hostssl postgres +${CREATORS} all scram-sha-256`,
  // From these databases another user could drop its own, as `rails db:reset` does, but could not create it again.
  `hostssl postgres,template1 +${DECLARED_USERS} all reject`,
  'hostssl all all all scram-sha-256',
];

/** The lines of pg_hba.conf for `acceptsPlaintext`. The superuser and roles that people created still need TLS. */
const PLAINTEXT_RULES = [
  `hostnossl postgres +${CREATORS} all scram-sha-256`,
  'hostnossl postgres,template1 all all reject',
  `hostnossl all +${DECLARED_USERS} all scram-sha-256`,
];

/** Returns the probes, which are rare because each run costs the CPU of many idle seconds of the server. */
function probes(pgIsReady: string[]): Pick<ComponentPlan, 'startupProbe' | 'readinessProbe' | 'livenessProbe'> {
  return {
    // Its success makes the kubelet run the readiness probe at once. It must not wait for the server, because the
    // liveness probe begins only afterwards.
    startupProbe: { command: ['true'], periodSeconds: 1, timeoutSeconds: 30, failureThreshold: 30 },
    readinessProbe: {
      command: ['bash', `${FILES_PATH}/ready.sh`, String(READINESS_SECONDS), ...pgIsReady],
      periodSeconds: READINESS_SECONDS,
      timeoutSeconds: READINESS_SECONDS + 10,
      failureThreshold: 1,
    },
    livenessProbe: {
      command: ['bash', `${FILES_PATH}/alive.sh`, ...pgIsReady],
      periodSeconds: 30,
      timeoutSeconds: LIVENESS_TIMEOUT_SECONDS,
      failureThreshold: 2,
    },
  };
}

/** The single instance without an operator: its start script, files and Secrets. */
export function singleServer(request: PlanRequest, plan: WorkloadPlan, initializeAgain?: string): ComponentPlan {
  const {
    components: [server],
    certificates: [certificate],
    endpoints: [endpoint],
    backup,
  } = plan;
  const superuser = superuserCertificate(plan);
  const { gracePeriodSeconds } = server.termination!;
  checkInitializeAgain(request.path, initializeAgain);
  return {
    ...server,
    // Settings on the command line win over ALTER SYSTEM, so the manifests show what applies.
    command: [
      'bash',
      `${FILES_PATH}/start.sh`,
      ...Object.entries(server.settings!).map(([name, value]) => `--${name}=${value}`),
    ],
    environment: { CLUSTER: request.name, PGDATA: DATA_PATH },
    ...probes(server.readinessProbe!.command),
    termination: {
      preStop: ['bash', `${FILES_PATH}/stop.sh`],
      preStopSeconds: STOP_WAIT_SECONDS,
      stopSeconds: gracePeriodSeconds - STOP_WAIT_SECONDS,
      gracePeriodSeconds,
    },
    // initdb and peer authentication look it up
    userName: 'postgres',
    filesPath: FILES_PATH,
    files: [
      script('start.sh'),
      script('ready.sh'),
      script('alive.sh'),
      script('stop.sh'),
      {
        name: 'pg_hba.conf',
        content: [...HOST_RULES, ...(endpoint.encrypted ? [] : PLAINTEXT_RULES)].map((line) => `${line}\n`).join(''),
      },
      { name: 'pg_ident.conf', content: `admin "CN=${superuser.commonName},O=${superuser.organization}" postgres\n` },
      ...(backup ? [backupSearchFile(request, backup, initializeAgain)] : []),
    ],
    // the folder of the socket
    runPath: '/run/postgresql',
    temporaryBytes: 64 * MIB,
    // Parallel queries need more than the 64 MiB that containers have by default.
    volumes: [
      ...server.volumes!,
      {
        name: 'shm',
        path: '/dev/shm',
        persistent: false,
        inMemory: true,
        bytes: Math.floor(server.resources.memoryBytes / 2 / MIB) * MIB,
      },
    ],
    secrets: [
      { name: 'tls', secretName: certificate.secretName, path: '/etc/postgresql/tls' },
      {
        name: 'initialized',
        secretName: initializedSecret(request.name, initializeAgain),
        path: '/etc/postgresql/initialized',
        optional: true,
      },
    ],
    // also without backups, so that declaring them does not restart the server
    configMaps: [
      {
        name: 'newest-backup',
        configMapName: newestBackupConfigMap(request.name),
        path: '/etc/postgresql/newest-backup',
        optional: true,
      },
    ],
  };
}
