// Experiments with planned events: installation, restarts, drains, and changes of the declaration.
import { Connection, Refused } from './connection';
import { CLIENT, CLUSTER, SERVERS } from './declaration';
import { planned, writeOldKey } from './judge';
import { PATIENCE_SECONDS, SENTINEL_PORT, SERVER_PORT, ValkeyWorld } from './world';
import { expected } from '../../harness/guarantees/broken';
import { rolloutRestart } from '../../harness/kubernetes/rollout';
import { containerId, isReady } from '../../harness/kubernetes/status';
import { Figures, seconds } from '../../harness/record';

export async function install(world: ValkeyWorld): Promise<Figures> {
  const ready = await seconds(() => world.apply().then(() => world.settled()));
  await writeOldKey(world);
  return { ready };
}

/** Returns the error of the server, or `accepted`. */
export function refusal(attempt: Promise<unknown>): Promise<string> {
  return attempt.then(
    () => 'accepted',
    (failed) => {
      if (failed instanceof Refused) {
        return failed.message;
      }
      throw failed;
    },
  );
}

/**
 * The workload connects with the variables of its grant and can do only what was granted. A Sentinel names the primary
 * to it.
 */
export async function useGrant(world: ValkeyWorld): Promise<Figures> {
  const { api, namespace } = world;
  const isClient = (name: string) => name.startsWith(`${CLIENT}-`);
  const all = await api.until(
    'the client is Ready',
    { apiVersion: 'v1', kind: 'Pod', namespace },
    (pods) => pods.some((pod) => isClient(pod.metadata.name) && isReady(pod)),
    PATIENCE_SECONDS,
  );
  const { out } = await api.exec(namespace, all.find((pod) => isClient(pod.metadata.name))!.metadata.name, CLIENT, [
    'bash',
    '-c',
    'REDISCLI_AUTH=$VALKEY_PASSWORD valkey-cli -h $VALKEY_HOST -p $VALKEY_PORT --tls --cacert $VALKEY_CA_FILE --user $VALKEY_USERNAME get session:old 2>&1',
  ]);
  expected(out.trim() === 'kept', `the workload can't read with its variables: ${out}`);

  const login = await world.login(CLIENT),
    primary = await world.primary();
  const sentinel = await world.login(CLIENT, { pod: primary, port: SENTINEL_PORT });
  const refusals = await Promise.all(
    [
      world.send(login, 'SET', 'other', '1'),
      world.send(login, 'FLUSHALL'),
      world.send(login, 'FUNCTION', 'FLUSH'),
      world.send(login, 'CONFIG', 'GET', 'masterauth'),
      world.send({ ...login, password: 'wrong' }, 'PING'),
      world.send({ ...login, user: 'default' }, 'PING'),
      world.send(sentinel, 'SENTINEL', 'FAILOVER', 'primary'),
    ].map(refusal),
  );
  expected(
    refusals.every((text) => /^(NOPERM|WRONGPASS)/.test(text)),
    `expected only refusals, got ${refusals.join('; ')}`,
  );
  const [named] = (await world.send(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'primary')) as string[];
  expected(named === sentinel.host, `the Sentinel names ${named}, expected ${sentinel.host}`);

  const { password } = await world.login('default');
  for (const container of ['server', 'sentinel', 'proxy']) {
    const commands = await api.exec(namespace, primary.metadata.name, container, [
      'bash',
      '-c',
      'cat /proc/[0-9]*/cmdline',
    ]);
    const seen = commands.out + (await api.logs(namespace, primary.metadata.name, container));
    expected(
      commands.out.includes('/etc/valkey/') && !seen.includes(password),
      `a command line or the log of ${container} contains the password`,
    );
  }
  return { refused: refusals.length };
}

export function roll(world: ValkeyWorld): Promise<Figures> {
  return planned(world, () => rolloutRestart(world.api, world.namespace, SERVERS));
}

/** Deletes the primary's pod, which is the documented way to move the primary. */
export function handOver(world: ValkeyWorld, patienceSeconds = PATIENCE_SECONDS): Promise<Figures> {
  return planned(
    world,
    async () => {
      const primary = await world.primary();
      await world.api.delete(primary);
      await world.api.until(
        'the primary is gone',
        world.servers,
        (pods) => !pods.some((pod) => pod.metadata.uid === primary.metadata.uid),
        PATIENCE_SECONDS,
      );
    },
    patienceSeconds,
  );
}

/**
 * Evicts the primary from a closed node. The budget must protect the others, and writes must continue until the node is
 * open again.
 */
export function drain(world: ValkeyWorld): Promise<Figures> {
  return planned(world, async () => {
    const { api } = world,
      primary = await world.primary(),
      other = (await world.pods()).find((pod) => pod.metadata.uid !== primary.metadata.uid)!;
    api.run('cordon', primary.spec.nodeName);
    try {
      await world.eventually(
        'the eviction of the primary is granted',
        async () => (await api.evict(primary)).status === 201,
      );
      await api.until(
        'the primary is gone',
        world.servers,
        (pods) => !pods.some((pod) => pod.metadata.uid === primary.metadata.uid),
        PATIENCE_SECONDS,
      );
      const { status } = await api.evict(other);
      expected(status === 429, `a second eviction got ${status}, expected 429`);
      await (await world.writer()).stop();
    } finally {
      api.run('uncordon', primary.spec.nodeName);
    }
  });
}

/** Runs a change, after which no container may have restarted. */
export async function withoutRestart<T>(world: ValkeyWorld, change: () => Promise<T>): Promise<T> {
  const containers = async () => (await world.pods()).map(containerId).join();
  const before = await containers();
  const result = await change();
  expected((await containers()) === before, 'a container has restarted');
  return result;
}

/** Adds a user and removes it again. Its open connection must be closed. */
export function changeUsers(world: ValkeyWorld): Promise<Figures> {
  return planned(world, () =>
    withoutRestart(world, async () => {
      await world.apply({ readers: ['report'] });
      await world.refreshMounts();
      const login = await world.eventually('the new password exists', () => world.login('report'));
      const connection = await world.eventually('the new user can log in', () => Connection.open(login));
      expected((await connection.send('GET', 'session:old')) === 'kept', 'the new user reads no data');
      expected(
        (await refusal(connection.send('SET', 'session:old', 'changed'))).startsWith('NOPERM'),
        'a reader can write',
      );
      await world.apply({ readers: [] });
      await world.refreshMounts();
      await world.eventually('the removed user is refused', async () =>
        (await refusal(world.send(login, 'PING'))).startsWith('WRONGPASS'),
      );
      expected(
        await connection.send('PING').then(
          () => false,
          () => true,
        ),
        'the removed user is still connected',
      );
    }),
  );
}

/** cert-manager issues a new certificate, and all servers and Sentinels must show it. */
export function renew(world: ValkeyWorld): Promise<Figures> {
  const shown = async () =>
    Promise.all(
      (await world.pods()).flatMap((pod) =>
        [SERVER_PORT, SENTINEL_PORT].map(async (port) => {
          const connection = await Connection.open(await world.login(CLIENT, { pod, port }));
          const { certificate } = connection;
          connection.close();
          return certificate;
        }),
      ),
    );
  return planned(world, () =>
    withoutRestart(world, async () => {
      const { api, namespace } = world,
        [former] = await shown();
      const certificate = (await api.get('cert-manager.io/v1', 'Certificate', SERVERS, namespace))!;
      const issued = async () => (await api.get('v1', 'Secret', `${CLUSTER}-server-tls`, namespace))!.data['tls.crt'],
        before = await issued();
      await api.patch(
        certificate,
        { status: { conditions: [{ type: 'Issuing', status: 'True', reason: 'ManuallyTriggered' }] } },
        '/status',
      ); // as cmctl renew does
      await world.eventually('the certificate is renewed', async () => (await issued()) !== before);
      await world.refreshMounts();
      await world.eventually('all processes show the new certificate', async () => !(await shown()).includes(former));
    }),
  );
}

/** Changes the number of pods. Afterwards each Sentinel must count exactly the others. */
export function scale(world: ValkeyWorld, replicas: number): Promise<Figures> {
  return planned(world, async () => {
    await world.apply({ replicas });
    for (const pod of await world.settled()) {
      const known = (await world.eventually('a Sentinel answers', async () =>
        world.send(await world.login(CLIENT, { pod, port: SENTINEL_PORT }), 'SENTINEL', 'SENTINELS', 'primary'),
      )) as unknown[];
      expected(
        known.length === replicas - 1,
        `the Sentinel of ${pod.metadata.name} counts ${known.length} others, expected ${replicas - 1}`,
      );
    }
  });
}

/**
 * Writes more than the memory limit, and keeps overwriting keys while a replica copies all data. The primary must evict
 * keys and not be killed.
 */
export async function overfill(world: ValkeyWorld): Promise<Figures> {
  const primary = await world.primary(),
    replica = (await world.pods()).find((pod) => pod.metadata.uid !== primary.metadata.uid)!;
  const connection = await Connection.open(await world.login(CLIENT, { pod: primary, port: SERVER_PORT }));
  const figure = async (name: string) =>
    Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(String(await connection.send('INFO')))![1]);
  const script =
    "for i = 1, 100 do redis.call('SET', 'session:' .. ARGV[1] .. ':' .. i, string.rep(redis.sha1hex(ARGV[1] .. i), 250)) end";
  let megabytes = 0;
  const write = async () => {
    await connection.send('EVAL', script, '0', String(megabytes++));
    await connection.send('WAIT', '1', '1000');
  };
  while (megabytes < 300) {
    await write();
  }
  const copies = await figure('sync_full');
  await world.api.delete(replica);
  await world.eventually('the replica has copied all data', async () => {
    for (let i = 0; i < 10; i++) {
      await write();
    }
    return (
      (await figure('sync_full')) > copies &&
      String(await connection.send('INFO', 'replication')).match(/state=online/g)?.length === 2
    );
  });
  const evicted = await figure('evicted_keys'),
    after = (await world.settled()).find((pod) => pod.metadata.uid === primary.metadata.uid);
  connection.close();
  expected(
    evicted > 0 && after !== undefined && containerId(after) === containerId(primary),
    `the primary has evicted ${evicted} keys, or has restarted`,
  );
  return { megabytes, evictedKeys: evicted };
}
