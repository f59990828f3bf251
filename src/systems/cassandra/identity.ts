/**
 * The names, ports and paths of a Cassandra cluster. Volumes and clients depend on them, so they must never change.
 * docs/reference/identity.md lists them.
 *
 * Stored names:
 * - The ring is `<id>`, and its datacenter `dc1`. The racks are the zones, or `rack1`. Each member has 16 tokens of
 *   Murmur3Partitioner.
 * - The volume is mounted at `/var/lib/cassandra`, with the files `joined`, `unrepaired` and `decommissioned`.
 * - The ConfigMap `<id>-ring` has `<state> <rack> <address>` for each pod.
 * - The roles are `admin`, `<keyspace>_reader`, `<keyspace>_writer`, `<user>_<keyspace>_owner` and `declared_users`.
 *   Passwords are in the Secrets `<id>-admin-password` and `<id>-<user>-password`.
 * - With k8ssandra-operator, the pods are `<id>-<id>-<rack>-sts-<N>`, with the PVCs `server-data-<pod>`. The superusers
 *   and their Secrets are `<id>-superuser`, `<id>-medusa` and `<id>-reaper`.
 * - The ConfigMap `<id>-initialized` records that such a cluster has keyspaces.
 * - Its backups `<id>-backup-<seconds since 1970>` are in `<bucket>/<folder>/<pod>/`. The folder is the store's `path`,
 *   or `<ns>-<id>`.
 */

export const SYSTEM = 'cassandra';

/** The only component, and the name of its certificate. */
export const NODE = 'node';
/** With the operator, the certificate of the members' management API and of Medusa. */
export const MANAGEMENT = 'management';
/** The task that creates keyspaces and roles. */
export const SETUP = 'setup';
/** The file of that task with the declared keyspaces and users. */
export const CONTENTS_FILE = 'contents.json';
/** With the operator, the task that checks the age of the newest backup. */
export const BACKUP_AGE = 'backup-age';
/** The superuser. */
export const ADMIN = 'admin';

export const DATACENTER = 'dc1';
/** The rack of all members if zones are not racks. */
export const SINGLE_RACK = 'rack1';

export const CQL_PORT = { name: 'cql', containerPort: 9042 };
export const INTERNODE_PORT = { name: 'internode', containerPort: 7000 };

export const DATA_PATH = '/var/lib/cassandra';
export const FILES_PATH = '/etc/member';
export const RUN_PATH = '/run/member';
export const TLS_PATH = '/etc/tls';
export const ADMIN_PATH = '/etc/admin';

/** The user ID of the official image. */
export const CASSANDRA_USER = 999;

export function adminSecret(clusterName: string): string {
  return `${clusterName}-${ADMIN}-password`;
}

/** The ConfigMap that lists the members of the ring. The members write it. */
export function ringRecordName(clusterName: string): string {
  return `${clusterName}-ring`;
}

/** The host names of the members' own Services. */
export function memberHosts({ name, namespaceName }: { name: string; namespaceName: string }, count: number): string[] {
  return Array.from({ length: count }, (_, ordinal) => `${name}-${NODE}-${ordinal}.${namespaceName}.svc`);
}

/** The roles that hold the permissions on a keyspace. Names of users have no underscores, so they can't be equal. */
export const readerRole = (keyspace: string) => `${keyspace}_reader`;
export const writerRole = (keyspace: string) => `${keyspace}_writer`;

/**
 * The fields that mark a certificate as the login of a member. Any subject is accepted, because the port between
 * members only checks the issuer.
 */
export const MEMBER_LOGIN = { logsInAs: 'a member', acceptsAnySubject: true };
