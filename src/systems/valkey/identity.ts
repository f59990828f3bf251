/**
 * The names, ports and paths of a Valkey cluster. Volumes and clients depend on them, so they must never change.
 * docs/reference/identity.md lists them.
 *
 * Stored names:
 * - The volume is mounted at `/data`, with `appendonlydir` and `sentinel.conf`.
 * - The Service `<id>` has the port 6379, as has `<id>-plain` without TLS. Metrics have 9121.
 * - Sentinel calls the primary `primary`. A Sentinel's ID is the first 40 characters of the SHA-256 of
 *   `<id>-server-<N>.<id>-server.<ns>.svc`.
 * - Passwords are in the Secrets `<id>-admin-password` and `<id>-<user>-password`. A generated one is the hexadecimal
 *   SHA-256 of `<user>:<admin password>`.
 * - The library's own users are `cdk8s-data-metrics`, `cdk8s-data-backup` and `cdk8s-data-backup-file`.
 * - Backups are in `<store>/<id>/<start time>-<identifier>/`, with `dump.rdb`, `initialized-<initializeAgain>` and
 *   `complete`, which has the snapshot's SHA-256.
 * - The function `cdk8s_data_backups_<identifier>` identifies the data, and the ConfigMap `<id>-initialized` records
 *   that it exists.
 */

export const SYSTEM = 'valkey';

/** The only component, and the name of its certificate. */
export const SERVER = 'server';
/** The first part of the name of the Secret with the password of the user `default`. */
export const ADMIN = 'admin';
/** The user of the exporter of metrics. */
export const METRICS_USER = 'cdk8s-data-metrics';
/** The user that copies the data for backups. */
export const BACKUP_USER = 'cdk8s-data-backup';
/** The user that copies data which needs the snapshot format of Valkey 9. */
export const FILE_BACKUP_USER = 'cdk8s-data-backup-file';

/** The port of the Service and of each server. */
export const SERVER_PORT = 6379;
export const PROXY_PORT = 6380;
/** The port at which the proxy answers probes over HTTP. Clients are not admitted to it. */
export const PROXY_STATE_PORT = 6383;
export const SENTINEL_PORT = 26379;
/**
 * The ports without TLS, and the suffix of their Service. That Service has the usual port, because some charts have no
 * setting for it.
 */
export const PLAIN_SERVER_PORT = 6381;
export const PLAIN_PROXY_PORT = 6382;
export const PLAIN = 'plain';

/** The name under which the Sentinels know the primary. */
export const SENTINEL_SERVICE = 'primary';

export const DATA_PATH = '/data';
export const FILES_PATH = '/etc/valkey';
export const TLS_PATH = '/etc/tls';
/** The folder with a subfolder for each user that has a `passwordSecret`. */
export const PASSWORDS_PATH = '/etc/passwords';

/** The file with the rules of each user. */
export const USERS_FILE = 'users';
/** The file with the users whose passwords also log in without a user name. */
export const PASSWORD_ONLY_FILE = 'password-only';

/** The user ID of the official images of Valkey and Redis. */
export const VALKEY_USER = 999;

export function passwordSecret(clusterName: string, user: string): string {
  return `${clusterName}-${user}-password`;
}

/** The ConfigMap that records that a cluster with backups has data. */
export function initializedConfigMap(clusterName: string): string {
  return `${clusterName}-initialized`;
}
