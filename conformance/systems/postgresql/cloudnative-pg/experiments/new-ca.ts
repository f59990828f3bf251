// Replaces both CAs of a cluster: that of the server's certificate, and that with which standbys and the pooler log in.
import { clientTrusts, copyKey } from '../../../../certificates/leaked-key';
import { replaceCa } from '../../../../certificates/replace-ca';
import { Runbook } from '../../../../certificates/runbook';
import { expected } from '../../../../harness/guarantees/broken';
import { poll } from '../../../../harness/poll';
import { Figures, secondsSince } from '../../../../harness/record';
import { CertificateLogin } from '../../certificate-login';
import { PATIENCE_SECONDS } from '../../client';
import { WITNESS } from '../../witness';
import { CLUSTER, Declaration, READER } from '../declaration';
import { CloudNativePgWorld } from '../world';

export const NEW_CA: Declaration = { namespace: 'new-ca-cnpg', complete: true };

function runbookOf({ local, namespace }: CloudNativePgWorld): Runbook {
  const clients = [WITNESS, READER].map((name) => `deployment/${name}`);
  return new Runbook(local, { namespace, clusterName: CLUSTER, clients, load: 'reconcile' });
}

export async function newServerCa(world: CloudNativePgWorld): Promise<Figures> {
  const since = Date.now();
  const leaked = await copyKey(world.api, world.namespace, `${CLUSTER}-server-tls`);
  const connect = async (address: string, port: number) => {
    const variables = { PGHOSTADDR: address, PGPORT: String(port), PGSSLNEGOTIATION: 'direct' };
    return (await world.client(READER).attempt('SELECT 1', variables)).err;
  };
  const figures = await replaceCa(runbookOf(world), () => clientTrusts(leaked, connect));
  await world.healthy();
  return { ...(await world.writer.judge(since)), ...figures };
}

export async function newOperatorCa(world: CloudNativePgWorld): Promise<Figures> {
  const runbook = runbookOf(world);
  const leaked = await copyKey(world.api, world.namespace, `${CLUSTER}-replication`);
  const connection = `host=${CLUSTER}-rw user=streaming_replica dbname=postgres`;
  const login = new CertificateLogin(world.client(READER), leaked, connection);
  const primary = await world.primary();
  const isOpen = await login.openSession((sql) => world.sql(primary, sql));
  expected(await login.works(), 'the old key fails before the replacement, so its later failure proves nothing');

  const since = Date.now();
  await runbook.run('operatorCa');
  expected(!(await login.works()), 'the old key still works');
  expected(await isOpen(), 'the session with the old key has ended before the step that ends it');
  await runbook.run('endOperatorSessions');
  await poll('the session with the old key has ended', async () => !(await isOpen()), { seconds: PATIENCE_SECONDS });
  const lockedOut = secondsSince(since);
  await world.healthy();
  return { ...(await world.writer.judge(since)), lockedOut };
}
