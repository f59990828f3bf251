import { Size } from 'cdk8s';
import { clusterWith, crash, entryOf, KAFKA, POSTGRES, setContainer, statusOf, VALKEY } from './programs';
import { DataStorage, ObjectStore, ValkeyCluster, ValkeyVersion } from '../../../src';
import { run } from '../../../src/cli/status/cli';
import { Fields } from '../../../src/core/manifests/value';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';
import { condition, manifestsOf, readyPod, stored } from '../cluster/installed';

const HEALTHY_POSTGRES = 'role primary\nwaiting-commits 0\nfree-connections 90\nfree-kib 900000\n';

function postgresAnswering(facts: string): FakeCluster {
  const cluster = clusterWith(POSTGRES);
  cluster.find('Pod', 'db-server-0').status.containerStatuses[0].state.running.startedAt = hoursAgo(5);
  cluster.exec = () => ({ value: HEALTHY_POSTGRES + facts });
  return cluster;
}

async function deepReport(cluster: FakeCluster, name: string): Promise<string> {
  const { state, problems } = await entryOf(cluster, name);
  return [state, ...problems.map(({ subjects, text, next }: Fields) => `${subjects} ${text} -> ${next}`)].join('\n');
}

describe('a kill for memory', () => {
  test.each([
    [0.01, 1, /was killed for memory 36 s ago \(container server\)/],
    [3, 0, /was killed for memory 3 h ago/],
    [30, 0, /^(?![^]*killed)/],
  ])('of a Ready pod %d hours ago has the exit code %d', async (hours, exitCode, text) => {
    const cluster = clusterWith(VALKEY);
    const [server] = cluster.find('Pod', 'sessions-server-1').status.containerStatuses;
    server.lastState = { terminated: { reason: 'OOMKilled', exitCode: 137, finishedAt: hoursAgo(hours) } };
    expect(await cluster.run(run)).toMatchObject({ exitCode, out: expect.stringMatching(text) });
  });

  test.each([
    ['oom-kills 0', /^healthy$/],
    ['oom-kills 2', /^healthy\ndb-server-0 has lost 2 processes for lack of memory since its start 5 h ago ->/],
    [`oom-kills 1\nrecovered-at ${hoursAgo(0.02)}`, /^at-risk\n.*1 process .*recovered from a crash 72 s ago/],
  ])('of a backend is dated by the recovery: %j', async (facts, expected) => {
    expect(await deepReport(postgresAnswering(facts), 'db')).toMatch(expected);
  });

  test('is counted in each member of Kafka', async () => {
    const cluster = clusterWith(KAFKA);
    cluster.exec = (pod) => ({ value: `oom-kills ${pod === 'events-broker-2' ? 1 : 0}` });
    expect(await deepReport(cluster, 'events')).toMatch(/^healthy\nevents-broker-2 has lost 1 process [^\n]*$/);
  });
});

describe('sessions that wait for a lock', () => {
  const session = (pid: number, blockers: number[], waited: number | null, more: Fields = {}) =>
    `session ${JSON.stringify({ pid, blockers, waited, user: 'web', database: 'orders', state: 'active', ...more })}\n`;
  const dump = session(7, [], null, { application: 'pg_dump', command: 'COPY', age: 90 });
  const idle = session(7, [], null, { state: 'idle in transaction' });
  const idleLock = (seconds: number) =>
    `idle-lock ${JSON.stringify({ pid: 7, user: 'web', database: 'orders', tables: ['public.a', 'public.b'], seconds })}\n`;

  test.each([
    [
      'behind a migration, which waits for a backup',
      dump + session(8, [7], 33, { command: 'ALTER' }) + session(9, [8], 30) + session(10, [8, 9], 2),
      /^at-risk\n.* has 3 sessions that wait for a lock, for up to 33 s: pid 7 \(pg_dump, web in orders, COPY, began 90 s ago\) holds it, and the others wait behind pid 8 \(web in orders, ALTER\) -> .*pg_terminate_backend\(7\).*pg_cancel_backend\(8\)/,
    ],
    ['of an idle transaction', idle + session(8, [7], 12), /1 session that waits .*idle in transaction\) holds it ->/],
    ['through a session that waits on purpose', idle + session(8, [7], null) + session(9, [8], 12), /pid 7 .* holds/],
    ['of a prepared transaction', session(8, [0], 12), /a prepared transaction holds it -> .*pg_prepared_xacts/],
    [
      'and give up before they are seen, behind an idle transaction',
      idleLock(90),
      /^at-risk\n.* blocks all writes to public.a and 1 other table: pid 7 \(web in orders\) .* for 90 s -> .*pg_terminate_backend\(7\)/,
    ],
    ['briefly, behind a long idle transaction', idleLock(90) + idle + session(8, [7], 3), /^at-risk\n.*pid 7 /],
    ['long, with one report of the holder', idleLock(90) + idle + session(8, [7], 12), /^at-risk\n.*holds it ->.*$/],
    ['between two statements of a migration', idleLock(3), /^healthy$/],
    ['for a moment', idle + session(8, [7], 3), /^healthy$/],
    ['on purpose', idle + session(8, [7], null), /^healthy$/],
    ['in a deadlock, which the server resolves', session(8, [9], 12) + session(9, [8], 12), /^healthy$/],
  ])('%s', async (_, facts, expected) => {
    expect(await deepReport(postgresAnswering(facts), 'db')).toMatch(expected);
  });
});

describe('a replica of Valkey that is not Ready', () => {
  const REPLICA = 'sessions-server-1.sessions-server.shop.svc:6379';
  const ASKS = `Replica ${REPLICA} asks for synchronization`;
  const FORK = 'Starting BGSAVE for SYNC with target: replicas sockets using: normal sync';
  const ACCEPTED = `Partial resynchronization request from ${REPLICA} accepted. Sending 0 bytes of backlog`;
  const overflow = (flags: string) =>
    `Client id=9 addr=10.0.0.1:51156 laddr=10.0.0.2:6379 fd=9 flags=${flags} db=0 omem=1053032 cmd=psync user=default ` +
    'scheduled to be closed ASAP for overcoming of output buffer limits.';
  const timeout = `Disconnecting timedout replica (full sync): ${REPLICA}`;

  async function report(lines: string[], loggedHoursAgo: number = 0.1): Promise<string> {
    const cluster = clusterWith(VALKEY);
    for (const i of [0, 2]) {
      cluster.find('Pod', `sessions-server-${i}`).status.containerStatuses[0].state.running.startedAt = hoursAgo(9);
    }
    setContainer(cluster.find('Pod', 'sessions-server-1'), { running: { startedAt: hoursAgo(0.5) } });
    cluster.logs['sessions-server-0'] = lines.map((line) => `${hoursAgo(loggedHoursAgo)} 1:M * ${line}\n`).join('');
    await cluster.run(run, '--wait', '5s');
    return cluster.progress + (await statusOf(cluster));
  }

  test('gets the cause of its repeated synchronizations from the primary, also in --wait', async () => {
    const out = await report([ASKS, FORK, overflow('S'), ASKS, FORK]);
    expect(out.split('\n')[0]).toMatch(/sessions-server-1 has started 2 full .* output buffer on sessions-server-0$/);
    expect(out).toMatch(/> Client addr=10.0.0.1:51156 omem=1053032 scheduled .*\n +-> raise resources.memory/);
  });

  test.each([
    ['timeouts', [ASKS, FORK, timeout, ASKS, FORK], /2 full .*disconnects it after a timeout/],
    ["a subscriber's overflow", [ASKS, FORK, overflow('P'), ASKS, FORK, ASKS, FORK], /3 full .* catching up\n/],
  ])('after %s', async (_, lines, expected) => {
    expect(await report(lines)).toMatch(expected);
  });

  test.each([
    ['one with two channels', [ASKS, ASKS, FORK, ASKS, ACCEPTED, overflow('S')], 0.1],
    ['partial ones, while backups fork', [ASKS, ACCEPTED, FORK, ASKS, ACCEPTED, FORK, ASKS, ACCEPTED, FORK], 0.1],
    ['those before its start', [ASKS, FORK, overflow('S'), ASKS, FORK], 0.9],
  ])('does not count %s', async (_, lines, hours) => {
    expect(await report(lines, hours)).not.toContain('full synchronizations');
  });
});

describe('a new cluster with backups', () => {
  const PROGRAM = manifestsOf((chart) =>
    ValkeyCluster.development(chart, 'sessions', {
      version: ValkeyVersion.V8,
      storage: DataStorage.persistent(Size.gibibytes(4)),
      backup: {
        store: ObjectStore.s3Compatible({
          endpoint: 'https://s3.example.com',
          bucket: 'backups',
          secretName: 'store-keys',
        }),
      },
    }),
  );

  function searching(): FakeCluster {
    const cluster = clusterWith(PROGRAM);
    setContainer(cluster.find('Pod', 'sessions-server-0'), { running: {} });
    const job = Object.assign(cluster.find('Job', 'sessions-backup'), { status: {} });
    cluster.objects.push(readyPod('sessions-backup-x', job.spec.template, 0, job));
    return cluster;
  }

  test('--wait shows the missing keys of the store, and not the server that waits', async () => {
    const cluster = searching();
    cluster.remove('Secret', 'store-keys');
    const waiting = { reason: 'CreateContainerConfigError', message: 'secret "store-keys" not found' };
    setContainer(cluster.find('Pod', 'sessions-backup-x'), { waiting });
    await cluster.run(run, '--wait', '10s');
    expect(cluster.progress).toMatch(/^ +0 s +sessions: sessions-backup-x waits for the Secret store-keys.*\n$/);
  });

  test('shows the backup that its search has found', async () => {
    const cluster = searching();
    expect(await statusOf(cluster)).toMatch(/no backup since this install[^]*waits for its search for backups/);
    const [question] = cluster.find('ConfigMap', 'sessions-server').data['backup-question'].split(' ');
    const data = { [question]: '20270310T070000Z-0a1b' };
    cluster.objects.push(stored('v1/ConfigMap', 'sessions-initialized', { data }));
    expect(await statusOf(cluster)).toMatch(/backup 5 h ago, before this install[^]*it has searched the store/);
  });

  test('names the command if a server waits for a search that has completed', async () => {
    const cluster = searching();
    cluster.logs['sessions-server'] =
      'waiting: the volumes are empty, and the Job sessions-backup-<hash> has not looked for backups yet.\n';
    const mend =
      /searches for backups, which has completed\n.*\n +-> run kubectl delete .* job sessions-backup-\w+, and apply/;
    expect(await statusOf(cluster)).not.toMatch(mend);
    cluster.find('Job', 'sessions-backup').status = condition('Complete');
    expect(await statusOf(cluster)).toMatch(mend);
  });

  test('recognizes a refusal of the store that has no error code', async () => {
    const cluster = searching();
    crash(cluster.find('Pod', 'sessions-backup-x'));
    cluster.logs['sessions-backup'] =
      'Failed to lsf: operation error S3: HeadObject, https response error StatusCode: 403\n';
    expect(await statusOf(cluster)).toContain('the object store refuses its key, or denies access');
  });
});

describe('an application', () => {
  const secretsStore = { name: 'vault', csi: { driver: 'secrets-store.csi.k8s.io' } };

  test.each<[string, (spec: Fields) => unknown, string]>([
    ['runs', () => undefined, 'at-risk'],
    ['has no replicas', (spec) => (spec.replicas = 0), 'healthy'],
    ['gets it from the Secrets Store CSI driver', (spec) => spec.template.spec.volumes.push(secretsStore), 'healthy'],
  ])('that lacks a Secret is judged by whether it %s', async (_, change, state) => {
    const cluster = clusterWith(POSTGRES);
    const { spec } = cluster.find('Deployment', 'web');
    spec.template.spec.volumes.push({ name: 'token', secret: { secretName: 'token' } });
    change(spec);
    expect(await entryOf(cluster, 'web')).toMatchObject({ state });
  });
});
