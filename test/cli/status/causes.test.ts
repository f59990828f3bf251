import {
  CLOUDNATIVE_PG,
  clusterWith,
  crash,
  entryOf,
  KAFKA,
  POSTGRES,
  setContainer,
  statusOf,
  unschedule,
  VALKEY,
} from './programs';
import { run } from '../../../src/cli/status/cli';
import { Fields } from '../../../src/core/manifests/value';
import { appsOf } from '../../examples/programs';
import { FakeCluster, hoursAgo } from '../cluster/fake-cluster';
import { condition, readyPod, stored, warning } from '../cluster/installed';

const NO_MATCH =
  "0/3 nodes are available: 3 node(s) didn't match Pod's node affinity/selector. preemption: 0/3 nodes are available";

type Change = (cluster: FakeCluster, server: Fields) => unknown;

function waitForCertificate(cluster: FakeCluster, server: Fields, status?: Fields): void {
  setContainer(server, { waiting: { reason: 'ContainerCreating' } });
  cluster.objects.push(
    warning(server, 'FailedMount', 'MountVolume.SetUp failed for volume "tls" : secret "db-server-tls" not found'),
  );
  cluster.remove('Secret', 'db-server-tls');
  cluster.find('Certificate', 'db-server').status = status;
}

/** Adds a run of a CronJob. */
function addRun(cluster: FakeCluster, cronJob: string, hours: number, status: Fields = {}): Fields {
  const owner = cluster.find('CronJob', cronJob);
  const { metadata, spec } = owner.spec.jobTemplate;
  const fields = {
    metadata: { ...metadata, creationTimestamp: hoursAgo(hours) },
    spec,
    status: { startTime: hoursAgo(hours), ...status },
  };
  const job = stored('batch/v1/Job', `${cronJob}-${hours}`, fields, owner);
  cluster.objects.push(job);
  return job;
}

function addPod(cluster: FakeCluster, job: Fields): Fields {
  const pod = readyPod(`${job.metadata.name}-x`, job.spec.template, 0, job);
  cluster.objects.push(pod);
  return pod;
}

test.each<[string, Change]>([
  [
    'db-server-0 is Pending: the StorageClass fast does not exist',
    (cluster, server) => {
      unschedule(server, 'pod has unbound immediate PersistentVolumeClaims');
      Object.assign(cluster.find('PersistentVolumeClaim', 'data-db'), {
        spec: { storageClassName: 'fast' },
        status: {},
      });
    },
  ],
  [
    'db-server-0 is Pending: 0/3 nodes are available: 3 Insufficient memory\n      -> add nodes',
    (_, server) => unschedule(server, '0/3 nodes are available: 3 Insufficient memory. preemption: not helpful'),
  ],
  [
    'db-server-0 is starting',
    (cluster, server) => {
      setContainer(server, { waiting: { reason: 'ContainerCreating' } });
      const message = "failed to fetch PVC from API server: no relationship found between node 'a' and this object";
      cluster.objects.push(warning(server, 'FailedMount', message));
    },
  ],
  ['Certificate that has no status, so cert-manager does not run', waitForCertificate],
  [
    'Certificate that names the Issuer db-ca, which does not exist',
    (cluster, server) => {
      waitForCertificate(cluster, server, condition('Ready', 'False'));
      cluster.remove('Issuer');
      cluster.find('Certificate', 'db-server').spec.issuerRef.name = 'db-ca';
    },
  ],
  [
    'db-server lacks 1 pod: exceeded quota: team\n      -> raise the ResourceQuota',
    (cluster) => {
      cluster.remove('Pod', 'db-server');
      const message =
        'create Pod db-server-0 in StatefulSet db-server failed error: pods "db-server-0" is forbidden: exceeded quota: team';
      cluster.objects.push(warning(cluster.find('StatefulSet', 'db'), 'FailedCreate', message));
    },
  ],
  [
    'web-5d8f-0 (like 1 more) waits for the Secret web-password, which does not exist',
    (cluster) => {
      const waiting = { reason: 'CreateContainerConfigError', message: 'secret "web-password" not found' };
      cluster.remove('Secret', 'web-password');
      for (const i of [0, 1]) setContainer(cluster.find('Pod', `web-5d8f-${i}`), { waiting });
    },
  ],
  ['its container server runs out of memory', (_, server) => crash(server, 'OOMKilled')],
  [
    "can't pull the image postgres:0",
    (_, server) => setContainer(server, { waiting: { reason: 'ErrImagePull' } }, { image: 'postgres:0' }),
  ],
  [
    'db-server-0 is on a, which is not Ready',
    (cluster) => (cluster.find('Node', 'a').status = condition('Ready', 'Unknown')),
  ],
  [
    '-> repair the node; delete it only when its machine is off',
    (cluster) => (cluster.find('Node', 'a').status = condition('Ready', 'Unknown')),
  ],
  [
    '-> correct the bucket of the store; create it only if it never had data',
    (cluster, server) => {
      crash(server);
      cluster.logs['db-server'] = 'ERROR : api error NoSuchBucket\n';
    },
  ],
  [
    '-> see docs/troubleshooting.md#bring-back-a-released-volume',
    (cluster, server) => {
      crash(server);
      cluster.logs['db-server'] = 'refused: the volume is empty, but this cluster had data.\n';
    },
  ],
  [
    '> refused: the volume is empty, but this cluster had data.',
    (cluster, server) => {
      crash(server);
      cluster.logs['db-server'] = 'refused: the volume is empty, but this cluster had data.\n';
    },
  ],
  [
    'db-server-0 loses its volume when it stops',
    (cluster) => (cluster.find('PersistentVolumeClaim', 'data-db').metadata.deletionTimestamp = hoursAgo(0)),
  ],
  [
    'the SQL for a database fails\n      > psql:/files/orders.init.sql:9: ERROR:  syntax error\n      > failed to set up the database orders',
    (cluster) => {
      addPod(cluster, Object.assign(cluster.find('Job', 'db-setup'), { status: {} }));
      cluster.logs['db-setup'] =
        'psql:/files/orders.init.sql:9: ERROR:  syntax error\nLINE 1\nfailed to set up the database orders\n';
    },
  ],
  [
    'revocations may be pending\n      > the password of web is unchanged: the Secret web-password does not exist\n      ->',
    (cluster) => {
      addPod(cluster, Object.assign(cluster.find('Job', 'db-setup'), { status: {} }));
      cluster.logs['db-setup'] =
        'waiting for the server: psql: error: Connection refused\n\tIs the server running?\n' +
        'the password of web is unchanged: the Secret web-password does not exist\nthis has delayed no revocation.\n';
    },
  ],
  [
    'the last backup began 9 h ago, but the recoveryPoint (RPO) is 8 h',
    (cluster) => addRun(cluster, 'db-backup', 9, condition('Complete')),
  ],
  [
    'db-backup-1-x has failed (task, exit code 1): the object store refuses its key',
    (cluster) => {
      addRun(cluster, 'db-backup', 3, condition('Complete'));
      const pod = addPod(cluster, addRun(cluster, 'db-backup', 1, condition('Failed')));
      setContainer(pod, { terminated: { exitCode: 1 } });
      pod.status.phase = 'Failed';
      cluster.logs['db-backup'] = 'ERROR : api error SignatureDoesNotMatch\n';
    },
  ],
  ['the schedule of the backups is suspended', (cluster) => (cluster.find('CronJob', 'db-backup').spec.suspend = true)],
  [
    'the last drill has failed',
    (cluster) =>
      (cluster.find('CronJob', 'db-drill').status = {
        lastScheduleTime: hoursAgo(30),
        lastSuccessfulTime: hoursAgo(198),
      }),
  ],
  [
    'no drill has passed for 9 days',
    (cluster) => (cluster.find('CronJob', 'db-drill').status = { lastSuccessfulTime: hoursAgo(216) }),
  ],
  [
    'the Certificate db-server was due for renewal 3 h ago',
    (cluster) => (cluster.find('Certificate', 'db-server').status.renewalTime = hoursAgo(3)),
  ],
])('it fails with: %s', async (text, change) => {
  const cluster = clusterWith(POSTGRES);
  expect((await cluster.run(run)).exitCode).toBe(0);
  change(cluster, cluster.find('Pod', 'db-server-0'));
  expect(await cluster.run(run)).toMatchObject({ exitCode: 1, out: expect.stringContaining(text) });
});

test('wrong zones are named, also without the right to read nodes', async () => {
  const cluster = clusterWith(VALKEY);
  const pod = cluster.find('Pod', 'sessions-server-0');
  pod.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].values =
    ['west'];
  unschedule(pod, NO_MATCH);
  expect(await statusOf(cluster)).toContain('no node is in the zones west; the nodes are in zone-a, zone-b, zone-c');
  expect(await statusOf(cluster)).toContain('-> add a node in the zone of its volume');
  cluster.find('PersistentVolumeClaim', 'data-sessions-server-0').status = { phase: 'Pending' };
  expect(await statusOf(cluster)).toContain('-> see docs/troubleshooting.md#correct-the-zones');
  cluster.failures = [[/nodes$/, 'forbidden']];
  expect(await statusOf(cluster)).toContain('no node matches its affinity, which names the zones west');
});

test('a pending Job names its revocations, and a failed Job of an earlier declaration does not count', async () => {
  const cluster = clusterWith(KAFKA);
  const job = cluster.find('Job', 'events-sync');
  const earlier = {
    ...job,
    metadata: { labels: job.metadata.labels, creationTimestamp: hoursAgo(0) },
    status: condition('Failed'),
  };
  cluster.objects.push(stored('batch/v1/Job', 'events-sync-0123456789', earlier));
  expect((await entryOf(cluster, 'events')).state).toBe('healthy');
  job.status = {};
  expect(await statusOf(cluster)).toContain(
    'has not completed, so changes and 1 revocation may be pending (User:report)',
  );
});

test('a backup that succeeds ends the failure of an earlier one', async () => {
  const cluster = clusterWith(POSTGRES);
  addRun(cluster, 'db-backup', 3, condition('Failed'));
  addRun(cluster, 'db-backup', 2, condition('Complete'));
  expect(await entryOf(cluster, 'db')).toMatchObject({
    state: 'healthy',
    summary: expect.stringContaining('backup 2 h ago'),
  });
});

test('on CloudNativePG, the archive decides the RPO', async () => {
  const cluster = clusterWith(CLOUDNATIVE_PG);
  const backup = { spec: { cluster: { name: 'db' } }, status: { phase: 'completed', startedAt: hoursAgo(20) } };
  cluster.objects.push(stored('postgresql.cnpg.io/v1/Backup', 'db-1', backup, cluster.find('ScheduledBackup', 'db')));
  // A later snapshot is no base backup.
  const snapshot = { spec: { ...backup.spec, method: 'volumeSnapshot' }, status: { phase: 'completed' } };
  cluster.objects.push(stored('postgresql.cnpg.io/v1/Backup', 'db-snapshots-1', snapshot));
  expect(await entryOf(cluster, 'db')).toMatchObject({
    state: 'healthy',
    summary: expect.stringContaining('backup 20 h ago'),
  });
  cluster
    .find('Cluster', 'db')
    .status.conditions.push({ type: 'ContinuousArchiving', status: 'False', message: 'exit status 4' });
  expect(await statusOf(cluster)).toContain(
    'the WAL is not archived, so a restore would lose the latest writes: exit status 4',
  );
});

test('a resource without a status points to its operator', async () => {
  const cluster = clusterWith(CLOUDNATIVE_PG);
  cluster.remove('Pod');
  delete cluster.find('Cluster', 'db').status;
  expect(await statusOf(cluster)).toMatch(/ down [^]*the Cluster db has no status\n +-> check that its operator runs/);
});

test('the log of another program is searched for known errors, but not printed', async () => {
  const cluster = clusterWith(POSTGRES);
  crash(cluster.find('Pod', 'web'));
  cluster.logs.web = 'ERROR: login with hunter2 failed: No space left on device\n';
  const out = (await statusOf(cluster)) + (await statusOf(cluster, '--json'));
  expect(out).toContain('its volume is full');
  expect(out).not.toContain('hunter2');
});

describe('in the shop,', () => {
  const manifests = appsOf('shop')
    .flatMap(({ charts }) => charts.flatMap((chart) => chart.toJson()))
    .filter(({ metadata }) => metadata.namespace === 'shop-dev')
    .map((object) => ({ ...object, metadata: { ...object.metadata, namespace: 'shop' } }));

  function shop(): FakeCluster {
    const cluster = clusterWith(manifests);
    addPod(cluster, Object.assign(cluster.find('Job', 'sales-leader'), { status: { startTime: hoursAgo(3) } }));
    return cluster;
  }

  test('streams, batch jobs and trainings are listed', async () => {
    expect(await statusOf(shop(), '--wait', '1m')).toMatchSnapshot();
  });

  test('a stream whose JobManager has failed is down', async () => {
    const cluster = shop();
    cluster.find('Job', 'sales-leader').status = condition('Failed', 'True', { reason: 'BackoffLimitExceeded' });
    expect(await entryOf(cluster, 'sales')).toMatchObject({ type: 'work', title: 'Flink', state: 'down' });
  });

  test.each([
    ['report', 'report-driver', 'Complete', 0],
    ['forecast-r1', 'forecast-r1-node', 'Failed', 1],
  ])('--wait for %s ends with its run', async (name, cronJob, end, exitCode) => {
    const cluster = shop();
    const job = addRun(cluster, cronJob, 0);
    cluster.afterPause = jest.fn(() => Object.assign(job.status, condition(end)));
    expect((await cluster.run(run, name, '--wait', '10m')).exitCode).toBe(exitCode);
    expect(cluster.afterPause).toHaveBeenCalledTimes(1);
  });
});

test.each([
  ['INFO jvm.args = -Xmx512m, -XX:+ExitOnOutOfMemoryError', false],
  ['Terminating due to java.lang.OutOfMemoryError: Java heap space', true],
])('a member that is not Ready and logs "%s" lacks memory: %s', async (line, lacksMemory) => {
  const cluster = clusterWith(KAFKA);
  setContainer(cluster.find('Pod', 'events-broker-0'), { running: { startedAt: hoursAgo(1) } });
  cluster.logs['events-broker-0'] = `${line}\n`;
  const report = await statusOf(cluster);
  expect(report).toContain('events-broker-0 runs, but is not Ready');
  expect(report.includes('Java runs out of memory')).toBe(lacksMemory);
});
