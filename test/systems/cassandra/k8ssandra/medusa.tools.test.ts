import { execFileSync } from 'child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Duration, Size } from 'cdk8s';
import { declare, STORE } from './declare';
import { CassandraClusterProps, Failure, ObjectStore, Risk, Rule } from '../../../../src';
import { encryptedStore, KMS_KEY, privateStore } from '../../../fixtures/stores';

const storage = (props: Partial<CassandraClusterProps>) => declare(props).spec().medusa.storageProperties;
const schedules = (props: Partial<CassandraClusterProps>) =>
  declare(props)
    .objects()
    .filter(({ kind }) => kind === 'MedusaBackupSchedule')
    .map(({ spec }) => spec);
const compatible = (endpoint: string) => ({
  backup: { store: ObjectStore.s3Compatible({ endpoint, bucket: 'backups', secretName: 'keys' }) },
});

test('without backup and restore the members have no Medusa', () => {
  expect([declare().spec().medusa, schedules({})]).toEqual([undefined, []]);
});

test.each<[string, Partial<CassandraClusterProps>, object]>([
  [
    'S3',
    { backup: { store: STORE } },
    { storageProvider: 's3', bucketName: 'shop-backups', credentialsType: 'role-based', prefix: 'shop-users' },
  ],
  [
    'a folder of Google Cloud Storage',
    { backup: { store: ObjectStore.gcs({ bucket: 'backups', path: 'live' }) } },
    { storageProvider: 'google_storage', prefix: 'live' },
  ],
  [
    'a store with TLS',
    compatible('https://s3.example.com'),
    { storageProvider: 's3_compatible', host: 's3.example.com', port: 443, secure: true, sslVerify: true },
  ],
  [
    'a store without TLS',
    {
      ...compatible('http://s3.shop.svc:7070'),
      acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'the mesh encrypts')],
    },
    { host: 's3.shop.svc', port: 7070, secure: false },
  ],
])('backups go to %s', (_, props, expected) => {
  expect(storage(props)).toMatchObject(expected);
});

test('the recovery point sets the schedule, and the store keeps the backups of the declared days', () => {
  const props = {
    guarantees: { survives: Failure.ZONE, recoveryPoint: Duration.hours(7) },
    backup: { store: STORE, keep: Duration.days(10) },
  };
  expect(schedules(props)).toMatchObject([
    { operationType: 'backup', cronSchedule: '0 */6 * * *', backupSpec: { cassandraDatacenter: 'users' } },
    { operationType: 'purge', backupSpec: { cassandraDatacenter: 'users' } },
  ]);
  expect(storage(props).maxBackupCount).toBe(41);
  expect(storage({ backup: { store: STORE, keep: Duration.days(1) } }).maxBackupCount).toBe(8);
});

test("a speed above Medusa's limit raises the limit", () => {
  expect(
    [10, 200].map((speed) => storage({ backup: { store: STORE, speed: Size.mebibytes(speed) } }).transferMaxBandwidth),
  ).toEqual([undefined, '200MB/s']);
});

test('the credentials file prints the keys of the Secret that the webhook mounts', () => {
  const { find, spec } = declare(compatible('https://s3.example.com'));
  const [{ name, path }] = JSON.parse(spec().cassandra.metadata.pods.annotations['k8ssandra.io/inject-secret']);
  expect(name).toBe('keys');
  const file = Buffer.from(
    find('Secret', spec().medusa.storageProperties.storageSecretRef.name).data.credentials,
    'base64',
  ).toString();
  const folder = mkdtempSync(join(tmpdir(), 'keys-'));
  try {
    writeFileSync(join(folder, 'access-key'), 'id\n');
    writeFileSync(join(folder, 'secret-key'), 'a/b+%s');
    const printed = execFileSync('sh', ['-c', /credential_process = (.*)/.exec(file)![1].replaceAll(path, folder)], {
      encoding: 'utf8',
    });
    expect(JSON.parse(printed)).toEqual({ Version: 1, AccessKeyId: 'id', SecretAccessKey: 'a/b+%s' });
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test.each(['minio-ca', 'keys'])(
  'certifi returns the file of the CA in the Secret %s, which the webhook mounts once',
  (caSecretName) => {
    const { find, spec } = declare({ backup: { store: privateStore({ caSecretName, caKey: 'root.pem' }) } });
    const mounts: { name: string; path: string }[] = JSON.parse(
      spec().cassandra.metadata.pods.annotations['k8ssandra.io/inject-secret'],
    );
    const [ca, ...again] = mounts.filter(({ name }) => name === caSecretName);
    const module = find('Secret', mounts.find(({ path }) => path.endsWith('/certifi'))!.name).data['__init__.py'];
    expect([Buffer.from(module, 'base64').toString(), again]).toEqual([
      expect.stringContaining(`return "${ca.path}/root.pem"`),
      [],
    ]);
  },
);

test("with backups, the webhook mounts the check of the folder's owner where Medusa's Python finds it", () => {
  const { find, spec } = declare({ backup: { store: STORE } });
  const [{ name, path }] = JSON.parse(spec().cassandra.metadata.pods.annotations['k8ssandra.io/inject-secret']);
  const owner = Buffer.from(find('Secret', name).data.owner, 'base64').toString();
  expect([path, owner]).toEqual(['/home/cassandra/sitecustomize', 'cassandra.shop.users']);
});

test('a CA in a Secret that the webhook can not mount is refused', () => {
  expect(() => declare({ backup: { store: privateStore({ caSecretName: 'ca.example.com' }) } }).objects()).toThrow(
    'fix: put the CA into a Secret with another name',
  );
});

test.each([
  [10, '50MB/s'],
  [200, '200MB/s'],
])('with a speed of %i MiB, the KMS key is a line of medusa.ini after the limit', (speed, limit) => {
  expect(storage({ backup: { store: encryptedStore(), speed: Size.mebibytes(speed) } }).transferMaxBandwidth).toBe(
    `${limit}\n    kms_id = ${KMS_KEY}`,
  );
});

describe('a restore', () => {
  const restore = { store: STORE, clusterName: 'old', before: '2026-12-25T10:00:00Z' };

  test('reads the folder of the other cluster, and purges nothing without backups', () => {
    expect([storage({ restore }), schedules({ restore })]).toEqual([
      expect.objectContaining({ prefix: 'shop-old' }),
      [],
    ]);
    expect(storage({ restore }).maxBackupCount).toBeUndefined();
  });

  test('that is removed changes the pods, so that the operator removes the name of the backup from them', () => {
    const own = { ...restore, clusterName: 'users' };
    const [during, after] = [own, undefined].map(
      (each) => declare({ backup: { store: STORE }, restore: each }).spec().cassandra,
    );
    expect(during).not.toEqual(after);
  });

  test('runs in the setup Job before keyspaces and roles are created, and is no object that a GitOps tool could apply again', () => {
    const { find, objects } = declare({ restore });
    const [{ command, env }] = find('Job', 'users-setup').spec.template.spec.containers;
    expect(command.join(' ')).toMatch(/restore\.py && .*contents\.py && exec .*record-data\.py$/);
    expect(env).toEqual(
      expect.arrayContaining([
        { name: 'SOURCE_PODS', value: 'old-old-' },
        { name: 'BEFORE', value: restore.before },
      ]),
    );
    expect(objects().filter(({ kind }) => kind.startsWith('Medusa'))).toEqual([]);
  });
});

describe('the setup Job', () => {
  const backup = { store: STORE };
  const back = { store: STORE, clusterName: 'users', before: '2026-12-25T10:00:00Z' };

  test.each<[string, Parameters<typeof declare>[0], string[], string[]]>([
    ['without a store', {}, ['started', 'refuse-empty', 'contents', 'record-data'], []],
    [
      'with backups',
      { backup },
      ['started', 'refuse-empty', 'contents', 'record-data'],
      ['medusabackups', 'medusatasks'],
    ],
    [
      'with a trial restore',
      { restore: back },
      ['started', 'restore', 'contents', 'record-data'],
      ['medusabackups', 'medusarestorejobs', 'medusatasks'],
    ],
    [
      'with an older backup of its own',
      { backup, restore: back },
      ['started', 'restore', 'contents', 'record-data', 'record-restore'],
      ['medusabackups', 'medusabackupjobs', 'medusarestorejobs', 'medusatasks'],
    ],
  ])('of a cluster %s has its steps and their permissions', (_, props, steps, resources) => {
    const { find } = declare(props);
    const { metadata, spec } = find('Job', 'users-setup');
    expect(spec.template.spec.containers[0].command.join(' ').match(/[-\w]+(?=\.py)/g)).toEqual(steps);
    expect(Object.keys(find('ConfigMap', metadata.name).data)).toEqual(
      expect.arrayContaining(steps.map((step) => `${step}.py`)),
    );
    const permitted = find('Role', 'users-setup')
      .rules.flatMap((rule: any) => rule.resources)
      .filter((name: string) => name.startsWith('medusa'));
    expect([...new Set(permitted)]).toEqual(resources);
  });

  test('runs again with another folder, in which a refused cluster starts empty', () => {
    const [first, second] = [STORE, ObjectStore.s3({ bucket: 'shop-backups', path: 'again' })].map((store) =>
      declare({ backup: { store } }).find('Job', 'users-setup'),
    );
    expect(first.metadata.name).not.toBe(second.metadata.name);
  });
});
