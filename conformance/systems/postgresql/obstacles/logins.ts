// Experiments with Jobs that can't log in.
import { SHOP, Site } from './site';
import { expected } from '../../../harness/guarantees/broken';
import { freePort } from '../../../harness/local-servers';
import { Figures } from '../../../harness/record';
import { ADMIN, ADMIN_SECRET, failedWith, PASSWORD, same, succeeded } from '../processes/provider';

/** Each pod tries a wrong password once, and leaves the retry to Kubernetes. */
export async function wrongPassword(site: Site): Promise<Figures> {
  const { secrets } = site.server.stage;
  secrets.set(ADMIN_SECRET, { user: ADMIN, pass: 'outdated' });
  const setup = await site.runPod(SHOP, { variables: { TRIES: '24' } });
  failedWith(setup, 'password authentication failed', 'Correct the Secret of admin');
  expected(!setup.failsJob, 'the next pod could read a corrected Secret');
  expected(setup.skipped.includes('db-web-password'), 'the connection Secrets would get a user that does not exist');
  const captures = await site.runPod({ ...SHOP, captured: ['public.notes'] }, { task: 'captures' });
  failedWith(captures, 'password authentication failed');
  same(`${setup.sessions} and ${captures.sessions}`, '1 and 1', 'the failed logins');

  secrets.set(ADMIN_SECRET, { user: ADMIN, pass: PASSWORD });
  succeeded(await site.runPod(SHOP));
  return { rejected: setup.sessions + captures.sessions };
}

/** As on Aiven, the server has `defaultdb` in place of `postgres`. */
export async function missingDatabase(site: Site): Promise<Figures> {
  await site.asSuperuser('ALTER DATABASE postgres RENAME TO defaultdb');
  const outcome = await site.runPod(SHOP);
  failedWith(outcome, 'database "postgres" does not exist', 'admin.database', 'defaultdb');
  expected(outcome.failsJob, 'Kubernetes would start another pod');
  succeeded(await site.runPod({ ...SHOP, admin: { database: 'defaultdb' } }));
  return { rejected: outcome.sessions };
}

/** The Job verifies `admin.host`. */
export async function otherHostName(site: Site): Promise<Figures> {
  site.server.stage.pki.sign('server', '/CN=localhost', 'subjectAltName=DNS:localhost');
  await site.asSuperuser('SELECT pg_reload_conf()', 'SELECT pg_sleep(1)');
  const props = { host: 'localhost' };
  const outcome = await site.runPod({ ...SHOP, props, admin: { host: '127.0.0.1' } });
  failedWith(outcome, 'does not match host name', 'admin.host');
  expected(outcome.failsJob, 'Kubernetes would start another pod');
  succeeded(await site.runPod({ ...SHOP, admin: props }));
  return { rejected: outcome.sessions };
}

export async function wrongPort(site: Site): Promise<Figures> {
  const outcome = await site.runPod(SHOP, { port: await freePort(), variables: { WAIT_SECONDS: '3' } });
  failedWith(outcome, 'Connection refused', 'the server does not answer');
  expected(outcome.sessions > 1 && !outcome.failsJob, 'the Job does not wait for a server that is being created');
  succeeded(await site.runPod(SHOP));
  return { refusedConnections: outcome.sessions };
}
