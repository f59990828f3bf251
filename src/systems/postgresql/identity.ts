/*
 * Names, paths and ports that existing clusters depend on. They must never change; docs/reference/identity.md lists
 * them.
 *
 * Stored names:
 * - Without an operator, the data is in `/var/lib/postgresql/data/pgdata`. The Secret `<id>-initialized` or
 *   `<id>-initialized-<initializeAgain>` records that it exists, and the ConfigMap `<id>-newest-backup` names the
 *   newest backup.
 * - Its backups are in `<store>/<id>/<start time>-<system identifier>/`, with `roles.sql`, `<database>.<oid>.dump`,
 *   `initialized-<initializeAgain>` and `complete`.
 * - CloudNativePG's pods and PVCs are `<id>-<N>`, from 1. Its backups are in `<store>/<id>-<major version>/`, and its
 *   volume snapshots are `<id>-snapshots-<time>`.
 * - Clients connect to the Service `<id>-rw`, `<id>-ro`, `<id>-pooler` or `<id>-external`, on port 5432.
 * - A user's password is in the Secret `<id>-<user>-password`.
 * - A database has the roles `<database>_owner`, `<database>_reader` and `<database>_writer`, and a schema the same
 *   with `<database>__<schema>`. The library's own roles begin with `cdk8s_data_`.
 * - The setup Job records its settings in the comment `cdk8s-data has set: <JSON>` on the role `cdk8s_data_record`, or
 *   with CloudNativePG on the database `cdk8s_data_setup`. A comment on the role `<database>_owner`, or with
 *   CloudNativePG on the database, records that `initSql` has run.
 * - The ConfigMap `<id>-imported-<database>` and a comment on the database record an import.
 * - On an existing server, a program's roles have the comment `cdk8s-data manages this user for <programName>`, or
 *   `this group`. Its slots and publications begin with `cdk8s_<hash of programName>_`.
 */

import { contentHash } from '../../render/builtin/content-hash';

export const SYSTEM = 'postgresql';
/** The component with the instances. */
export const SERVER = 'server';
/** The component with PgBouncer. */
export const POOLER = 'pooler';
/** The component with the exporter of metrics, without an operator. */
export const METRICS = 'metrics';
/** The suffix of the Service that leads to the primary. CloudNativePG uses the same. */
export const PRIMARY = 'rw';
/** The suffix of CloudNativePG's Service that leads to the standbys. */
export const REPLICAS = 'ro';
/** The suffix of the Service for clients outside of the Kubernetes cluster. */
export const EXTERNAL = 'external';
/** The task that creates passwords, users and databases. */
export const SETUP = 'setup';
/** The scheduled task that commits an empty transaction, for the drill of a cluster with an operator. */
export const HEARTBEAT = 'heartbeat';
/** The scheduled task that watches the publications and slots of captures. */
export const CAPTURES = 'captures';
/** The beginning of the names of the tasks that import a database. */
export const IMPORT = 'import';
/** The certificate with which Jobs log in as the superuser. No user can have this name. */
export const SUPERUSER = 'postgres';
export const PORT = { name: 'postgresql', containerPort: 5432 };

/**
 * The mount path of the volume. The data is in a folder below it, because initdb refuses a folder that contains
 * lost+found.
 */
export const VOLUME_PATH = '/var/lib/postgresql/data';
export const DATA_PATH = `${VOLUME_PATH}/pgdata`;

/**
 * The group of all users that a program has ever declared. It tells removed users from those that people have created.
 */
export const DECLARED_USERS = 'cdk8s_data_users';
/** The group of the users that may create databases. The server lets them connect to the database `postgres`. */
export const CREATORS = 'cdk8s_data_creators';
/** The role as which the setup Job logs in if an operator runs the cluster. It is no superuser. */
export const SETUP_ROLE = 'cdk8s_data_setup';
/** The role as which the exporter of metrics logs in. */
export const METRICS_ROLE = 'cdk8s_data_metrics';

/** The role whose comment records the changes of the setup Job, if no operator runs the cluster. */
export const RECORD_ROLE = 'cdk8s_data_record';

/** The event trigger in a database with captures, and its function. Without a superuser, also the function's schema. */
export const IDENTITY_TRIGGER = 'cdk8s_data_replica_identity';
/** The superuser as which the Jobs install that trigger if an operator runs the cluster. It has no password. */
export const TRIGGER_ROLE = 'cdk8s_data_trigger';

/** The name that the groups of a schema have in place of their database's name. */
export function schemaGroupPrefix(database: string, schema: string): string {
  return `${database}__${schema}`;
}

/** The group that owns a database. Its members can create objects, and change all data. */
export function ownerRole(database: string): string {
  return `${database}_owner`;
}

/** The group that can read all data of a database. */
export function readerRole(database: string): string {
  return `${database}_reader`;
}

/** The group that can read and change the rows of a database, but owns nothing. It exists only if a grant needs it. */
export function writerRole(database: string): string {
  return `${database}_writer`;
}

/** The role of a user. With a hyphen, its name would need quotes in SQL. */
export function userRole(userName: string): string {
  return userName.replace(/-/g, '_');
}

const GRANTS_PREFIX = 'cdk8s_data_grants_';

/** The group that has the grants of one user. PostgreSQL would cut its name after 63 bytes. */
export function grantsRole(user: string): string {
  const name = `${GRANTS_PREFIX}${user}`;
  return name.length <= 63 ? name : `${name.slice(0, 52)}_${contentHash(user, 10)}`;
}

export function isGrantsRole(name: string): boolean {
  return name.startsWith(GRANTS_PREFIX);
}

/** The Secret that records that the volume has data. */
export function initializedSecret(clusterName: string, initializeAgain?: string): string {
  return `${clusterName}-initialized${initializeAgain === undefined ? '' : `-${initializeAgain}`}`;
}

/** The Secret with the password of the exporter. Those of users have another suffix. */
export function metricsSecret(clusterName: string): string {
  return `${clusterName}-metrics-login`;
}

/** The ConfigMap in which a server with an empty volume finds the name of its newest backup. */
export function newestBackupConfigMap(clusterName: string): string {
  return `${clusterName}-newest-backup`;
}

/** The ConfigMap that records the import of a database. */
export function importRecordName(clusterName: string, database: string): string {
  return `${clusterName}-imported-${database.replace(/_/g, '-')}`;
}

/** The comment on the roles that a program has created on an existing server. Its Job changes no other roles. */
export function managedRoleComment(kind: 'user' | 'group', programName: string): string {
  return `cdk8s-data manages this ${kind} for ${programName}`;
}

/** The beginning of the names of a program's slots and publications on an existing server. */
export function capturePrefix(programName: string): string {
  return `cdk8s_${contentHash(programName, 8)}_`;
}

/** The role whose comment records the changes of a program's setup Job on an existing server. */
export function programRecordRole(programName: string): string {
  return `${capturePrefix(programName)}record`;
}

/** The host name of one of the cluster's Services. */
export function serviceHostName(
  { name, namespaceName }: { readonly name: string; readonly namespaceName: string },
  suffix: string,
): string {
  return `${name}-${suffix}.${namespaceName}.svc`;
}
