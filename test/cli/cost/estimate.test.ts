import { claim, inEmptyFolder, itemOf, jsonOf, kafka, postgres, requests, template, textOf, web } from './command';
import { resource, statefulSet, ZONE } from '../model/manifests';

inEmptyFolder();

const whats = ({ notCounted }: any) => notCounted.map(({ what }: any) => what);

describe('not counted', () => {
  test('traffic and backups are asked for, and the total is marked', () => {
    const db = [postgres({ backup: { barmanObjectStore: {} } })];
    const missing = { traffic: null, backups: null };
    expect(itemOf(db)).toMatchObject({ quantities: missing, cost: { aws: { complete: false, amounts: missing } } });
    const text = textOf(db, '--on', 'aws');
    for (const part of [
      '3 instances 245+',
      'stored backups not counted',
      'add --backups db=500GiB',
      'add --writes db=10MB/s',
    ]) {
      expect(text).toContain(part);
    }
    expect(whats(itemOf(db, '--writes', 'db=1MB/s', '--backups', 'db=1TiB'))).toEqual(['reads from other zones']);
    expect(itemOf(db, '--writes', 'db=1MB/s', '--reads', 'db=1MB/s', '--backups', 'db=1TiB').cost.aws).toMatchObject({
      complete: true,
      amounts: { backups: 23.552 },
    });
  });

  test('pods without requests have no amount, and no comparison', () => {
    const db = [postgres({ resources: undefined, storage: {} })];
    expect(itemOf(db).cost.aws).toMatchObject({ total: null, managed: null });
    expect(textOf(db)).toContain('3 instances not counted not counted not counted');
    expect(textOf(db)).toContain('db: no comparison, because requests or rates are missing');
  });

  test('an unknown resource makes the total incomplete', () => {
    expect(jsonOf([web()]).month.aws.complete).toBe(true);
    const { month, unknown } = jsonOf([
      web(),
      resource('example.com/v1/Cache', 'sessions', {}),
      resource('cert-manager.io/v1/Certificate', 'tls', {}),
    ]);
    expect([month.aws.complete, unknown.map(({ name }: any) => name)]).toEqual([false, ['Cache/sessions']]);
  });

  test('accelerators need a model, and a cloud that has its price', () => {
    const job = [
      resource('batch/v1/Job', 'train', {
        parallelism: 2,
        template: template({ ...requests(1, '1Gi'), limits: { 'nvidia.com/gpu': 4 } }),
      }),
    ];
    expect(itemOf(job)).toMatchObject({
      quantities: { accelerators: 8 },
      cost: { aws: { complete: false, amounts: { accelerators: null } } },
    });
    expect(textOf(job)).toContain('add --accelerator train=h100');
    const { aws, azure } = itemOf(job, '--accelerator', 'train=nvidia-l4').cost;
    expect([aws.amounts.accelerators, aws.complete]).toEqual([4.8256, true]);
    expect(azure).toMatchObject({ complete: false, missingRates: ['accelerator/l4'] });
  });
});

describe('traffic between zones', () => {
  const crossings = (objects: any[], name: string, ...words: string[]) =>
    itemOf(objects, '--writes', `${name}=1GB/month`, '--reads', `${name}=0`, ...words).quantities.traffic;
  const copies = (number: number) =>
    kafka({ env: { KAFKA_DEFAULT_REPLICATION_FACTOR: String(number), KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '3' } });

  test.each([
    ['one copy, although offsets have three', [copies(1)], 'events', 0],
    ['three copies on six brokers', [kafka({ replicas: 6 })], 'events', 2],
    ['three copies in one zone', [kafka({ pod: { nodeSelector: { [ZONE]: 'a' } } })], 'events', 0],
    ['five instances in three zones', [postgres({ instances: 5 })], 'db', 3],
    ['a quorum', [statefulSet('locks', 'quay.io/coreos/etcd:v3.6.4', { replicas: 3 })], 'locks', 2],
  ])('%s', (_, objects, name, ofCopies) => expect(crossings(objects, name)).toBeCloseTo(2 / 3 + ofCopies));

  test('with two zones half of the clients and one copy are in the other', () =>
    expect(crossings([kafka()], 'events', '--zones', '2')).toBe(1.5));

  test('with one zone there is none, and nothing is asked for', () => {
    expect(itemOf([kafka()], '--zones', '1')).toMatchObject({ quantities: { traffic: 0 }, notCounted: [] });
  });

  test('the nearest replica is not advised with one copy, or where traffic is free', () => {
    const advice = (object: any, cloud: string) => textOf([object], '--writes', 'events=10MB/s', '--on', cloud);
    expect(advice(copies(3), 'aws')).toContain('nearest replica');
    expect(advice(copies(1), 'aws') + advice(copies(3), 'azure')).not.toContain('nearest replica');
  });
});

test('a managed service keeps the cost of the pooler and the backups', () => {
  const pooler = resource('postgresql.cnpg.io/v1/Pooler', 'pool', {
    cluster: { name: 'db' },
    instances: 2,
    template: template(requests(1, '1Gi')),
  });
  const saved = ({ total, managed }: any) => managed.total - total;
  expect(saved(itemOf([postgres(), pooler], '--backups', 'db=1TB').cost.aws)).toBeCloseTo(
    saved(itemOf([postgres()]).cost.aws),
  );
});

test('a managed instance has at least the memory of a member', () => {
  const { managed } = itemOf([postgres({ instances: 1, resources: requests('100m', '16Gi') })]).cost.aws;
  expect(managed).toMatchObject({ instances: 1, total: expect.closeTo(2 * 0.171 * 730 + 11.5) });
});

test('only the two largest savings are named', () => {
  const { savings } = jsonOf(
    [kafka({ volume: undefined, claim: claim('1000Gi', { storageClassName: 'premium-rwo' }) })],
    '--on',
    'gcp',
    '--writes',
    'events=10MB/s',
  );
  expect(savings.map(({ change, amount }: any) => [change.slice(0, 22), Math.round(amount)])).toEqual([
    ['use the standard class', 210],
    ['let consumers read fro', 175],
  ]);
});

test('a shared file system does not get the price of a disk', () => {
  const { aws, gcp } = itemOf([
    resource('v1/PersistentVolumeClaim', 'files', claim('100Gi', { accessModes: ['ReadWriteMany'] })),
  ]).cost;
  expect([aws.total, gcp.total, gcp.missingRates]).toEqual([30, null, ['shared-volume']]);
});
