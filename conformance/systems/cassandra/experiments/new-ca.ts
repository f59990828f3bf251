// Replaces the CA after the key of the members has leaked.
import { once } from 'events';
import { connect } from 'tls';
import { install } from './installation';
import { copyKey, LeakedKey } from '../../../certificates/leaked-key';
import { replaceCa } from '../../../certificates/replace-ca';
import { Runbook } from '../../../certificates/runbook';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { WITNESS } from '../client';
import { CassandraDeclaration, CLUSTER, DISKS, MEMBERS } from '../declaration';
import { survived } from '../judge';
import { CassandraWorld } from '../world';

export const NEW_CA: CassandraDeclaration = { ...DISKS, namespace: 'new-ca-cassandra', withoutReader: true };

const INTERNODE_PORT = 7000;

export async function newCa(cluster: LocalCluster): Promise<Figures> {
  const world = new CassandraWorld(cluster, NEW_CA);
  const { api, namespace } = world;
  try {
    await install(world);
    const leaked = await copyKey(api, namespace, `${MEMBERS}-tls`);
    const clients = [`deployment/${WITNESS}`];
    const runbook = new Runbook(cluster, { namespace, clusterName: CLUSTER, clients, load: 'restart' });
    return await survived(world, () => replaceCa(runbook, () => ringAccepts(world, leaked)));
  } finally {
    await world.remove();
  }
}

/** The alert of a refusal doesn't name its reason, so the current key is the control. */
async function ringAccepts(world: CassandraWorld, leaked: LeakedKey): Promise<boolean> {
  const members = await world.settled();
  const ask = (key: LeakedKey) => Promise.all(members.map(({ status }) => memberAccepts(status.podIP, key)));
  const current = await copyKey(world.api, world.namespace, `${MEMBERS}-tls`);
  expected((await ask(current)).every(Boolean), 'a member refuses the current key');
  const answers = await ask(leaked);
  expected(new Set(answers).size === 1, `only some members accept the old key: ${answers}`);
  return answers[0];
}

/**
 * The handshake is the only login at this port. In TLS 1.2 it ends after the server has checked the client's
 * certificate.
 */
async function memberAccepts(host: string, leaked: LeakedKey): Promise<boolean> {
  const socket = connect({ ...leaked, host, port: INTERNODE_PORT, maxVersion: 'TLSv1.2', rejectUnauthorized: false });
  try {
    await once(socket, 'secureConnect');
    return true;
  } catch (error) {
    if (!String(error).includes('SSL alert number')) throw error;
    return false;
  } finally {
    socket.destroy();
  }
}
