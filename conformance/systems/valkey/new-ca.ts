// Replaces the CA of a cache, which a restart of all pods would empty.
import { CACHE, CLIENT, CLUSTER, SERVERS, ValkeyDeclaration } from './declaration';
import { lostWrites } from './judge';
import { install, withoutRestart } from './maintenance';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { Writer } from './writer';
import { clientTrusts, copyKey, LeakedKey } from '../../certificates/leaked-key';
import { replaceCa } from '../../certificates/replace-ca';
import { Runbook } from '../../certificates/runbook';
import { LocalCluster } from '../../harness/cluster/cluster';
import { expected } from '../../harness/guarantees/broken';
import { Figures } from '../../harness/record';

export const NEW_CA: ValkeyDeclaration = { ...CACHE, namespace: 'new-ca-valkey' };

export async function newCa(cluster: LocalCluster): Promise<Figures> {
  const world = new ValkeyWorld(cluster, NEW_CA);
  try {
    await install(world);
    return await replaceWhileWriting(world);
  } finally {
    await world.remove();
  }
}

async function replaceWhileWriting(world: ValkeyWorld): Promise<Figures> {
  const { api, cluster, namespace } = world;
  const leaked = await copyKey(api, namespace, `${SERVERS}-tls`);
  const clients = [`deployment/${CLIENT}`];
  const runbook = new Runbook(cluster, { namespace, clusterName: CLUSTER, clients, load: 'reload' });
  // The writer runs outside of the cluster, so it gets a new copy of the CA after each phase.
  const login = { ...(await world.login(CLIENT)) };
  const writer = new Writer(login, 'session:new-ca');
  const copyCa = async () => {
    login.ca = (await world.login(CLIENT)).ca;
  };
  try {
    const figures = await withoutRestart(world, () => replaceCa(runbook, () => grantTrusts(world, leaked), copyCa));
    await world.settled();
    await writer.goesOn(PATIENCE_SECONDS);
    const { length: lost } = await lostWrites(world, writer);
    expected(lost === 0, `${lost} of ${writer.acknowledged.size} acknowledged writes are lost`);
    return { ...figures, acknowledged: writer.acknowledged.size, lost, longestGap: writer.longestGap };
  } finally {
    await writer.stop();
  }
}

function grantTrusts({ api, namespace }: ValkeyWorld, leaked: LeakedKey): Promise<boolean> {
  return clientTrusts(leaked, async (address, port) => {
    const tls = ['--tls', '--cacert', `/etc/valkey/${CLUSTER}/trust/ca.crt`];
    const client = ['valkey-cli', ...tls, '-h', address, '-p', String(port), 'ping'];
    return (await api.exec(namespace, `deployment/${CLIENT}`, CLIENT, client)).err;
  });
}
