// Programs that use the server of provider.ts. They use only the public API of the library.
import { Chart, Size } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { importing } from './import';
import { hostIn, PORT, PROVIDED } from './provider';
import { chartIn } from '../../harness/chart';
import { KubeObject } from '../../harness/kubernetes/api';
import { declare as declareCluster } from '../../systems/postgresql/declaration';
import { addClient } from '../../systems/postgresql/witness';
import { IPostgresCluster, PostgresCluster, ServerCa } from 'cdk8s-data';

export const PROVIDER = 'existing-postgresql';
export const SHOP = 'existing-postgresql-shop';
export const BLOG = 'existing-postgresql-blog';

function provided(chart: Chart, id: string) {
  const secret = Secret.fromSecretName(chart, id, PROVIDED);
  return {
    server: { host: hostIn(PROVIDER), port: PORT, ca: ServerCa.fromSecret(secret, 'root.pem') },
    login: (name: string) => ({ secret, usernameKey: `${name}.user`, passwordKey: `${name}.pass` }),
  };
}

export function managed(chart: Chart): IPostgresCluster {
  const { server, login } = provided(chart, 'admin');
  return PostgresCluster.existing(chart, 'db', { ...server, admin: login('master'), retainedWal: Size.gibibytes(1) });
}

/** Returns a program with two users, or with one after `report` is removed. */
export function declareShop(hasReport = true): KubeObject[] {
  const chart = chartIn(SHOP);
  const orders = managed(chart).addDatabase('orders', {
    extensions: ['pg_trgm'],
    initSql: ['CREATE TABLE items (id serial)'],
  });
  orders.grantReadWrite(addClient(chart, 'web'), { url: 'DATABASE_URL' });
  if (hasReport) orders.grantRead(addClient(chart, 'report'));
  return chart.toJson();
}

/** Returns a second program, which also connects to the foreign database at the address of the server's pod. */
export function declareBlog(address = '10.0.8.4'): KubeObject[] {
  const chart = chartIn(BLOG);
  managed(chart).addDatabase('posts').grantReadWrite(addClient(chart, 'author'));
  const { server, login } = provided(chart, 'login');
  const crm = PostgresCluster.existing(chart, 'crm', {
    ...server,
    host: address,
    verifiesHost: false,
    login: login('team'),
  });
  crm.addDatabase('crm').grantRead(addClient(chart, 'visitor'), { url: 'DATABASE_URL' });
  return chart.toJson();
}

export function declareAll(): KubeObject[] {
  return [...declareShop(), ...declareBlog(), ...declareCluster(importing(PROVIDER))];
}
