// Experiments with a client that has no grant: its password is in a Secret of the user, and its certificate authority
// in `caSecretName`.
import { randomBytes, X509Certificate } from 'crypto';
import { once } from 'events';
import { connect } from 'tls';
import { Connection } from './connection';
import { CLIENT, OUTSIDER, OUTSIDER_SECRET } from './declaration';
import { planned } from './judge';
import { refusal, withoutRestart } from './maintenance';
import { SENTINEL_PORT, SERVER_PORT, ValkeyWorld } from './world';
import { expected } from '../../harness/guarantees/broken';
import { Figures } from '../../harness/record';

/** Stores a new password, and waits until all servers and Sentinels accept it. */
async function setPassword(world: ValkeyWorld): Promise<string> {
  const password = `with "quotes" & spaces ${randomBytes(8).toString('hex')}`;
  await world.api.applyAll([
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: OUTSIDER_SECRET, namespace: world.namespace },
      stringData: { password },
    },
  ]);
  await world.refreshMounts();
  for (const pod of await world.pods()) {
    for (const port of [SERVER_PORT, SENTINEL_PORT]) {
      const login = { ...(await world.login(CLIENT, { pod, port })), user: OUTSIDER, password };
      await world.eventually(`${pod.metadata.name}:${port} accepts the password`, () => world.send(login, 'PING'));
    }
  }
  return password;
}

/** The Secret is created after the cluster, and then changed. Only its user may be affected. */
export function changePassword(world: ValkeyWorld): Promise<Figures> {
  return planned(world, () =>
    withoutRestart(world, async () => {
      const other = await world.login(CLIENT),
        former = { ...other, user: OUTSIDER, password: await setPassword(world) };
      const [outdated, unaffected] = [await Connection.open(former), await Connection.open(other)];
      const password = await setPassword(world);
      expected(
        (await world.send({ ...former, password }, 'GET', 'session:old')) === 'kept',
        'the user reads no data with its new password',
      );
      expected((await refusal(world.send(former, 'PING'))).startsWith('WRONGPASS'), 'the former password still works');
      await world.eventually('the connection with the former password is closed', () =>
        outdated.send('PING').then(
          () => false,
          () => true,
        ),
      );
      expected((await unaffected.send('PING').catch(String)) === 'PONG', 'another user has lost its connection');
      unaffected.close();
    }),
  );
}

/** The Secret verifies the servers, and its key is good for nothing. */
export async function useAuthority(world: ValkeyWorld): Promise<Figures> {
  const { api, namespace } = world;
  const { caSecretName } = (await api.get('v1', 'ConfigMap', OUTSIDER, namespace))!.data;
  const data: Record<string, string> = await world.eventually(
    'the Secret exists',
    async () => (await api.get('v1', 'Secret', caSecretName, namespace))?.data ?? false,
  );
  const [ca, cert, key] = ['ca.crt', 'tls.crt', 'tls.key'].map((name) => Buffer.from(data[name], 'base64').toString());
  const login = { ...(await world.login(CLIENT)), ca };
  expected((await world.send(login, 'GET', 'session:old')) === 'kept', 'a client with this authority reads no data');

  const socket = connect({ host: login.address, port: login.port, servername: login.host, ca, cert, key });
  socket.write('GET session:old\r\n');
  const [answer] = await once(socket, 'data').finally(() => socket.destroy());
  expected(String(answer).startsWith('-NOAUTH'), `a client with the Secret's key got ${answer}`);
  const certificate = new X509Certificate(cert);
  expected(
    !certificate.ca && certificate.checkHost(login.host) === undefined,
    'the key can sign certificates, or act as a server',
  );
  return { keys: Object.keys(data).length };
}
