// The programs of the suite `postgresql-applications`, on an existing server behind a pooler.
import { App, Chart } from 'cdk8s';
import { Job, Secret } from 'cdk8s-plus-27';
import { LOOPBACK } from '../../../grant-histories/stage';
import { KubeObject } from '../../../harness/kubernetes/api';
import { ADMIN_SECRET, CA_SECRET } from '../processes/provider';
import { GeneratedSecret, PostgresCluster, PostgresEndpoint, RandomValue, ServerCa } from 'cdk8s-data';

export interface Ports {
  readonly server: number;
  readonly pooler: number;
}

export interface Program {
  /** The shell command of the Job `migrate`. */
  readonly migration?: string;
  readonly endpoint?: PostgresEndpoint;
  readonly keys?: string[];
  readonly abandonedKeys?: string[];
  /** Whether the keys are for this database of another owner, with the administrator's login. */
  readonly foreignDatabase?: string;
}

export const KEYS = 'app-keys';

export function declare(ports: Ports, program: Program): KubeObject[] {
  const { migration = 'true', endpoint, keys = ['first'], abandonedKeys, foreignDatabase } = program;
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  const secret = (name: string) => Secret.fromSecretName(chart, name, name);
  const login = { secret: secret(ADMIN_SECRET), usernameKey: 'user', passwordKey: 'pass' };
  const db = PostgresCluster.existing(chart, 'db', {
    host: LOOPBACK,
    ca: ServerCa.fromSecret(secret(CA_SECRET), 'root.pem'),
    ...(foreignDatabase
      ? { port: ports.server, login }
      : { port: ports.pooler, admin: { ...login, host: LOOPBACK, port: ports.server } }),
  });
  const database = db.addDatabase(foreignDatabase ?? 'orders');
  // Like the workloads of a chart, the migration shares its user with the other clients, and so their pool.
  const containers = [{ image: 'shop:1', command: ['sh', '-c', migration] }];
  const job = new Job(chart, 'migrate', { metadata: { name: 'shop-migrate' }, containers });
  database.grantReadWrite(job, { user: db.addUser('web'), url: 'DATABASE_URL', endpoint });
  new GeneratedSecret(chart, KEYS, {
    keys: Object.fromEntries(keys.map((key) => [key, RandomValue.base64Url(32)])),
    encrypts: [database],
    abandonedKeys,
  });
  return chart.toJson();
}
