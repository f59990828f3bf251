import { SERVER_PORT } from './identity';
import { withoutUndefined } from '../../core/plan/absent';
import { UrlDialect } from '../../workloads/cluster/clients/grant-options';
import { Connection } from '../../workloads/cluster/clients/grant-values';
import { authority } from '../../workloads/cluster/clients/url';

export const DIALECTS = [UrlDialect.STANDARD, UrlDialect.REDIS_PY];

/** The login of a client. None of its names needs encoding in a URL. */
interface Login {
  readonly host: string;
  /** Undefined for a client that sends only a password. */
  readonly userName?: string;
  /** The number of a logical database. Undefined for the default one. */
  readonly database?: number;
  readonly caFile: string;
  readonly plaintext: boolean;
}

/** Returns the variables and the URL with which a client connects. */
export function connection(login: Login, dialect: UrlDialect): Connection {
  const { host, userName, database, caFile, plaintext } = login;
  const port = String(SERVER_PORT);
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
      url: url(login, dialect),
    },
    urlKey: [
      database ?? 0,
      dialect,
      ...(plaintext ? ['plaintext'] : []),
      ...(userName === undefined ? ['password-only'] : []),
    ].join('.'),
  };
}

function url({ host, userName = '', database = 0, caFile, plaintext }: Login, dialect: UrlDialect): string {
  const place = `${authority(userName, host, SERVER_PORT)}/${database}`;
  if (plaintext) return `redis://${place}`;
  // Celery's result backend refuses a URL without ssl_cert_reqs, and its broker would not verify the server.
  return dialect === UrlDialect.REDIS_PY
    ? `rediss://${place}?ssl_cert_reqs=required&ssl_ca_certs=${caFile}`
    : `rediss://${place}`;
}
