// The experiments with the Secrets of grants. Each returns its measurements, or throws an error.
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { Figures, seconds } from '../../harness/record';
import { CLIENTS, ONLY_URL } from '../options/experiments';
import { World } from '../world';

export async function install(world: World): Promise<Figures> {
  await world.apply();
  return { secondsUntilReady: await seconds(() => world.ready('wiki')) };
}

export async function connectByUrl(world: World, pod: string): Promise<Figures> {
  const connect = () => world.run(pod, ...ONLY_URL, 'python3', '-c', CLIENTS, 'with_psycopg', 'DATABASE_URL');
  const encrypted = await world.eventually('psycopg connects', connect);
  expected(encrypted === 'True', `psycopg printed ${encrypted}, expected an encrypted connection`);
  return { clients: 1 };
}

export async function writeToKafka(world: World): Promise<Figures> {
  await world.complete('events-secrets');
  await world.complete('events-sync');
  const login = await world.secret('wiki-kafka', 'login');
  const offset = await world.run('wiki', 'env', `LOGIN=${login}`, 'python3', '-c', CLIENTS, 'with_kafka', 'LOGIN');
  expected(offset === '0', `the record has the offset ${offset}`);
  return { records: 1 };
}

export async function connectFromOtherNamespace(other: World, copying: KubeObject[]): Promise<Figures> {
  await other.apply();
  const copies = await copySecrets(other, copying);
  await other.ready('ledger');
  return { ...(await connectByUrl(other, 'ledger')), copies };
}

/**
 * Does what the External Secrets Operator does for each of its objects, with the ServiceAccount that they name. Returns
 * the number of copies.
 */
export async function copySecrets(other: World, copying: KubeObject[]): Promise<number> {
  const requests = copying.filter(({ kind }) => kind === 'ExternalSecret');
  for (const { spec } of requests) {
    const store = copying.find(
      ({ kind, metadata }) => kind === 'SecretStore' && metadata.name === spec.secretStoreRef.name,
    )!;
    const { auth, remoteNamespace } = store.spec.provider.kubernetes;
    const read = (name: string) => {
      const account = `system:serviceaccount:${other.namespace}:${auth.serviceAccount.name}`;
      const { code, out, err } = other.api.run(
        'get',
        'secret',
        name,
        `--namespace=${remoteNamespace}`,
        `--as=${account}`,
        '--output=json',
      );
      expected(code === 0, err);
      return JSON.parse(out).data;
    };
    const data = spec.dataFrom ? read(spec.dataFrom[0].extract.key) : {};
    for (const { secretKey, remoteRef } of spec.data ?? []) {
      data[secretKey] = read(remoteRef.key)[remoteRef.property];
    }
    await other.api.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: spec.target.name, namespace: other.namespace },
      data,
    });
  }
  return requests.length;
}

export async function verifyWithBundle(world: World): Promise<Figures> {
  await world.complete('verifier');
  return { servers: 2 };
}
