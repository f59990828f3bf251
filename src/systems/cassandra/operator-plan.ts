/* The differences of a cluster that k8ssandra-operator runs. */

import { CassandraOptions } from './cassandra-options';
import { ADMIN_PATH, BACKUP_AGE, CASSANDRA_USER, DATACENTER, MANAGEMENT, MEMBER_LOGIN, NODE } from './identity';
import { MemberSpec, serverJvmOptions } from './node';
import { OPERATOR_PROP_CODE } from './operations';
import { script } from './scripts';
import { refuse, warn } from '../../core/guarantees/message';
import { warnOfMissingDashboard } from '../../core/metrics/panels';
import { BackupPlan, CertificatePlan, ComponentPlan, TaskPlan, TaskKind, WorkloadPlan } from '../../core/plan';
import { withoutUndefined } from '../../core/plan/absent';
import { MIB } from '../../core/props/bytes';
import { imageName, IMAGES } from '../../core/props/known-images';
import { serviceDnsNames } from '../../render/builtin/names';
import { backupBytesPerSecond, fullCopyBackupPlan, restorePlan } from '../../workloads/cluster/backups';
import { clusterCertificate } from '../../workloads/cluster/clients/credentials';
import { PlanRequest } from '../../workloads/cluster/engine';

/**
 * An allowance for one start of a member. During a restore the operator starts each member twice, one after the other.
 */
const MEMBER_START_SECONDS = 120;

/** Returns the superusers that the operator creates. Each has a Secret with the same name. */
export function operatorRoles(clusterName: string) {
  return { admin: `${clusterName}-superuser`, medusa: `${clusterName}-medusa`, reaper: `${clusterName}-reaper` };
}

/** @throws if a cluster on built-in objects has options that need the operator */
export function checkWithoutOperator({ path }: PlanRequest, { backup, restore }: CassandraOptions): void {
  if (backup === undefined && restore === undefined) return;
  const what = backup === undefined ? 'restore' : 'backup';
  const problem =
    'backups need a controller, which takes a snapshot on all members and restores them while they are stopped';
  refuse({ path, what, problem, change: `create the cluster with ${OPERATOR_PROP_CODE}, or remove ${what}` });
}

/** Returns the plan without the parts that the operator generates itself, and with those that only it can provide. */
export function planForOperator(
  request: PlanRequest,
  options: CassandraOptions,
  plan: WorkloadPlan,
  member: MemberSpec,
): WorkloadPlan {
  const { path, imageRegistry, metrics } = request;
  if (metrics) warnOfMissingDashboard(path, metrics, 'Cassandra on k8ssandra');
  if (options.config?.auto_repair !== undefined) {
    refuse({
      path,
      what: "config['auto_repair']",
      problem: 'Reaper repairs the clusters of the operator, and a second scheduler would repeat its work',
      change: 'remove it',
    });
  }
  if (options.restore !== undefined) {
    const problem = 'while it is declared, a member with an empty volume loads the old backup';
    warn('cassandra/restore-still-declared', {
      path,
      what: 'restore',
      problem,
      change: 'remove restore as soon as the setup Job has succeeded',
    });
  }
  const backup = options.backup === undefined ? undefined : backupPlan(request, options.backup);
  const {
    commonFiles: _,
    components: [node],
    monitoring,
    ...rest
  } = plan;
  return {
    ...rest,
    components: [
      nodeForOperator(node, member, options.image ?? imageName(IMAGES.operatedCassandra, imageRegistry, plan.version)),
    ],
    certificates: certificatesForOperator(request).map((certificate) => ({ ...certificate, ...MEMBER_LOGIN })),
    ...(monitoring && {
      monitoring: { ...monitoring, ...withoutUndefined({ runbooks: metrics?.runbooks }) },
    }),
    ...(backup && { backup }),
    tasks: backup && metrics ? [backupAgeTask(request, plan, backup)] : [],
    ...(options.restore !== undefined && { restore: restorePlan(request, options.restore) }),
  };
}

/**
 * Returns the members without the library's scripts, files, Secrets and permissions. Reaper repairs the ring instead of
 * Cassandra's own scheduler.
 */
function nodeForOperator(builtin: ComponentPlan, member: MemberSpec, image: string): ComponentPlan {
  const { files: _, command: __, permissions: ___, secrets: ____, environment = {}, ...node } = builtin;
  const options = serverJvmOptions(member).filter((option) => !option.startsWith('-Dcassandra.autorepair.'));
  return {
    ...node,
    image,
    environment: { SERVER_OPTIONS: [`-XX:MaxDirectMemorySize=${environment.DIRECT_MEMORY}`, ...options].join(' ') },
  };
}

function certificatesForOperator(request: PlanRequest): CertificatePlan[] {
  const { name, namespaceName, site } = request;
  // Java's driver checks the name that DNS has for a member's address, which can belong to any of the Services that
  // select it.
  const services = [
    name,
    `${name}-seed-service`,
    ...['service', 'all-pods-service', 'contact-points-service'].map((suffix) => `${name}-${name}-${suffix}`),
  ];
  const members = services.map((service) => serviceDnsNames(`*.${service}.${namespaceName}.svc`, site)[1]);
  return [
    {
      ...clusterCertificate(request, NODE, [...serviceDnsNames(`${name}.${namespaceName}.svc`, site), ...members]),
      combined: true,
    },
    // Only Medusa's probe checks the name. Reaper reads Java keystores with this password.
    {
      ...clusterCertificate(request, MANAGEMENT, ['localhost']),
      keystorePassword: 'changeit',
      // cass-operator gives up on a datacenter if this Secret is not issued yet. It tries again when a Secret with this
      // annotation appears: SetupWithManager in cassandradatacenter_controller.go.
      secretAnnotations: { 'cassandra.datastax.com/datacenter': name },
    },
  ];
}

function backupPlan(request: PlanRequest, options: NonNullable<CassandraOptions['backup']>): BackupPlan {
  const snapshots = fullCopyBackupPlan(request, options);
  const restoresSeconds = snapshots.restoresSeconds + 2 * request.replicas * MEMBER_START_SECONDS;
  return { ...snapshots, restoresSeconds, bytesPerSecond: backupBytesPerSecond(request.path, options) };
}

function jobImage(version: string, imageRegistry?: string): string {
  return imageName(IMAGES.cassandra, imageRegistry, version);
}

/** The task that fails while the newest backup is too old. */
function backupAgeTask(
  { imageRegistry, pods }: PlanRequest,
  plan: WorkloadPlan,
  { losesSeconds }: BackupPlan,
): TaskPlan {
  const {
    name,
    version,
    groups: [{ copies }],
  } = plan;
  return {
    name: BACKUP_AGE,
    kind: TaskKind.CRON_JOB,
    schedule: '17 * * * *',
    concurrent: true,
    image: jobImage(version, imageRegistry),
    command: ['python3', `/etc/task/files/${BACKUP_AGE}.py`],
    runAsUser: CASSANDRA_USER,
    memoryBytes: 128 * MIB,
    cpuMillis: 50,
    environment: {
      CLUSTER: name,
      COPIES: String(copies),
      DATACENTER,
      HOME: '/run/task',
      SECONDS: String(losesSeconds),
    },
    files: ['common.py', `${BACKUP_AGE}.py`].map(script),
    permissions: [
      { apiGroup: 'k8ssandra.io', resource: 'k8ssandraclusters', verbs: ['get'], resourceNames: [name] },
      { apiGroup: 'medusa.k8ssandra.io', resource: 'medusabackups', verbs: ['list'] },
    ],
    backoffLimit: 1,
    activeDeadlineSeconds: 1800,
    deniesIngress: true,
    pod: pods,
  };
}

/**
 * Lets the setup task log in as the operator's superuser. It keeps the official image, which its scripts are tested
 * with.
 */
export function withOperatorLogin({ name, version }: WorkloadPlan, task: TaskPlan, imageRegistry?: string): TaskPlan {
  const { admin } = operatorRoles(name);
  return {
    ...task,
    image: jobImage(version, imageRegistry),
    environment: { ...task.environment, ADMIN: admin },
    secrets: task.secrets?.map((secret) => (secret.path === ADMIN_PATH ? { ...secret, secretName: admin } : secret)),
  };
}
