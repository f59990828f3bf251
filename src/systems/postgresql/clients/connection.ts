import { JdbcAccess } from '../../../core/flow/flow-database';
import { ENCODED_PASSWORD_PLACEHOLDER, encodedUsername } from '../../../workloads/cluster/clients/connection-secrets';
import { SECRET_USERNAME } from '../../../workloads/cluster/clients/credentials';
import { UrlDialect } from '../../../workloads/cluster/clients/grant-options';
import { Connection } from '../../../workloads/cluster/clients/grant-values';
import { TLS_FLAG, TlsSwitch } from '../../../workloads/cluster/clients/tls-requirement';
import { urlAuthority } from '../../../workloads/cluster/clients/url';

/** A server, and how clients verify it. */
export interface ServerAddress {
  readonly host: string;
  readonly port: number;
  readonly sslMode: 'verify-full' | 'verify-ca' | 'disable';
  /** The number of certificates in its CA file, if the program contains them. */
  readonly caCount?: number;
}

/** libpq continues without a client certificate if that file does not exist, but fails if it may not look for it. */
const NO_CLIENT_CERTIFICATE = '/nonexistent/postgresql.crt';

/** The login of a client. The name of its database needs no encoding in a URL. */
interface ClientLogin extends ServerAddress {
  readonly database: string;
  /** Empty for a client without credentials. */
  readonly role: string;
  readonly caFile: string;
}

/** Returns the URL dialects that can express the SSL mode. Prisma verifies the CA only together with the host name. */
export function supportedDialects({ sslMode }: ServerAddress): UrlDialect[] {
  const dialects = [UrlDialect.STANDARD, UrlDialect.JDBC, UrlDialect.ASYNCPG];
  return sslMode === 'verify-ca' ? dialects : [...dialects, UrlDialect.PRISMA];
}

/** Returns the ways in which a client turns TLS off: `sslmode`, as in `PGSSLMODE`, and `ssl`, as with asyncpg. */
export function tlsSwitches(sslMode: ServerAddress['sslMode']): TlsSwitch[] {
  return [{ name: /ssl(_?mode)?$/, off: /^disable$/i, on: sslMode }, TLS_FLAG];
}

/** Returns the variables and the URL with which a client connects. */
export function connection(
  login: ClientLogin,
  dialect: UrlDialect,
  grant: { readonly unreadableHome?: boolean },
): Connection {
  const { host, database, role, caFile, sslMode } = login;
  const port = String(login.port);
  const plaintext = sslMode === 'disable';
  return {
    variables: {
      PGHOST: host,
      PGPORT: port,
      ...(role !== '' && { PGUSER: role }),
      PGPASSWORD: { secretKey: 'password' },
      PGSSLMODE: sslMode,
      ...(!plaintext && { PGSSLROOTCERT: caFile }),
      PGDATABASE: database,
    },
    ...(grant.unreadableHome === true && { libraryVariables: { PGSSLCERT: NO_CLIENT_CERTIFICATE } }),
    urlWarning: findUrlProblem(login, dialect),
    values: { host, port, username: role, database, caFile, url: connectionUrl(login, dialect) },
    urlKey: [database, dialect, ...(plaintext ? ['plaintext'] : [])].join('.'),
  };
}

/** Returns the JDBC URL without a login, and the variables of `connection()` that have the login. */
export function jdbcAccess(login: Omit<ClientLogin, 'role'>, variablePrefix = ''): JdbcAccess {
  const { host, port, database } = login;
  return {
    url: connectionUrl({ ...login, role: '' }, UrlDialect.JDBC),
    host,
    port,
    database,
    userVariable: `${variablePrefix}PGUSER`,
    passwordVariable: `${variablePrefix}PGPASSWORD`,
  };
}

/**
 * Prisma loads `sslcert` as one certificate:
 * https://github.com/prisma/prisma-engines/blob/main/quaint/src/connector/postgres/native/mod.rs
 */
function findUrlProblem({ caCount = 1 }: ServerAddress, dialect: UrlDialect): Connection['urlWarning'] {
  if (dialect !== UrlDialect.PRISMA || caCount <= 1) return undefined;
  return {
    problem: `the server's ca has ${caCount} certificates, but Prisma's engines read only the first, so TLS fails unless that is the root of the server's certificate`,
    change:
      'pass only that root to ServerCa.fromPem(), or use UrlDialect.STANDARD with the driver adapter for node-postgres',
  };
}

/** Returns the URL in a user's ConfigMap, which has neither a password nor a database. */
export function userUrl(address: ServerAddress, role: string, caFile: string): string {
  const user = role === '' || role === SECRET_USERNAME ? '' : `${encodedUsername(role)}@`;
  return `postgresql://${user}${address.host}:${address.port}/?${tlsParameters(address, caFile)}`;
}

function tlsParameters({ sslMode }: ServerAddress, caFile: string): string {
  return sslMode === 'disable' ? 'sslmode=disable' : `sslmode=${sslMode}&sslrootcert=${caFile}`;
}

function connectionUrl(login: ClientLogin, dialect: UrlDialect): string {
  const { host, port, database, role, caFile, sslMode } = login;
  const location = `${role === '' ? `${host}:${port}` : urlAuthority(role, host, port)}/${database}`;
  const tls = tlsParameters(login, caFile);
  switch (dialect) {
    case UrlDialect.JDBC: {
      const credentials = role === '' ? '' : `user=${encodedUsername(role)}&password=${ENCODED_PASSWORD_PLACEHOLDER}&`;
      return `jdbc:postgresql://${host}:${port}/${database}?${credentials}${tls}`;
    }
    case UrlDialect.ASYNCPG: {
      // SQLAlchemy passes parameters as arguments to asyncpg, which takes a CA file only inside its argument `dsn`.
      // With a single parameter that needs no percent signs, for which Alembic would print the URL and its password.
      const dsn = sslMode === 'disable' ? '' : `&dsn=postgresql://?sslrootcert=${caFile}`;
      return `postgresql+asyncpg://${location}?ssl=${sslMode}${dsn}`;
    }
    case UrlDialect.PRISMA:
      // Here `sslcert` is the CA certificate, and the server is only verified with `sslaccept`:
      // https://www.prisma.io/docs/orm/overview/databases/postgresql
      return `postgresql://${location}?${sslMode === 'disable' ? tls : `sslmode=require&sslaccept=strict&sslcert=${caFile}`}`;
    default:
      return `postgresql://${location}?${tls}`;
  }
}
