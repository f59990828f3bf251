// Replaces the CA of one instance after the key of its superuser has leaked.
import { copyKey } from '../../../certificates/leaked-key';
import { replaceCa } from '../../../certificates/replace-ca';
import { Runbook } from '../../../certificates/runbook';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { containerId } from '../../../harness/kubernetes/status';
import { Figures } from '../../../harness/record';
import { CertificateLogin } from '../certificate-login';
import { PostgresDeclaration } from '../declaration';
import { WITNESS } from '../witness';
import { PostgresWorld } from '../world';
import { READER } from '../worlds';

export const NEW_CA: PostgresDeclaration = {
  namespace: 'new-ca-postgresql',
  name: 'shop',
  witness: true,
  readers: [READER],
  publishesAuthority: true,
};

export async function newCa(cluster: LocalCluster): Promise<Figures> {
  const world = new PostgresWorld(cluster, NEW_CA);
  try {
    await world.settle();
    await world.writer.goesOn();
    return await replaceWhileWriting(world);
  } finally {
    await world.remove();
  }
}

async function replaceWhileWriting(world: PostgresWorld): Promise<Figures> {
  const { api, cluster, namespace, declaration } = world;
  const before = await world.server();
  const since = Date.now();
  const leaked = await copyKey(api, namespace, `${declaration.name}-postgres-tls`);
  const asSuperuser = async (sql: string) => (await world.asSuperuser(sql)).join();
  // The reader is not restarted, so that its session stays open.
  const isOpen = await new CertificateLogin(world.client(READER), leaked, 'user=postgres').openSession(asSuperuser);
  const login = new CertificateLogin(world.writer.client, leaked, 'user=postgres');
  const clients = [`deployment/${WITNESS}`];
  const runbook = new Runbook(cluster, { namespace, clusterName: declaration.name, clients, load: 'reload' });

  const figures = await replaceCa(runbook, () => login.works());
  expected(await isOpen(), 'the session with the old key has ended before the step that ends it');
  await runbook.run('endSessions');
  expected(await world.eventually(async () => !(await isOpen())), 'the session with the old key is still open');

  await world.repeatSetup();
  expected(containerId(await world.server()) === containerId(before), 'the server has restarted');
  return { ...(await world.writer.judge(since)), ...figures };
}
