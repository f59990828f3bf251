import { Duration, Size } from 'cdk8s';
import { sessions } from './sessions';
import { DataStorage, ObjectStore, ValkeyClusterProps, ValkeyVersion } from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { decideVerdict } from '../../../src/cli/check/verdict';

type Props = Partial<ValkeyClusterProps>;

const store = ObjectStore.s3({ bucket: 'shop-backups' });
const storage = DataStorage.persistent(Size.gibibytes(8));
const BACKED_UP: Props = { storage, backup: { store } };
const restore = { store, clusterName: 'sessions' };

const cronJob = (props: Props, name = 'sessions-backup'): any =>
  sessions({ ...BACKED_UP, ...props }).find('CronJob', name);
const variablesOf = ({ env }: any) =>
  Object.fromEntries(env.map(({ name, value, valueFrom }: any) => [name, value ?? valueFrom.secretKeyRef.name]));
const taskOf = (of: any) => of.spec.jobTemplate.spec.template.spec.containers[0];

test.each([
  [undefined, '0 3 * * *'],
  [120, '0 * * * *'],
  [62, '0 * * * *'],
  [60, '*/30 * * * *'],
])('a recoveryPoint of %s minutes chooses the schedule', (minutes, schedule) => {
  expect(
    cronJob({ guarantees: { recoveryPoint: minutes === undefined ? undefined : Duration.minutes(minutes) } }).spec
      .schedule,
  ).toBe(schedule);
});

test('recoveryTime includes the copy to the replicas', () => {
  const guarantees = { recoveryTime: Duration.seconds(400) };
  expect(() => sessions({ ...BACKED_UP, guarantees })).toThrow(/takes 408 s/);
  expect(() => sessions({ ...BACKED_UP, guarantees, replicas: 1 })).not.toThrow();
  const drill = cronJob(
    { backup: { store, drill: {} }, guarantees: { recoveryTime: Duration.seconds(500) } },
    'sessions-drill',
  );
  expect(variablesOf(taskOf(drill)).LONGEST_SECONDS).toBe('100');
});

test('the backup logs in as a user that can change no key, and has no key of a certificate', () => {
  const { file, find } = sessions(BACKED_UP);
  const backup: any = find('CronJob', 'sessions-backup');
  expect(file('users')).toBe('cdk8s-data-backup -@all +info +sync +replconf +function|list +function|load\n');
  expect(variablesOf(taskOf(backup)).REDISCLI_AUTH).toBe('sessions-cdk8s-data-backup-password');
  expect(backup.spec.jobTemplate.spec.template.spec.volumes.find(({ secret }: any) => secret).secret.items).toEqual([
    { key: 'ca.crt', path: 'ca.crt' },
  ]);
});

test.each([
  [1, [6379]],
  [3, [6380, 6379]],
])('with %s pods, the policy admits the backups to the server and to the port of the Service', (replicas, ports) => {
  const { spec }: any = sessions({ ...BACKED_UP, replicas }).find('NetworkPolicy', 'sessions-server');
  expect(
    spec.ingress
      .filter((rule: any) => JSON.stringify(rule.from).includes('backup'))
      .map((rule: any) => rule.ports[0].port),
  ).toEqual(ports);
});

test('only a restore gives the servers access to a store, and they keep their password', () => {
  const keyed = ObjectStore.s3Compatible({
    bucket: 'backups',
    endpoint: 'https://s3.example.com',
    secretName: 'keys',
    caSecretName: 'store-ca',
  });
  const pod = (props: Props) => (sessions({ storage, ...props }).template as any).spec;
  expect(JSON.stringify(pod({ backup: { store: keyed } }))).not.toMatch(/AWS_|rclone/);
  const restoring = pod({ restore: { store: keyed, clusterName: 'old', before: '2026-12-25T10:00:00Z' } });
  expect(variablesOf(restoring.containers[0])).toMatchObject({
    AWS_ACCESS_KEY_ID: 'keys',
    REDISCLI_AUTH: 'sessions-admin-password',
    BEFORE: '20261225T100000Z',
  });
  expect(restoring.volumes.flatMap(({ secret }: any) => secret?.secretName ?? [])).toEqual([
    'sessions-server-tls',
    'store-ca',
  ]);
});

test('without backups, a Job records retained volumes and the word, which restarts no pod', () => {
  const { objects, template, file } = sessions({ storage, initializeAgain: 'lost' });
  const job = objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('sessions-record-'));
  expect(job!.spec.template.spec.containers[0].env).toEqual(
    expect.arrayContaining([
      { name: 'INITIALIZED_MAP', value: 'sessions-initialized' },
      { name: 'INITIALIZE_AGAIN', value: 'lost' },
    ]),
  );
  expect(JSON.stringify(template)).toContain('{"name":"sessions-initialized","optional":true}');
  expect(file('record-key')).toBe('initialized-lost');
  expect(template).toEqual(sessions({ storage }).template);
});

test('a cache has no record', () => {
  expect(JSON.stringify(sessions({}).objects)).not.toContain('sessions-initialized');
});

test('a new word, another store and a drill restart no pod', () => {
  const changed = sessions({
    storage,
    backup: { store: ObjectStore.s3({ bucket: 'other' }), drill: {} },
    initializeAgain: 'lost',
  });
  expect(changed.template).toEqual(sessions(BACKED_UP).template);
  expect(changed.file('backup-question')).toMatch(/^newest-[0-9a-f]{10}$/);
  expect(changed.file('record-key')).toBe('initialized-lost');
});

test.each<[string, Props, RegExp]>([
  [
    'a backup of a cache',
    { backup: { store } },
    /backup: the cluster is a cache.*\n {2}fix: storage: DataStorage.persistent\(Size.gibibytes\(3\)\)/,
  ],
  ['a restore into a cache', { restore }, /restore: the cluster is a cache/],
  ['a word for a cache', { initializeAgain: 'lost' }, /initializeAgain: .*\n {2}fix: remove initializeAgain/],
  ['a word with a slash', { ...BACKED_UP, initializeAgain: 'a/b' }, /initializeAgain: .*lower-case/],
  [
    'a recoveryPoint without backups',
    { storage, guarantees: { recoveryPoint: Duration.hours(1) } },
    /fix: backup: \{ store/,
  ],
  [
    'a schedule that is too rare',
    { storage, backup: { store, schedule: '0 3 * * *' }, guarantees: { recoveryPoint: Duration.hours(1) } },
    /can lose the writes of 86454 s/,
  ],
])('%s is refused', (_, props, error) => {
  expect(() => sessions(props)).toThrow(error);
});

test.each<[string, Props, Props, number, RegExp]>([
  ['backups are added, which restarts no pod', { storage }, BACKED_UP, 0, /^(?![^]*rolling restart)/],
  ['a drill is added', BACKED_UP, { storage, backup: { store, drill: {} } }, 0, /^(?!.*restart)/s],
  ['backups are removed', BACKED_UP, { storage }, 1, /no more backups are made/],
  [
    'the store changes',
    BACKED_UP,
    { storage, backup: { store: ObjectStore.s3({ bucket: 'other' }) } },
    1,
    /the new place has no backup/,
  ],
  [
    'backups are kept for less time',
    BACKED_UP,
    { storage, backup: { store, keep: Duration.days(2) } },
    1,
    /older than 2 days/,
  ],
  ['a restore is added', BACKED_UP, { ...BACKED_UP, restore }, 0, /only an empty volume is filled/],
  ['a word is added without backups', { storage }, { storage, initializeAgain: 'lost' }, 0, /starts without data/],
  ['a new word is added', BACKED_UP, { ...BACKED_UP, initializeAgain: 'lost' }, 0, /the primary starts without data/],
])('check: %s', (_, was, is, code, text) => {
  const { exitCode, findings } = decideVerdict(compareManifests(sessions(was).objects, sessions(is).objects), []);
  expect({ exitCode, text: findings.map((finding) => `${finding.class}: ${finding.remedy}`).join('\n') }).toEqual({
    exitCode: code,
    text: expect.stringMatching(text),
  });
  expect(findings.filter(({ judged, object }) => !judged && object.kind !== 'NetworkPolicy')).toEqual([]);
});

test('only Valkey 9 has a second user for backups, which may not ask for a stream', () => {
  const version = ValkeyVersion.V9;
  const rule = /cdk8s-data-backup-file -@all \+sync\\n/;
  expect(JSON.stringify(sessions({ ...BACKED_UP, version }).objects)).toMatch(rule);
  expect(variablesOf(taskOf(cronJob({ version })))).toMatchObject({
    FILE_BACKUP_USER: 'cdk8s-data-backup-file',
    FILE_BACKUP_PASSWORD: 'sessions-cdk8s-data-backup-file-password',
  });
  expect(JSON.stringify(sessions(BACKED_UP).objects)).not.toContain('cdk8s-data-backup-file');
});

test.each([
  ['its own folder', restore, 'true'],
  ['another cluster', { store, clusterName: 'carts' }, undefined],
  ['another store', { ...restore, store: ObjectStore.s3({ bucket: 'other' }) }, undefined],
])('a word with a restore from %s tells the Job whether the server will take the folder over', (_, from, expected) => {
  const { objects } = sessions({ ...BACKED_UP, restore: from, initializeAgain: 'lost' });
  const job = objects.find(({ kind, metadata }: any) => kind === 'Job' && metadata.name.startsWith('sessions-backup'));
  expect(variablesOf(job!.spec.template.spec.containers[0]).RESTORES_OWN_BACKUP).toBe(expected);
});

test('the backup Job reads the root CA that tells Kubernetes clusters apart', () => {
  const { volumes, containers } = cronJob({}).spec.jobTemplate.spec.template.spec;
  expect(volumes).toContainEqual({ name: 'kubernetes-ca', configMap: { name: 'kube-root-ca.crt' } });
  expect(containers[0].volumeMounts).toContainEqual({
    name: 'kubernetes-ca',
    mountPath: '/etc/kubernetes-ca',
    readOnly: true,
  });
});
