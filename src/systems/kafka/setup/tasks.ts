import { withKafkactl } from './kafkactl';
import { Duty, FilePlan, SecretMountPlan, SitePlan, TaskPlan, TaskKind } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { contentHash } from '../../../render/builtin/content-hash';
import { CertificateOwner, tlsSecretName } from '../../../workloads/cluster/clients/credentials';
import { headlessDnsName } from '../../../workloads/cluster/members/addresses';
import { recordTask } from '../../../workloads/cluster/record-task';
import { BROKER, initializedConfigMap, KAFKA_USER, MARK_GROUP } from '../identity';
import { KafkaTopic } from '../kafka-topic';
import { KafkaUser } from '../kafka-user';
import { commonScript, script } from '../scripts';
import { INTERNAL_LISTENER } from '../server/listeners';
import { ADMIN_CERTIFICATE } from '../server/subjects';
import { TASK_TMP_BYTES } from '../server/tmp-sizes';
import { ADMIN_TLS_PATH } from '../settings/settings';

/**
 * The tasks of a cluster, including those for topics, users and permissions. Each can be repeated at any time without
 * further effect.
 */

/** The properties that all tasks of a cluster share. */
export interface TaskContext extends CertificateOwner {
  readonly site: SitePlan;
  readonly image: string;
  readonly plaintext: boolean;
  /** Undefined if the Job uses only Kafka's tools. */
  readonly kafkactlImage?: string;
}

/** The Job that runs all tasks. */
const SHARED_JOB_NAME = 'sync';
const TASK_FOLDER = '/run/task';
/**
 * The memory of a task. The heap of a tool may use 60 % of it (kafka-task.sh). `kafka-topics --describe` for 20,000
 * topics needs a heap of 280 MB and 340 MB in total. With 230 MB it runs out of memory (measured with 4.3.1).
 */
const TASK_MEMORY_BYTES = 512 * 1024 * 1024;
/**
 * The CPU request of a task. Each tool starts a JVM, which takes 2 s of a core. Without a request, calls took 40 to 60
 * s and timed out on two cores that were busy with six members (observed).
 */
const TASK_CPU_MILLIS = 100;
/** The exit code of the scripts if the declaration can't be applied and a retry is useless. */
const REFUSED_EXIT_CODE = 3;

/** The resources and the files of a task that calls `job_tool`. */
export const KAFKA_TOOLS = {
  memoryBytes: TASK_MEMORY_BYTES,
  cpuMillis: TASK_CPU_MILLIS,
  temporaryBytes: TASK_TMP_BYTES,
  files: [commonScript('member.sh'), script('kafka-member.sh'), script('kafka-task.sh')],
};

/** Returns the properties of each task that runs Kafka's tools. */
export function toolTask(
  name: string,
  image: string,
  environment: Record<string, string>,
  extraFiles: FilePlan[],
): TaskPlan {
  return {
    name,
    kind: TaskKind.JOB,
    job: SHARED_JOB_NAME,
    image,
    command: ['bash', `/etc/task/files/${name}.sh`],
    runAsUser: KAFKA_USER,
    ...KAFKA_TOOLS,
    environment: { MEMBER_DIR: TASK_FOLDER, ...environment },
    files: [...KAFKA_TOOLS.files, script(`${name}.sh`), ...extraFiles],
    fatalExitCodes: [REFUSED_EXIT_CODE],
    deniesIngress: true,
  };
}

/** Returns a task of a declared cluster. */
function clusterTask(
  context: TaskContext,
  name: string,
  duty: Duty,
  environment: Record<string, string>,
  secrets: SecretMountPlan[] = [],
  extraFiles: FilePlan[] = [],
): TaskPlan {
  const connectionVariables = {
    BOOTSTRAP: `${dnsName(context.site, headlessDnsName(context, BROKER))}:${INTERNAL_LISTENER.portNumber}`,
    TLS: String(!context.plaintext),
  };
  return {
    ...toolTask(name, context.image, { ...connectionVariables, ...environment }, extraFiles),
    duty,
    secrets: [
      ...(context.plaintext
        ? []
        : [{ name: 'admin-tls', secretName: tlsSecretName(context, ADMIN_CERTIFICATE), path: ADMIN_TLS_PATH }]),
      ...secrets,
    ],
    uses: [INTERNAL_LISTENER.portName],
  };
}

/** Returns a task of which only the newest version may run. */
export function newestOnlyTask(
  context: TaskContext,
  name: string,
  duty: Duty,
  environment: Record<string, string>,
  extraFiles: FilePlan[] = [],
): TaskPlan {
  return {
    ...clusterTask(context, name, duty, { CURRENT_FILE: '/etc/task/current/name', ...environment }, [], extraFiles),
    exclusive: true,
  };
}

/** Returns a task that reads lists of any length. `planner`: the awk program that its script calls. */
function bulkTask(
  context: TaskContext,
  name: string,
  duty: Duty,
  planner: string,
  lists: Record<string, string>,
  secrets: SecretMountPlan[] = [],
): TaskPlan {
  const files = [script('bulk-task.sh'), script(planner)];
  const withLists = { ...clusterTask(context, name, duty, lists, secrets, files), listVariables: Object.keys(lists) };
  return withKafkactl(withLists, context.kafkactlImage);
}

/** Creates and updates the declared topics. */
export function topicsTask(context: TaskContext, topics: KafkaTopic[]): TaskPlan {
  return bulkTask(context, 'topics', Duty.CONTENTS, 'topic-calls.awk', { TOPICS: topicLines(topics) });
}

/**
 * Returns the value of the variable TOPICS: a line for each topic with its name, partitions, replication factor and
 * settings.
 */
export function topicLines(topics: KafkaTopic[]): string {
  const records = topics.map((topic) =>
    [
      topic.topicName,
      topic.options.partitions,
      topic.replicationFactor,
      ...Object.keys(topic.options.config ?? {})
        .sort()
        .map((key) => `${key}=${topic.options.config![key]}`),
    ].join(' '),
  );
  return joinLines(records);
}

/** Revokes the users that have left the program and the principals in `revoked`, and sets the ACLs of the others. */
export function usersTask(context: TaskContext, users: KafkaUser[], revoked: string[]): TaskPlan {
  const task = bulkTask(context, 'users', Duty.PRINCIPALS, 'acl-calls.awk', {
    ACLS: aclLines(users),
    PRINCIPALS: joinLines(users.map((u) => u.principal)),
    ...(revoked.length > 0 && { REVOKED: joinLines(revoked) }),
  });
  return { ...task, environment: { ...task.environment, MARK_GROUP }, files: [...task.files, script('acls.sh')] };
}

/** Returns the value of the variable ACLS: a line for each ACL with its operation, resource and principal. */
export function aclLines(users: KafkaUser[]): string {
  const acls = users.flatMap(({ rights, principal }) =>
    rights.map((acl) =>
      [acl.operation, acl.resourceType, acl.prefixed ? 'PREFIXED' : 'LITERAL', acl.resourceName, principal].join(' '),
    ),
  );
  return joinLines(acls);
}

/** Sets the passwords of the declared users. It starts a JVM for each, so the other tasks run first. */
export function loginsTask(context: TaskContext, users: KafkaUser[]): TaskPlan {
  const withPassword = users.filter((user) => user.authentication.password);
  const lists = { SCRAM_USERS: joinLines(withPassword.map(({ userName, secretName }) => `${userName} ${secretName}`)) };
  const secrets = withPassword.map(({ userName, secretName }) => ({
    name: passwordVolumeName(userName),
    secretName,
    path: `/etc/kafka/users/${userName}`,
    // a required Secret that is missing would keep the pod from starting, and so block all revocations
    optional: true,
  }));
  return { ...bulkTask(context, 'logins', Duty.PRINCIPALS, 'password.awk', lists, secrets), takesLong: true };
}

/**
 * Returns the name of the volume with a user's password. A long one is shortened with a hash, because the user name
 * alone may take all 63 characters.
 */
function passwordVolumeName(userName: string): string {
  const name = `user-${userName}`;
  return name.length <= 63 ? name : `${name.slice(0, 52)}-${contentHash(userName, 10)}`;
}

/** Formats one record per line. */
export function joinLines(records: string[]): string {
  return records.map((r) => `${r}\n`).join('');
}

/** The Job that raises the metadata version and the features of a release, when all members support them. */
export function featuresTask(context: TaskContext, metadataVersion: string): TaskPlan {
  return newestOnlyTask(context, 'features', Duty.STATE_VERSION, { METADATA_VERSION: metadataVersion });
}

/** Records that the cluster has served. No operator does that. */
export function initializedTask({ name, image }: TaskContext, operatorName?: string): TaskPlan {
  const task = recordTask({
    image,
    runAsUser: KAFKA_USER,
    serviceName: name,
    configMapName: initializedConfigMap(name),
  });
  // Strimzi creates the topics and users itself, so nobody would miss a Job that has given up.
  const patience = operatorName === 'strimzi' && { WAIT_SECONDS: '86400' };
  const environment = { ...task.environment, MEMBER_DIR: TASK_FOLDER, ...patience };
  return { ...task, job: SHARED_JOB_NAME, environment };
}
