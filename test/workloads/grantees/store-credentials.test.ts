import { App, Chart, Size } from 'cdk8s';
import { Deployment, ServiceAccount } from 'cdk8s-plus-27';
import {
  BatchJob,
  DataStorage,
  Failure,
  ObjectStore,
  PostgresCluster,
  PostgresVersion,
  Risk,
  SparkApplication,
  SparkVersion,
} from '../../../src';
import { expectAcceptableError } from '../../risks';

/** Returns a store with one of several credentials. */
type Store = (login: number, path?: string) => ObjectStore;

const bucket = 'data';
const minio: Store = (login, path) =>
  ObjectStore.s3Compatible({ bucket, path, endpoint: 'https://minio.storage.svc:9000', secretName: `keys-${login}` });
const s3: Store = (login, path) =>
  ObjectStore.s3({ bucket, path, roleArn: `arn:aws:iam::111122223333:role/r${login}` });
const gcs: Store = (login, path) =>
  ObjectStore.gcs({ bucket, path, serviceAccount: `s${login}@shop.iam.gserviceaccount.com` });
const abfs: Store = (login, path) =>
  ObjectStore.abfs({
    account: 'shop',
    container: bucket,
    path,
    clientId: `00000000-0000-0000-0000-00000000000${login}`,
  });

const workload = (chart: Chart, id: string, props = {}) =>
  new Deployment(chart, id, { containers: ['app', 'side'].map((name) => ({ name, image: 'web:1' })), ...props });

function synth(declare: (chart: Chart) => unknown): unknown {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  declare(chart);
  return chart.toJson();
}

function addBackups(chart: Chart, store: ObjectStore): void {
  new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    guarantees: { survives: Failure.NONE },
    backup: { store },
  });
}

describe.each([
  ['secretName', minio],
  ['roleArn', s3],
  ['serviceAccount', gcs],
  ['clientId', abfs],
])('a shared %s', (option, store) => {
  test('of backups is refused for a reader', () => {
    const withReader = (login: number, acceptedRisks: Risk[] = []) =>
      synth((chart) => {
        store(login).grantRead(workload(chart, 'report'), { acceptedRisks });
        addBackups(chart, store(1));
      });
    expectAcceptableError(
      (risks) => withReader(1, risks),
      new RegExp(`with the backups of shop/db, and so may also write and delete .*\n  fix: .* another ${option}`),
    );
    expect(() => withReader(2)).not.toThrow();
  });

  test('of backups is refused for a writer of another folder', () => {
    const declare = (chart: Chart) => {
      addBackups(chart, store(1, 'backups'));
      store(1, 'back').grantReadWrite(workload(chart, 'web'));
    };
    expect(() => synth(declare)).toThrow(/write and delete in \S+\/backups/);
  });

  test('is refused for a reader beside a writer, but not for a second writer', () => {
    const withSecond = (method: 'grantRead' | 'grantReadWrite') => () =>
      synth((chart) => {
        store(1).grantReadWrite(workload(chart, 'web'));
        store(1)[method](workload(chart, 'report'));
      });
    expect(withSecond('grantRead')).toThrow(/grant\(shop\/report\): it shares .* with shop\/web/);
    expect(withSecond('grantReadWrite')).not.toThrow();
  });
});

test('a reading container does not get the keys of a writing one', () => {
  const withReader = (login: number) => () =>
    synth((chart) => {
      const web = workload(chart, 'web');
      minio(1).grantReadWrite(web, { containers: ['app'] });
      minio(login).grantRead(web, { containers: ['side'] });
    });
  expect(withReader(1)).toThrow('with another container');
  expect(withReader(2)).not.toThrow();
});

test('without a role in the store, the ServiceAccount is the identity', () => {
  const withReader = (sharesAccount: boolean) => () =>
    synth((chart) => {
      const props = { serviceAccount: new ServiceAccount(chart, 'apps') };
      ObjectStore.s3({ bucket }).grantReadWrite(workload(chart, 'web', props));
      ObjectStore.s3({ bucket }).grantRead(workload(chart, 'report', sharesAccount ? props : {}));
    });
  expect(withReader(true)).toThrow('shares the ServiceAccount');
  expect(withReader(false)).not.toThrow();
});

test("a job that reads a store does not get its writer's keys", () => {
  const withJob = (login: number, acceptedRisks: Risk[] = []) =>
    synth((chart) => {
      minio(1).grantReadWrite(workload(chart, 'web'));
      const application = SparkApplication.python({
        version: SparkVersion.V4_3_0,
        image: 'report:1',
        file: 'local:///report.py',
      });
      new BatchJob(chart, 'report', {
        run: 'r1',
        application,
        executors: 1,
        reads: [minio(login, 'orders')],
        acceptedRisks,
      });
    });
  expectAcceptableError((risks) => withJob(1, risks), /shop\/report: store s3:\/\/data\/orders: it shares/);
  expect(() => withJob(2)).not.toThrow();
});
