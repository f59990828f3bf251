import {
  CASSANDRA,
  CLOUDNATIVE_PG,
  clusterWith,
  crash,
  entryOf,
  KAFKA,
  POSTGRES,
  setContainer,
  statusOf,
  VALKEY,
} from './programs';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';
import { condition, stored } from '../cluster/installed';

const GIB = 2 ** 20;
const POSTGRES_FACTS = 'role primary\nfree-connections 90\nstreaming db-2\nstreaming db-3\n';

const space = (freeGib: number, sizeGib: number) => `free-kib ${freeGib * GIB}\nsize-kib ${sizeGib * GIB}\n`;
const minutesAgo = (minutes: number) => hoursAgo(minutes / 60);

/** Returns the state, the first problem and its next step, as the text has them. */
async function firstLines(cluster: FakeCluster, name: string): Promise<string> {
  const [, state, problem = '', next = ''] =
    / {2}(healthy|at risk|down|unknown) .*(?:\n {4}(\S.*)(?:\n +> .*)*(?:\n +(-> .*))?)?/.exec(
      await statusOf(cluster, name),
    )!;
  return `${state}: ${problem} ${next}`.trim();
}

/** `facts` come from one pod, which has a PVC of 20 GiB. */
function answering(program: KubeObject[], pod: string, facts: string): FakeCluster {
  const cluster = clusterWith(program);
  for (const claim of cluster.objects.filter(({ kind }) => kind === 'PersistentVolumeClaim')) {
    claim.status.capacity = { storage: '20Gi' };
  }
  const usual = program === VALKEY ? 'role master\n' : POSTGRES_FACTS;
  cluster.exec = (name) => ({ value: (name === pod ? facts : '') + usual });
  return cluster;
}

describe('a volume', () => {
  test.each([
    ['db', POSTGRES, 'db-server-0', 15, 'runbooks/postgresql.md#postgres'],
    ['sessions', VALKEY, 'sessions-server-1', 15, 'runbooks/valkey.md#valkey'],
    ['events', KAFKA, 'events-broker-2', 15, 'runbooks/kafka.md#kafka'],
    ['users', CASSANDRA, 'users-node-1', 40, 'runbooks/cassandra.md#cassandra'],
  ])("of %s is at risk below the alert's threshold", async (name, program, pod, percent, runbook) => {
    const withFree = (free: number) => firstLines(answering(program, pod, space(free / 5, 20)), name);
    expect(await withFree(percent + 0.5)).toBe('healthy:');
    expect(await withFree(percent - 0.5)).toContain(
      `at risk: ${pod} has only ${percent - 1} % of its volume free, and needs ${percent} % -> see docs/${runbook}volume`,
    );
  });

  test.each([
    ['is a folder on a larger disk with room for it', space(20, 500), /^healthy/],
    ['is a folder on a larger disk without room', space(1, 500), /^at risk: .* only 5 %/],
    ['for the WAL counts too', space(19, 20) + space(0.1, 2), /^at risk: .* only 5 %/],
    ['with a few MiB still takes writes', space(0.008, 20), /^at risk: .* only 0 %/],
    ['has lost its files', 'missing-file /data/x\n', /^at risk: db-server-0 has lost the files on its volume/],
  ])('that %s', async (_, facts, expected) => {
    expect(await firstLines(answering(POSTGRES, 'db-server-0', facts), 'db')).toMatch(expected);
  });

  test.each([
    ['ERROR:  could not extend file "base/5/1": No space left on device', 0.2, 'down'],
    ['{"error_severity":"FATAL","message":"could not write init file: No space left on device"}', 0.2, 'down'],
    ['ERROR:  could not extend file "base/5/1": No space left on device', 2, 'at risk'],
    ['LOG:  could not write temporary statistics file "x": No space left on device', 0.2, 'at risk'],
    ['ERROR:  could not resize shared memory segment "/x" to 8 bytes: No space left on device', 0.2, 'at risk'],
  ])('that is full, with %s %d minutes ago, is %s', async (line, minutes, state) => {
    const cluster = answering(POSTGRES, 'db-server-0', space(0, 20));
    cluster.logs['db-server-0'] = `${minutesAgo(minutes)} ${line}\n`;
    expect(await firstLines(cluster, 'db')).toContain(`${state}: db-server-0 has a full volume`);
  });

  test('that is full in a Ready broker is the first cause', async () => {
    expect(await firstLines(answering(KAFKA, 'events-broker-2', space(0, 20)), 'events')).toMatch(
      /^at risk: events-broker-2 has a full volume -> .*#kafkavolumefull$/,
    );
  });
});

test.each([
  ['ALTER DATABASE orders RESET default_transaction_read_only', 'run ALTER DATABASE orders RESET'],
  [null, 'remove default_transaction_read_only from config'],
])('a read-only database is at risk, with the statement %s', async (statement, step) => {
  const facts = `closed ${JSON.stringify({ subject: 'the database orders', refuses: 'writes', statement })}\n`;
  expect(await firstLines(answering(POSTGRES, 'db-server-0', facts), 'db')).toContain(
    `at risk: db-server-0 refuses the writes of the database orders -> unless that is intended, ${step}`,
  );
});

test.each([
  ['writes', 'the database orders', 'ERROR:  cannot execute INSERT in a read-only transaction', 0.2, 'down'],
  ['writes', 'all databases', 'ERROR:  cannot execute CREATE TABLE in a read-only transaction', 0.2, 'down'],
  ['writes', 'the database orders', 'ERROR:  cannot execute INSERT in a read-only transaction', 2, 'at risk'],
  ['logins', 'the user web', 'FATAL:  too many connections for role "web"', 0.2, 'down'],
  ['logins', 'the user web', '{"message":"password authentication failed for user \\"web\\""}', 0.2, 'down'],
  ['logins', 'the database orders', 'FATAL:  database "orders" is not currently accepting connections', 0.2, 'down'],
  ['logins', 'the user former', 'FATAL:  too many connections for role "web"', 0.2, 'at risk'],
  ['logins', 'the user web', 'ERROR:  cannot execute INSERT in a read-only transaction', 0.2, 'at risk'],
])('a refusal of the %s of %s, with %s %d minutes ago, is %s', async (refuses, subject, line, minutes, state) => {
  const cluster = answering(
    POSTGRES,
    'db-server-0',
    `closed ${JSON.stringify({ subject, refuses, statement: 'x' })}\n`,
  );
  cluster.logs['db-server-0'] = `${minutesAgo(minutes)} ${line}\n`;
  expect(await firstLines(cluster, 'db')).toContain(`${state}: db-server-0 refuses the ${refuses} of ${subject}`);
});

test('a library that no session can load leads to config', async () => {
  const facts = 'silent psql: error: connection failed: FATAL:  could not access file "x": No such file or directory\n';
  expect(await firstLines(answering(POSTGRES, 'db-server-0', facts), 'db')).toMatch(
    /^down: db-server-0 refuses each login: could not access file "x".* -> correct the setting .* in config/,
  );
});

test.each(['statement timeout', 'user request'])('a check that ends by a %s leads to config', async (reason) => {
  const facts = `silent ERROR:  canceling statement due to ${reason}\n`;
  expect(await firstLines(answering(POSTGRES, 'db-server-0', facts), 'db')).toMatch(
    /^down: db-server-0 cancels even short queries: .* -> raise the timeouts in config/,
  );
});

test.each([
  ['FATAL:  password authentication failed for user "web"', 3, 0.2, true],
  ['{"message":"password authentication failed for user \\"web\\""}', 3, 0.2, true],
  ['FATAL:  role "web" is not permitted to log in', 3, 0.2, true],
  ['FATAL:  password authentication failed for user "web"', 2, 0.2, false],
  ['FATAL:  password authentication failed for user "web"', 3, 2, false],
  ['ERROR:  role "web" does not exist', 3, 0.2, false],
])('a server has logged %s %d times, %d minutes ago', async (line, count, minutes, isNamed) => {
  const cluster = answering(POSTGRES, 'db-server-0', '');
  cluster.logs['db-server-0'] = `${minutesAgo(minutes)} ${line}\n`.repeat(count);
  expect(await firstLines(cluster, 'db')).toMatch(
    isNamed ? /^healthy: the user web has failed to log in 3 times .*#authentication-failed/ : /^healthy:$/,
  );
});

test.each([
  ['web', 'at risk'],
  ['admin', 'healthy'],
])('with refused logins of %s, a server whose only user is web is %s', async (user, state) => {
  const cluster = answering(POSTGRES, 'db-server-0', 'user web\n');
  cluster.logs['db-server-0'] = `${minutesAgo(0.2)} FATAL:  password authentication failed for user "${user}"\n`.repeat(
    3,
  );
  expect(await firstLines(cluster, 'db')).toContain(`${state}: the user ${user} has failed to log in 3 times`);
});

describe('a change with kubectl', () => {
  const SCALED = { manager: 'kubectl', subresource: 'scale', fieldsV1: { 'f:spec': {} } };
  const edit = (hours: number, field = 'f:spec') => ({
    manager: 'kubectl-edit',
    time: hoursAgo(hours),
    fieldsV1: { [field]: {} },
  });

  test.each([
    [
      'is named in a system with a problem',
      SCALED,
      true,
      /StatefulSet sessions-server was changed with kubectl scale\n +-> .*--force-conflicts/,
    ],
    ['is named for a day', edit(1), false, /was changed with kubectl edit 60 min ago/],
    ['is no news after that', edit(25), false, undefined],
    ['is no news without a time', SCALED, false, undefined],
    ['of a label is no cause', edit(1, 'f:metadata'), true, undefined],
    ['is not an apply', { ...edit(1), manager: 'kubectl' }, true, undefined],
  ])('%s', async (_, entry, hasProblem, expected) => {
    const cluster = clusterWith(VALKEY);
    cluster.find('StatefulSet', 'sessions-server').metadata.managedFields = [entry];
    if (hasProblem) crash(cluster.find('Pod', 'sessions-server-1'));
    const text = await statusOf(cluster, 'sessions');
    expect(text.includes('was changed')).toBe(expected !== undefined);
    expect(text).toMatch(expected ?? 'sessions');
    expect((await entryOf(cluster, 'sessions')).state).toBe(hasProblem ? 'at-risk' : 'healthy');
  });
});

describe('a crash', () => {
  test.each([
    ['a minute ago', 137, 1, 60, /^at risk: events-broker-1 has crashed 60 s ago .*137\) -> .* -c broker --previous$/],
    ['an hour ago', 1, 60, 600, /^healthy: events-broker-1 has crashed 60 min ago/],
    ['by a signal in a new pod', 137, 1, 2, /^at risk/],
    ['with an error in an old pod', 1, 1, 60, /^at risk/],
    ['is no failed first start', 1, 1, 2, /^healthy:$/],
    ['is no restart for a new certificate', 143, 1, 60, /^healthy:$/],
  ])('%s', async (_, exitCode, minutes, podMinutes, expected) => {
    const cluster = clusterWith(KAFKA);
    const { status } = cluster.find('Pod', 'events-broker-1');
    status.startTime = minutesAgo(podMinutes);
    status.containerStatuses[0].lastState = { terminated: { exitCode, finishedAt: minutesAgo(minutes) } };
    expect(await firstLines(cluster, 'events')).toMatch(expected);
  });

  function crashedMinutesAgo(cluster: FakeCluster, pod: string, minutes: number): void {
    const terminated = { exitCode: 137, finishedAt: minutesAgo(minutes) };
    cluster.find('Pod', pod).status.containerStatuses[0].lastState = { terminated };
  }

  test('is the cause while its server starts again', async () => {
    const cluster = clusterWith(KAFKA);
    setContainer(cluster.find('Pod', 'events-broker-1'), { running: {} }, { restartCount: 1 });
    crashedMinutesAgo(cluster, 'events-broker-1', 0.5);
    expect(await firstLines(cluster, 'events')).toMatch(/^at risk: events-broker-1 has crashed 30 s ago/);
  });

  test.each([
    ['7 s after a restart', 2, 7, /^at risk: db-1 has restarted twice 67 s ago, .*#a-server-has-crashed$/],
    ['long after a restart', 2, 3600, /^healthy:$/],
    ['7 s after the first start', 1, 7, /^healthy:$/],
  ])('may be hidden by an orderly stop %s', async (_, restartCount, runSeconds, expected) => {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    cluster.exec = (pod) => ({ value: pod === 'db-1' ? POSTGRES_FACTS : 'role standby' });
    const terminated = { exitCode: 0, startedAt: minutesAgo(1 + runSeconds / 60), finishedAt: minutesAgo(1) };
    Object.assign(cluster.find('Pod', 'db-1').status.containerStatuses[0], { restartCount, lastState: { terminated } });
    expect(await firstLines(cluster, 'db')).toMatch(expected);
  });

  test('comes before an earlier one', async () => {
    const cluster = clusterWith(KAFKA);
    crashedMinutesAgo(cluster, 'events-broker-0', 8);
    crashedMinutesAgo(cluster, 'events-broker-2', 1);
    expect(await firstLines(cluster, 'events')).toMatch(/^at risk: events-broker-2 has crashed 60 s ago/);
  });

  test('that is over comes after a fault that lasts', async () => {
    const cluster = answering(CLOUDNATIVE_PG, 'db-1', `recovered-at ${minutesAgo(5)}\n`);
    crash(cluster.find('Pod', 'db-3'));
    expect(await firstLines(cluster, 'db')).toMatch(/^at risk: db-3 is crash-looping/);
  });

  test.each([
    [0.1, /^at risk: db-server-0 has recovered from a crash 6 s ago/],
    [11, /^healthy: db-server-0 has recovered/],
  ])('inside of the container, %d minutes ago', async (minutes, expected) => {
    const cluster = answering(POSTGRES, 'db-server-0', `recovered-at ${minutesAgo(minutes)}\n`);
    expect(await firstLines(cluster, 'db')).toMatch(expected);
  });
});

describe('a Ready server that may not be asked has logged', () => {
  const FULL = 'FATAL:  could not write init file: No space left on device';

  test.each([
    ['a full volume', FULL, 0.5, /^at risk: db-server-0 has logged 30 s ago that its volume is full -> .*filling$/],
    ['it long ago', FULL, 11, /^healthy:$/],
    ['a refusal', 'FATAL:  sorry, too many clients already', 1, /^at risk: .* all connections are used/],
    ['a crash', 'LOG:  all server processes terminated; reinitializing', 1, /^at risk: .* it has crashed/],
    [
      'a full /dev/shm',
      'could not resize shared memory segment "/x" to 8 bytes: No space left on device',
      1,
      /^healthy:$/,
    ],
  ])('%s', async (_, line, minutes, expected) => {
    const cluster = clusterWith(POSTGRES);
    cluster.logs['db-server-0'] = `${minutesAgo(minutes)} ${line}\n${minutesAgo(0)} LOG:  checkpoint starting\n`;
    expect(await firstLines(cluster, 'db')).toMatch(expected);
  });
});

describe('on CloudNativePG', () => {
  const step = (anchor: string) => `-> see docs/runbooks/postgresql.md#${anchor}`;

  function operator(namespace: string, replicas: number, availableReplicas: number): KubeObject {
    const spec = { replicas, template: { metadata: { labels: { 'app.kubernetes.io/name': 'cloudnative-pg' } } } };
    const fields: Fields = { metadata: { namespace }, spec, status: { availableReplicas } };
    return stored('apps/v1/Deployment', 'cnpg-controller-manager', fields);
  }

  function inPhase(phase: string): FakeCluster {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    Object.assign(cluster.find('Cluster', 'db').status, { phase, ...condition('Ready', 'False') });
    return cluster;
  }

  test.each([
    ['free-connections 0\n', 'postgresconnectionsnearlimit'],
    [space(0, 20), 'postgresvolumefilling'],
    ['stalled-seconds 10\n', 'postgresdiskstalled'],
  ])('the step for %j is its runbook', async (facts, anchor) => {
    expect(await firstLines(answering(CLOUDNATIVE_PG, 'db-1', facts), 'db')).toContain(step(anchor));
  });

  test('a standby that is not Ready comes before the wait of its Cluster', async () => {
    const cluster = inPhase('Waiting for the instances to become active');
    setContainer(cluster.find('Pod', 'db-3'), { running: {} });
    const { problems } = await entryOf(cluster, 'db');
    expect(await firstLines(cluster, 'db')).not.toContain('the Cluster db');
    expect(problems).toContainEqual(expect.objectContaining({ next: expect.stringMatching(/standbymissing$/) }));
  });

  test('a primary without its standbys is at fault, and not they', async () => {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    cluster.exec = (pod) => ({ value: pod === 'db-1' ? 'role primary\nwaiting-commits 2' : 'role standby' });
    expect(await firstLines(cluster, 'db')).toMatch(/^down: db-1 is the primary, but is cut off .*primaryisolated$/);
  });

  test('instances that stop for lack of space have a full volume', async () => {
    const cluster = inPhase('Not enough disk space');
    for (const pod of ['db-1', 'db-2', 'db-3']) crash(cluster.find('Pod', pod));
    cluster.logs['db-'] = '{"level":"info","msg":"Detected low-disk space condition"}';
    expect(await firstLines(cluster, 'db')).toMatch(`its volume is full ${step('postgresvolumefilling')}`);
  });

  test("a Database's message about a former Cluster is no cause", async () => {
    const cluster = inPhase('Cluster is unrecoverable and needs manual intervention');
    const { labels } = cluster.find('Cluster', 'db').metadata;
    const status = { applied: false, message: 'cluster resource has been deleted, skipping reconciliation' };
    cluster.objects.unshift(stored('postgresql.cnpg.io/v1/Database', 'db-orders', { metadata: { labels }, status }));
    const { cause, problems } = await entryOf(cluster, 'db');
    expect(problems).toContainEqual(expect.objectContaining({ subjects: ['the Database db-orders'] }));
    expect(cause.subjects).toEqual(['the Cluster db']);
  });

  test.each([
    ['runs', 2, 1, /^healthy:$/],
    ['is scaled to 0', 0, 0, /^at risk: the operator cnpg-system\/\S+ does not run.* -> .*scale .* --replicas=1$/],
    ['has no available pod', 2, 0, /^at risk: the operator .* -> .* status -n cnpg-system$/],
  ])('the Cluster is Ready, and its operator %s', async (_, replicas, available, expected) => {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    cluster.objects.push(operator('cnpg-system', replicas, available));
    expect(await firstLines(cluster, 'db')).toMatch(expected);
  });

  test('a stopped operator is the first cause of a missing primary, which keeps its name', async () => {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    cluster.find('Cluster', 'db').status.instanceNames = ['db-1', 'db-2', 'db-3'];
    cluster.objects.push(operator('cnpg-system', 0, 0));
    cluster.remove('Pod', 'db-1');
    cluster.exec = () => ({ value: 'role standby' });
    expect(await firstLines(cluster, 'db')).toMatch(/^down: the operator /);
    expect(await statusOf(cluster, 'db')).toContain('db-1 has no pod');
  });

  test.each([
    ['cnpg.io/fencedInstances', '["db-2"]', true],
    ['cnpg.io/fencedInstances', '[]', false],
    ['cnpg.io/hibernation', 'on', true],
    ['cnpg.io/hibernation', 'off', false],
    ['cnpg.io/reconciliationLoop', 'disabled', true],
  ])('the annotation %s=%s', async (name, value, stops) => {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    cluster.find('Cluster', 'db').metadata.annotations[name] = value;
    const removal = new RegExp(`^at risk: the Cluster db has .* annotate .* cluster.postgresql.cnpg.io/db ${name}-$`);
    expect(await firstLines(cluster, 'db')).toMatch(stops ? removal : /^healthy:$/);
  });

  test.each([
    'open /var/lib/postgresql/data/pgdata/PG_VERSION: no such file or directory',
    'pg_controldata: error: could not open file "/var/lib/postgresql/data/pgdata/global/pg_control" for reading',
    'requested WAL segment 000000010000000000000005 has already been removed',
  ])('a standby is the cause, and not the wait of its Cluster, if it logs %s', async (error) => {
    const cluster = inPhase('Waiting for the instances to become active');
    setContainer(cluster.find('Pod', 'db-3'), { running: {} });
    cluster.logs['db-3'] = JSON.stringify({ error });
    expect(await firstLines(cluster, 'db')).toMatch(
      /^at risk: db-3 .* is lost, damaged or too old -> .*#replace-a-lost-disk$/,
    );
  });

  describe('an operator in another namespace', () => {
    function unreached(): FakeCluster {
      const cluster = inPhase('Instance Status Extraction Error: HTTP communication issue');
      cluster.objects.push(operator('dba', 1, 1));
      for (const pod of ['db-2', 'db-3']) cluster.remove('Pod', pod);
      return cluster;
    }

    test('is the first cause', async () => {
      expect(await firstLines(unreached(), 'db')).toMatch(
        /^down: the NetworkPolicy db admits cloudnative-pg from cnpg-system, but it runs in dba -> write namespaceName: 'dba'/,
      );
    });

    test('is suspected by a user who sees only one namespace', async () => {
      const cluster = unreached();
      cluster.failures = [[/v1\/deployments$/, 'forbidden']];
      expect((await entryOf(cluster, 'db')).cause.next).toContain('namespaceName');
    });
  });
});
