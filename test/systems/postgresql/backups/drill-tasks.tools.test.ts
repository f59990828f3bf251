import { App, Chart, Duration, Size, Testing } from 'cdk8s';
import {
  DataStorage,
  Failure,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresClusterProps,
  PostgresDrillOptions,
  PostgresVersion,
} from '../../../../src';
import { isAccessRecord } from '../../../../src/cli/access/records';
import { Sandbox } from '../../../render/builtin/scripts/sandbox';
import { containerOf, declare, OPERATED, STORE, variables } from '../declare';

const SINGLE = { survives: Failure.NONE, servesDuringMaintenance: false };

function drilled(drill: PostgresDrillOptions = {}, props: Partial<PostgresClusterProps> = {}) {
  const declared = declare({ backup: { store: STORE, drill }, ...props });
  const cronJob = () => declared.find('CronJob', 'db-drill');
  return {
    ...declared,
    cronJob,
    pod: () => cronJob().spec.jobTemplate.spec.template.spec,
    environment: () => variables(containerOf(cronJob())),
  };
}

test.each([
  ['without', {}],
  ['with', OPERATED],
])('%s an operator, the drill has no way into the cluster', (_, props) => {
  const { pod, objects, environment } = drilled({}, props);
  expect(pod()).toMatchObject({ serviceAccountName: 'db-drill', automountServiceAccountToken: false });
  expect(pod().volumes.filter((volume: any) => volume.secret ?? volume.projected)).toEqual([]);
  expect(Object.keys(environment()).filter((name) => name.startsWith('PG'))).toEqual([]);
  expect(
    JSON.stringify(
      objects()
        .filter(({ kind }) => kind === 'NetworkPolicy')
        .map(({ spec }) => spec.ingress),
    ),
  ).not.toContain('drill');
});

test('the command contains all scripts that it sources', () => {
  for (const props of [{}, OPERATED]) {
    expect(containerOf(drilled({}, props).cronJob()).command[2]).not.toContain('BASH_SOURCE');
  }
});

test('a drill changes neither the server nor the other Jobs', () => {
  const others = (objects: any[]) => objects.filter((one) => one.metadata.name !== 'db-drill' && !isAccessRecord(one));
  expect(others(drilled().objects())).toEqual(others(declare({ backup: { store: STORE } }).objects()));
});

test('the check runs in the first declared database, unless the drill names one', () => {
  const databases = [{}, { database: 'notes' }].map((drill) => {
    const { db, environment } = drilled(drill);
    for (const name of ['orders', 'notes']) db.addDatabase(name);
    return environment().DATABASE;
  });
  expect([...databases, drilled().environment().DATABASE]).toEqual(['orders', 'notes', 'postgres']);
});

test('the limits follow from the guarantees, with five minutes for the start of pods', () => {
  const guarantees = { ...SINGLE, recoveryPoint: Duration.hours(2), recoveryTime: Duration.hours(1) };
  expect(drilled({}, { guarantees }).environment()).toMatchObject({ OLDEST_SECONDS: '7200', LONGEST_SECONDS: '3300' });
  expect(drilled().environment()).not.toHaveProperty('LONGEST_SECONDS');
});

test('the claim is like that of the cluster, and is deleted with the Job', () => {
  const { pod, cronJob } = drilled(
    {},
    { storage: DataStorage.persistent(Size.gibibytes(50), { storageClass: 'fast' }) },
  );
  expect(pod().volumes.find(({ name }: any) => name === 'drill').ephemeral.volumeClaimTemplate.spec).toMatchObject({
    storageClassName: 'fast',
    resources: { requests: { storage: '50Gi' } },
  });
  expect(cronJob().spec.jobTemplate.spec.ttlSecondsAfterFinished).toBe(86400);
});

test('a drill on the disk of a node requests it', () => {
  const { cronJob } = drilled({ storage: DataStorage.ephemeral(Size.gibibytes(3)) });
  expect(containerOf(cronJob()).resources.requests['ephemeral-storage']).toBe('3Gi');
});

test('only the drill gets the keys of its store', () => {
  const store = (secretName: string) =>
    ObjectStore.s3Compatible({ bucket: 'backups', endpoint: 'https://s3.example.com', secretName });
  const { find } = declare({ backup: { store: store('writer'), drill: { store: store('reader') } } });
  const keys = ['db-backup', 'db-drill'].map(
    (name) => variables(containerOf(find('CronJob', name))).AWS_ACCESS_KEY_ID.secretKeyRef.name,
  );
  expect(keys).toEqual(['writer', 'reader']);
});

test('in a restricted cluster, the drill has a name for its user, limits, the private CA, and egress to the store only', () => {
  const app = new App();
  Platform.openShift({ zones: ['a', 'b', 'c'], containerLimits: {}, egress: {} }).applyTo(app);
  const chart = new Chart(app, 'c', { namespace: 'shop' });
  const store = ObjectStore.s3Compatible({
    bucket: 'backups',
    endpoint: 'https://s3.example.com',
    secretName: 'keys',
    caSecretName: 'store-ca',
  });
  const storage = DataStorage.persistent(Size.gibibytes(1));
  new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 1,
    storage,
    guarantees: SINGLE,
    backup: { store, drill: {} },
  });
  const find = (kind: string, name: string) =>
    Testing.synth(chart).find((object) => object.kind === kind && object.metadata.name === name);
  const pod = find('CronJob', 'db-drill').spec.jobTemplate.spec.template.spec;
  expect(pod.containers[0].volumeMounts.map(({ mountPath }: any) => mountPath)).toEqual(
    expect.arrayContaining(['/etc/passwd', '/etc/store-ca']),
  );
  expect([...pod.initContainers, ...pod.containers].every(({ resources }) => resources.limits.cpu)).toBe(true);
  const ports = find('NetworkPolicy', 'db-drill-egress').spec.egress.flatMap((rule: any) =>
    rule.ports.map(({ port }: any) => port),
  );
  expect([...new Set(ports)]).toEqual([53, 5353, 443]);
});

test.each([
  [undefined, '*/30 * * * *', '3600'],
  [15, '*/5 * * * *', '900'],
  [7, '* * * * *', '420'],
  [5, '* * * * *', '390'],
])(
  'with an operator and a recoveryPoint of %s minutes, an idle database still archives in time',
  (minutes, schedule, oldest) => {
    const guarantees = { recoveryPoint: minutes === undefined ? undefined : Duration.minutes(minutes) };
    const { find, environment, objects } = drilled({}, { ...OPERATED, guarantees });
    expect(find('CronJob', 'db-heartbeat').spec.schedule).toBe(schedule);
    expect(environment()).toMatchObject({
      OLDEST_SECONDS: oldest,
      BACKUPS: expect.stringMatching(/:shop-backups\/db-17$/),
    });
    expect(
      JSON.stringify(
        objects().find(({ kind, metadata }) => kind === 'NetworkPolicy' && metadata.name === 'db').spec.ingress,
      ),
    ).toContain('heartbeat');
  },
);

test('a heartbeat that the network admits late commits as soon as it can connect', () => {
  const pod = new Sandbox();
  pod.write('heartbeat.sh', containerOf(drilled({}, OPERATED).find('CronJob', 'db-heartbeat')).command[2]);
  pod.command('bin/sleep', { run: `touch ${pod.path('admitted')}` });
  for (const program of ['pg_isready', 'psql']) {
    pod.command(`bin/${program}`, { run: `test -e ${pod.path('admitted')}; exit` });
  }
  const { code } = pod.runFile('heartbeat.sh'),
    calls = pod.calls();
  pod.remove();
  expect(code).toBe(0);
  expect(calls.at(-1)).toContain('SELECT pg_current_xact_id()');
});

test.each<[any, RegExp]>([
  [true, /backup\.drill: got true, expected an object/],
  [{ schedule: 'weekly' }, /backup\.drill\.schedule: .*five fields/],
  [{ check: ' ' }, /backup\.drill\.check: .*\n {2}fix: remove check/],
  [{ database: 'host=db-rw' }, /backup\.drill\.database/],
  [{ storage: Size.gibibytes(1) }, /backup\.drill\.storage/],
  [{ storage: DataStorage.ephemeral(Size.kibibytes(1)) }, /backup\.drill\.storage: .*room for the restored data/],
  [{ store: 's3://backups' }, /backup\.drill\.store/],
])('bad input %#', (drill, error) => {
  expect(() => drilled(drill)).toThrow(error);
});

test('the PVC of a large drill is deleted after a day too', () => {
  const storage = DataStorage.persistent(Size.gibibytes(1000));
  const { find } = declare({ ...OPERATED, storage, backup: { store: STORE, drill: {} } });
  expect(find('CronJob', 'db-drill').spec.jobTemplate.spec.ttlSecondsAfterFinished).toBe(86400);
});

test.each([{}, OPERATED])('a drill can be excluded from the health of an Application of Argo CD: %#', (props) => {
  const { app, db } = declare({ ...props, backup: { store: STORE, drill: {} } });
  db.object('CronJob', 'db-drill').metadata.addAnnotation('argocd.argoproj.io/ignore-healthcheck', 'true');
  expect(app.synthYaml()).toContain('argocd.argoproj.io/ignore-healthcheck: "true"');
});
