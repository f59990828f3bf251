import { PORT } from './identity';
import { ENCODED_PASSWORD } from '../../workloads/cluster/clients/connection-secrets';
import { UrlDialect } from '../../workloads/cluster/clients/grant-options';
import { Connection } from '../../workloads/cluster/clients/grant-values';
import { authority } from '../../workloads/cluster/clients/url';

export const DIALECTS = [UrlDialect.STANDARD, UrlDialect.JDBC, UrlDialect.ASYNCPG, UrlDialect.PRISMA];

/** The login of a client. None of its names needs encoding in a URL. */
interface Login {
  readonly host: string;
  readonly database: string;
  readonly role: string;
  readonly caFile: string;
  readonly plaintext: boolean;
}

/** Returns the variables and the URL with which a client connects. */
export function connection(login: Login, dialect: UrlDialect): Connection {
  const { host, database, role, caFile, plaintext } = login;
  const port = String(PORT.number);
  return {
    variables: {
      PGHOST: host,
      PGPORT: port,
      PGUSER: role,
      PGPASSWORD: { secretKey: 'password' },
      ...(plaintext ? { PGSSLMODE: 'disable' } : { PGSSLMODE: 'verify-full', PGSSLROOTCERT: caFile }),
      PGDATABASE: database,
    },
    values: { host, port, username: role, database, caFile, url: url(login, dialect) },
    urlKey: [database, dialect, ...(plaintext ? ['plaintext'] : [])].join('.'),
  };
}

function url({ host, database, role, caFile, plaintext }: Login, dialect: UrlDialect): string {
  const place = `${authority(role, host, PORT.number)}/${database}`;
  const tls = plaintext ? 'sslmode=disable' : `sslmode=verify-full&sslrootcert=${caFile}`;
  switch (dialect) {
    case UrlDialect.JDBC:
      return `jdbc:postgresql://${host}:${PORT.number}/${database}?user=${role}&password=${ENCODED_PASSWORD}&${tls}`;
    case UrlDialect.ASYNCPG:
      // SQLAlchemy passes parameters as arguments to asyncpg, which takes the file of an authority only inside its argument `dsn`.
      return `postgresql+asyncpg://${place}?dsn=${encodeURIComponent(`postgresql://?${tls}`)}`;
    case UrlDialect.PRISMA:
      // Here `sslcert` is the authority, and the server is only verified with `sslaccept`: https://www.prisma.io/docs/orm/overview/databases/postgresql
      return `postgresql://${place}?${plaintext ? tls : `sslmode=require&sslaccept=strict&sslcert=${caFile}`}`;
    default:
      return `postgresql://${place}?${tls}`;
  }
}
