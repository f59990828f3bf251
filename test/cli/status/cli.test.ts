import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { Size } from 'cdk8s';
import { CASSANDRA, CLOUDNATIVE_PG, clusterWith, crash, entryOf, KAFKA, POSTGRES, statusOf, VALKEY } from './programs';
import { DataCluster, DataStorage } from '../../../src';
import { run } from '../../../src/cli/status/cli';
import { LogEngineWithUsers } from '../../fixtures/log-engine';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';
import { condition, installed, manifestsOf, stored } from '../cluster/installed';
import { apart, budget, deployment, NODE, statefulSet } from '../model/manifests';

const ROOT = join(__dirname, '../../..');
const ETCD = [statefulSet('locks', 'etcd', { replicas: 3, pod: apart(NODE, { app: 'locks' }) }), budget('locks')];

test('healthy systems have a line each, with what they survive', async () => {
  const cluster = clusterWith(KAFKA, POSTGRES, VALKEY, CASSANDRA, ETCD);
  Object.assign(cluster.find('CronJob', 'db-backup'), { status: { lastSuccessfulTime: hoursAgo(4) } });
  Object.assign(cluster.find('CronJob', 'db-drill'), { status: { lastSuccessfulTime: hoursAgo(50) } });
  const { exitCode, out } = await cluster.run(run);
  expect([exitCode, out]).toMatchSnapshot();
});

test('a broker with a full volume puts the declared guarantee at risk, and the other nodes must not be drained', async () => {
  const cluster = clusterWith(KAFKA);
  crash(cluster.find('Pod', 'events-broker-1'));
  cluster.logs['events-broker-1'] = 'starting\njava.io.IOException: No space left on device\nshutting down\n';
  const { exitCode, out } = await cluster.run(run);
  expect([exitCode, out]).toMatchSnapshot();
});

test('a recorded Kafka with two crashing brokers is down', async () => {
  const { items } = JSON.parse(readFileSync(join(__dirname, 'two-brokers-down.json'), 'utf8'));
  const out = await statusOf(new FakeCluster(items), '-n', 'kf');
  expect(out).toMatch(/^events +Kafka 4.3 +down +1 of 6 Ready/m);
  expect(out).toContain('events-broker-2 (like 2 more) is not Ready, although its containers are');
  expect(out).toContain('events-broker-0 (like 1 more) is crash-looping');
});

test("another chart's system is compared with its manifests", async () => {
  const cluster = clusterWith(ETCD);
  crash(cluster.find('Pod', 'locks-0'));
  expect(await statusOf(cluster)).toMatch(
    /at risk .*\n +locks-0 is crash-looping.*\n.*\n +serves, but would not survive the loss of a node, as its manifests would/,
  );
});

test('--deep fails for a system without health checks, and --wait ends at once', async () => {
  const cluster = clusterWith(ETCD);
  cluster.afterPause = jest.fn();
  expect((await cluster.run(run)).exitCode).toBe(0);
  expect(await cluster.run(run, '--deep', '--wait', '1m')).toMatchObject({
    exitCode: 1,
    out: expect.stringMatching(/^locks .* unknown .*\n +its servers can't be asked.*\n +-> .*omit --deep/m),
  });
  expect(cluster.afterPause).not.toHaveBeenCalled();
});

test("a user's engine is judged by its replication", async () => {
  const storage = DataStorage.persistent(Size.gibibytes(1));
  const journal = manifestsOf(
    (chart) => new DataCluster(chart, 'journal', { engine: new LogEngineWithUsers(), replicas: 3, storage }),
  );
  const cluster = clusterWith(journal);
  expect(await statusOf(cluster)).toMatch(/^journal +log[^\n]* healthy /m);
  crash(cluster.find('Pod', 'journal-member-0'));
  expect(await statusOf(cluster)).toMatch(/ at risk [^]*would not survive the loss of a node/);
  crash(cluster.find('Pod', 'journal-member-1'));
  expect(await statusOf(cluster)).toMatch(/^journal +log[^\n]* down /m);
});

test('members that all run in one zone break a declared guarantee', async () => {
  const cluster = clusterWith(VALKEY);
  for (const node of 'abc') cluster.find('Node', node).metadata.labels['topology.kubernetes.io/zone'] = 'zone-a';
  expect(await statusOf(cluster)).toMatch(/would not survive the loss of a zone, as declared: all 3 servers are down/);
});

test('brokers that were scaled to 0 are down, although the controllers run', async () => {
  const cluster = clusterWith(KAFKA);
  cluster.find('StatefulSet', 'events-broker').spec.replicas = 0;
  cluster.remove('Pod', 'events-broker');
  expect(await statusOf(cluster)).toMatch(/ down [^]*events-broker is scaled to 0/);
});

test('an existing system is external, and at risk while its Job fails', async () => {
  const data = { system: 'postgresql', name: 'db', address: 'db.example.com:5432', level: 'manage' };
  const marker = stored('v1/ConfigMap', 'db-postgresql-existing', {
    metadata: { labels: { 'cdk8s-data/existing': 'true' } },
    data,
  });
  const cluster = clusterWith([
    marker,
    ...POSTGRES.filter(({ kind, metadata }) => kind === 'Job' && metadata.name.includes('setup')),
  ]);
  expect(await cluster.run(run)).toMatchObject({
    exitCode: 0,
    out: expect.stringMatching(/db +PostgreSQL +external +at db.example.com:5432/),
  });
  cluster.find('Job', 'db-setup').status = condition('Failed');
  expect(await entryOf(cluster, 'db')).toMatchObject({ type: 'external', state: 'at-risk' });
});

test('for one system, it prints the lines for a client and a backup', async () => {
  const lines = async (...program: Parameters<typeof clusterWith>) =>
    (await statusOf(clusterWith(...program), 'db')).match(/kubectl .*/g);
  expect(await lines(POSTGRES)).toEqual([
    'kubectl exec --context=test -n shop -it db-server-0 -c server -- psql',
    expect.stringMatching(/^kubectl create --context=test -n shop job --from=cronjob\/db-backup db-backup-\d+$/),
  ]);
  expect(await lines(CLOUDNATIVE_PG)).toEqual([
    'kubectl exec --context=test -n shop -it db-1 -c postgres -- psql',
    'kubectl cnpg --context=test -n shop backup db --method=plugin --plugin-name=barman-cloud.cloudnative-pg.io',
  ]);
});

test.each([
  [[], 'found no data system and no workload'],
  [['dv'], 'found nothing with the name dv'],
])('with the names %j, nothing is not healthy', async (names, text) => {
  expect(await clusterWith().run(run, ...names)).toMatchObject({ exitCode: 1, out: expect.stringContaining(text) });
});

describe('what cannot be read', () => {
  const without = (pattern: RegExp, reason: string = 'forbidden', ...programs: Parameters<typeof clusterWith>) => {
    const cluster = clusterWith(KAFKA, ...programs);
    cluster.failures = [[pattern, reason]];
    return cluster;
  };

  test.each(['pods', 'jobs', 'configmaps', 'poddisruptionbudgets', 'certificates'])(
    'is unknown: %s',
    async (plural) => {
      const cluster = without(new RegExp(`/${plural}$`), 'no answer within 45 s');
      expect((await cluster.run(run)).exitCode).toBe(1);
      expect((await entryOf(cluster, 'events')).state).toBe('unknown');
    },
  );

  test('is named, and the user of one namespace still gets an answer', async () => {
    const { exitCode, out } = await without(/\/(nodes|storageclasses)$/).run(run);
    expect([exitCode, out]).toEqual([
      0,
      expect.stringContaining('not read (forbidden): nodes, storageclasses.storage.k8s.io'),
    ]);
  });

  test('fails the command if it is the resource of an operator that has pods there', async () => {
    const cluster = without(/\/clusters$/, 'forbidden', CLOUDNATIVE_PG);
    expect(await statusOf(cluster)).toContain("unknown, because clusters.postgresql.cnpg.io can't be read");
    cluster.remove('Pod', 'db-');
    cluster.remove('Job', 'db-');
    expect((await cluster.run(run, 'events')).exitCode).toBe(0);
  });
});

test('apart from its questions to servers it only lists, of Secrets only the names, however many pods there are', async () => {
  const callsWith = async (replicas: number) => {
    const cluster = new FakeCluster(installed([...KAFKA, deployment('web', 'shop', { replicas })]));
    await cluster.run(run);
    return cluster.calls
      .slice(1)
      .filter(({ args }) => !/ (exec|logs) \S+ events-/.test(args.join(' ')))
      .map(({ args }) => args.slice(args.indexOf('get')).join(' '));
  };
  const calls = await callsWith(1);
  expect(await callsWith(500)).toEqual(calls);
  expect(calls.filter((call) => !call.startsWith('get --raw /') || /secret/i.test(call))).toEqual([
    'get secrets --namespace=shop --field-selector=type!=helm.sh/release.v1 --no-headers',
  ]);
});

describe('--draining', () => {
  const draining = async (cluster: FakeCluster, node: string) => (await cluster.run(run, '--draining', node)).exitCode;

  test('passes only for the node of the member that is down, in any namespace', async () => {
    const cluster = clusterWith(VALKEY);
    for (const { metadata } of cluster.objects) metadata.namespace &&= 'other';
    expect(await draining(cluster, 'b')).toBe(0);
    crash(cluster.find('Pod', 'sessions-server-0'));
    expect([await draining(cluster, 'a'), await draining(cluster, 'b')]).toEqual([0, 1]);
    expect(await statusOf(cluster, '--draining', 'b')).toContain('do not drain b, because of other/sessions');
  });

  test('accepts the pause of a single server, unless its claim was deleted', async () => {
    const cluster = clusterWith(POSTGRES);
    expect(await statusOf(cluster, '--draining', 'a')).toContain('a can be drained: it pauses');
    cluster.find('PersistentVolumeClaim', 'data-db').metadata.deletionTimestamp = hoursAgo(1);
    expect([await draining(cluster, 'a'), await draining(cluster, 'b')]).toEqual([1, 0]);
  });

  test('fails for a single server on a disk of the node, and does not say that its data is lost already', async () => {
    const cluster = clusterWith(POSTGRES);
    cluster.find('StorageClass', 'disks').provisioner = 'rancher.io/local-path';
    expect(await statusOf(cluster)).toContain('do not drain a: after the drain, the data of the only instance is gone');
  });

  test('fails during a rolling update, also between two pods', async () => {
    const cluster = clusterWith(KAFKA);
    cluster.find('StatefulSet', 'events-broker').status = { observedGeneration: 2, updatedReplicas: 1 };
    expect(await statusOf(cluster, '--draining', 'a')).toContain('must not be drained: a rolling update');
  });

  test('fails if the pods cannot be read, and refuses a misspelled node', async () => {
    const cluster = clusterWith(KAFKA);
    expect(await statusOf(cluster, '--draining', 'aa')).toContain('Write --draining a');
    cluster.failures = [[/\/nodes$/, 'forbidden']];
    expect([await draining(cluster, 'a'), await draining(cluster, 'aa')]).toEqual([0, 1]);
    cluster.failures = [[/\/pods$/, 'forbidden']];
    expect(await draining(cluster, 'a')).toBe(1);
  });
});

describe('--wait', () => {
  test('shows each new cause once, and ends when all is healthy', async () => {
    const cluster = clusterWith(VALKEY);
    const pod = cluster.find('Pod', 'sessions-server-2');
    const { status } = pod;
    crash(pod);
    let pauses = 0;
    cluster.afterPause = () => ++pauses === 3 && Object.assign(pod, { status });
    expect((await cluster.run(run, '--wait', '10m')).exitCode).toBe(0);
    expect([pauses, cluster.progress]).toEqual([
      3,
      '    0 s  sessions: sessions-server-2 is crash-looping (server, exit code 1)\n',
    ]);
  });

  test('fails with the report when the time is over', async () => {
    const cluster = clusterWith(VALKEY);
    crash(cluster.find('Pod', 'sessions-server-2'));
    expect(await cluster.run(run, '--wait', '20s')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('crash-looping'),
    });
  });

  test('does not wait for a setup Job that has failed', async () => {
    const cluster = clusterWith(VALKEY);
    cluster.find('Job', 'sessions-users').status = condition('Failed', 'True', { reason: 'BackoffLimitExceeded' });
    cluster.afterPause = jest.fn();
    expect((await cluster.run(run, '--wait', '10m')).exitCode).toBe(1);
    expect(cluster.afterPause).not.toHaveBeenCalled();
  });
});

test.each([
  [['--wait', '10'], 'Write --wait 10m'],
  [['-A', '-n', 'shop'], 'got --namespace and --all-namespaces'],
  [['-n', '../kube-system'], "got the namespace '../kube-system'"],
  [['db', '--draining', 'a'], 'Remove the name'],
])('%j is an error', async (words, error) => {
  const cluster = clusterWith();
  expect(await cluster.run(run, ...words)).toMatchObject({ exitCode: 2, err: expect.stringContaining(error) });
  expect(cluster.calls).toEqual([]);
});

test('each page and heading that the two commands name exists', () => {
  const files = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' });
  const links = files
    .filter((file) => /^cli\/(status|preflight)\/.*\.ts$|\/commands\/.*(live|locks)\.ts$/.test(file))
    .flatMap((file) => {
      const source = readFileSync(join(ROOT, 'src', file), 'utf8');
      const expanded = source.replace(
        /\$\{(PAGE|ALERTS)\}/g,
        (_, name) => new RegExp(`${name} = '(.*)'`).exec(source)![1],
      );
      return [...expanded.matchAll(/(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g)];
    });
  const anchorsOf = (page: string) =>
    (readFileSync(join(ROOT, page), 'utf8').match(/(?<=^#+ ).*/gm) ?? []).map((heading) =>
      heading.toLowerCase().replaceAll("'", '').replaceAll(' ', '-'),
    );
  expect(links.length).toBeGreaterThan(30);
  expect(
    links
      .filter(
        ([, page, anchor]) =>
          !anchorsOf(page)
            .concat('')
            .includes(anchor ?? ''),
      )
      .map(([link]) => link),
  ).toEqual([]);
});
