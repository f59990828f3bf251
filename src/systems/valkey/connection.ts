import { ValkeyConnectOptions } from './grant-options';
import { refuse } from '../../core/guarantees/message';
import { withoutUndefined } from '../../core/plan/absent';
import { encodedUsername } from '../../workloads/cluster/clients/connection-secrets';
import { SECRET_USERNAME } from '../../workloads/cluster/clients/credentials';
import { UrlDialect } from '../../workloads/cluster/clients/grant-options';
import { Connection } from '../../workloads/cluster/clients/grant-values';
import { TLS_FLAG, TlsSwitch } from '../../workloads/cluster/clients/tls-requirement';
import { urlAuthority } from '../../workloads/cluster/clients/url';

export const DIALECTS = [UrlDialect.STANDARD, UrlDialect.REDIS_PY];

/** The ways in which a client turns TLS off. */
export const TLS_SWITCHES: readonly TlsSwitch[] = [
  { off: /^redis$/i, on: 'rediss' },
  { off: /^valkey$/i, on: 'valkeys' },
  { off: /^tcp$/i, on: 'tls' }, // PHP
  TLS_FLAG,
];

/** The login of a client. */
interface ClientLogin {
  readonly host: string;
  readonly port: number;
  /** Whether the server takes no password. */
  readonly anonymous?: boolean;
  /** Undefined for a client that sends only a password. */
  readonly userName?: string;
  /** The number of a logical database. Undefined for the default one. */
  readonly database?: number;
  readonly caFile: string;
  readonly plaintext: boolean;
}

/** Returns the variables and the URL with which a client connects. */
export function connection(login: ClientLogin, dialect: UrlDialect): Connection {
  const { host, userName, database, caFile, plaintext } = login;
  const port = String(login.port);
  return {
    variables: withoutUndefined({
      VALKEY_HOST: host,
      VALKEY_PORT: port,
      VALKEY_USERNAME: userName,
      VALKEY_PASSWORD: { secretKey: 'password' },
      ...(!plaintext && { VALKEY_CA_FILE: caFile }),
    }),
    values: {
      host,
      port,
      username: userName ?? 'default',
      database: String(database ?? 0),
      caFile,
      url: connectionUrl(login, dialect),
    },
    urlKey: [
      database ?? 0,
      dialect,
      ...(plaintext ? ['plaintext'] : []),
      ...(userName === undefined ? ['password-only'] : []),
    ].join('.'),
  };
}

/** Refuses a grant whose `database` reaches no client, which would then use the database 0. */
export function checkDatabaseIsUsed(path: string, options: ValkeyConnectOptions): void {
  const { database = 0, url, secret, environment = {} } = options;
  const texts = [...Object.values(secret?.keys ?? {}), ...Object.values(environment)];
  if (database === 0 || url !== undefined || texts.some((text) => /\{(url|database)\}/.test(text))) return;
  refuse({
    path,
    what: 'database',
    problem:
      'only url, environment and secret of the grant can have the number, so the client would use the database 0',
    change: "write url: 'REDIS_URL' in the grant, or remove database and select it in the client",
  });
}

/** Returns the files of `config/`. The URL has no password, and a user name only if the program has it. */
export function urlFile(userName: string, host: string, port: number, plaintext = false): Record<string, string> {
  const user = userName === '' || userName === SECRET_USERNAME ? '' : `${encodedUsername(userName)}@`;
  return { url: `${plaintext ? 'redis' : 'rediss'}://${user}${host}:${port}` };
}

function connectionUrl(login: ClientLogin, dialect: UrlDialect): string {
  const { host, port, anonymous, userName = '', database = 0, caFile, plaintext } = login;
  const location = `${anonymous ? `${host}:${port}` : urlAuthority(userName, host, port)}/${database}`;
  if (plaintext) return `redis://${location}`;
  // Celery's result backend refuses a URL without ssl_cert_reqs, and its broker would not verify the server.
  return dialect === UrlDialect.REDIS_PY
    ? `rediss://${location}?ssl_cert_reqs=required&ssl_ca_certs=${caFile}`
    : `rediss://${location}`;
}
