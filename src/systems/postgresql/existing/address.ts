import { Construct } from 'constructs';
import { PostgresAddress, PostgresAdmin } from './existing-postgres-props';
import { refuse, warn } from '../../../core/guarantees/message';
import { TaskPlan } from '../../../core/plan';
import { formatValue, formatPropCode } from '../../../core/props/values';
import { secretKeyOfFile, SECRET_USERNAME, UserCredentials } from '../../../workloads/cluster/clients/credentials';
import { ServerAccessOptions } from '../../../workloads/cluster/existing/existing-props';
import { resolveHost, resolvePort, ExistingServer } from '../../../workloads/cluster/existing/existing-server';
import { CallSite } from '../../../workloads/grantees/grantees';
import { ServerAddress } from '../clients/connection';
import { PORT } from '../identity';

/** The folder in which Jobs find the CA certificate of an existing server. */
const MOUNT_PATH = '/etc/postgresql/existing';
export const CA_FILE = `${MOUNT_PATH}/trust/ca.crt`;

/** The parts of a task that log in to an existing server. */
export type TaskLogin = Required<
  Pick<TaskPlan, 'environment' | 'secretVariables' | 'secrets' | 'borrowed' | 'destinations'>
>;

/** Checks the address of a server. `prefix`: the path of its prop with a dot, for messages. */
export function resolveServerAddress(
  scope: Construct,
  path: string,
  props: PostgresAddress & ServerAccessOptions,
  prefix = '',
): ServerAddress {
  const call = (prop: string) => ({ path, what: prefix + prop });
  const host = resolveHost(scope, call('host'), props.host);
  const port = resolvePort(call('port'), props.port, PORT.containerPort);
  if (props.plaintext === true) return { host, port, sslMode: 'disable' };
  const source = props.ca?._source;
  const caCount = source?.pem?.match(/-----BEGIN CERTIFICATE-----/g)?.length;
  if (props.verifiesHost !== false) return { host, port, sslMode: 'verify-full', caCount };
  if (source && source.secret === undefined && source.pem === undefined) {
    refuse({
      ...call('verifiesHost'),
      problem: 'with the public roots, clients would accept the certificate of any host',
      change: 'remove verifiesHost, and write the name from the certificate as host',
    });
  }
  return { host, port, sslMode: 'verify-ca' };
}

/** Returns the address of the primary, for Jobs and captures. `clients`: the address that may be that of a pooler. */
export function resolveDirectAddress(
  scope: Construct,
  path: string,
  clients: ServerAddress,
  admin?: PostgresAdmin,
): ServerAddress {
  return {
    ...clients,
    host: admin?.host === undefined ? clients.host : resolveHost(scope, { path, what: 'admin.host' }, admin.host),
    port: resolvePort({ path, what: 'admin.port' }, admin?.port, clients.port),
  };
}

/** Warns of Supabase's shared pooler, which finds the project by a suffix of the login. */
export function warnOfSupabasePooler(path: string, { host }: ServerAddress): void {
  if (!/\.pooler\.supabase\.com\.?$/i.test(host)) return;
  warn('postgresql/supabase-pooler', {
    path,
    what: 'host',
    problem:
      "Supabase's shared pooler needs logins of the form <role>.<project>, so the users that the Job creates can't log in",
    change: "write the project's direct address as host: 'db.<project>.supabase.co'",
  });
}

/**
 * Checks the name of a database that the library does not create. It needs no encoding in a URL, and no quotes for
 * psql's `\connect`.
 */
export function checkExistingDatabaseName(
  call: CallSite,
  name: string,
  example = (code: string) => formatPropCode(call.what, code),
): string {
  if (/^\w[\w.-]{0,62}$/.test(name)) return name;
  return refuse({
    ...call,
    got: formatValue(name),
    expected: 'the name of a database with at most 63 letters, digits, underscores, dots and hyphens',
    change: `write ${example("'orders'")}`,
  });
}

/**
 * Returns the variables `<prefix>USER` and `<prefix>PASSWORD`, the mount of CA_FILE, and the egress rules of a task.
 */
export function taskLogin(server: ExistingServer, credentials: UserCredentials, prefix: string): TaskLogin {
  const { systemName, secretName } = credentials;
  const fromSecret = (name: string, file: string) => ({
    name: prefix + name,
    secretName,
    key: secretKeyOfFile(credentials, file),
  });
  const isNameInSecret = systemName === SECRET_USERNAME;
  return {
    // The variables have the credentials, so only the CA certificate is mounted.
    ...server.accessOfTask('existing', MOUNT_PATH, { ...credentials, secretName: '' }),
    environment: isNameInSecret ? {} : { [`${prefix}USER`]: systemName },
    secretVariables: [...(isNameInSecret ? [fromSecret('USER', 'username')] : []), fromSecret('PASSWORD', 'password')],
  };
}
