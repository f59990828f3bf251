import { Chart, Testing } from 'cdk8s';
import {
  BatchJob,
  CloudNativePg,
  Delivery,
  FlinkApplication,
  FlinkVersion,
  ObjectStore,
  Sink,
  Source,
  SparkApplication,
  SparkVersion,
  StreamProcessor,
  UrlDialect,
} from '../../../../src';
import { BESIDE_DATA } from '../../../risks';
import { cassandra, find, postgres, shop, variables } from '../../grantees/shop';

const image = 'registry.example.com/work:1';

function nightly(chart: Chart, props: object) {
  const application = SparkApplication.python({ version: SparkVersion.V4_3_0, image, file: 'local:///app/work.py' });
  return new BatchJob(chart, 'nightly', { application, acceptedRisks: BESIDE_DATA, executors: 1, run: 'r1', ...props });
}

function enrich(chart: Chart, sink: any, delivery = Delivery.EXACTLY_ONCE) {
  return new StreamProcessor(chart, 'enrich', {
    application: FlinkApplication.jar({
      version: FlinkVersion.of('2.3.0'),
      image,
      jar: 'local:///opt/flink/usrlib/work.jar',
      entryClass: 'shop.Work',
    }),
    parallelism: 1,
    state: ObjectStore.s3({ bucket: 'shop', region: 'eu-central-1' }),
    release: '1',
    reads: [Source.external('orders')],
    writes: [sink],
    guarantees: { delivery },
  });
}

const driver = (chart: Chart) => variables(find(chart, 'Job', 'nightly').spec.template.spec.containers[0]);

test('reads gives the rights to read, and writes those to write', () => {
  const chart = shop();
  const [db, users] = [postgres(chart), cassandra(chart)];
  nightly(chart, {
    reads: [db.addDatabase('orders'), users.addKeyspace('profiles')],
    writes: [db.addDatabase('reports'), users.addKeyspace('scores')],
  });
  const groups = ({ _plan }: any) => _plan.principals.find(({ name }: any) => name === 'nightly').memberOf;
  expect(groups(db)).toEqual(expect.arrayContaining(['orders_reader', 'reports_owner']));
  expect(groups(db)).not.toContain('orders_owner');
  expect(groups(users)).toEqual(['profiles_reader', 'scores_writer']);
  expect(driver(chart)).toMatchObject({ PGDATABASE: 'orders', CASSANDRA_KEYSPACE: 'profiles' });
});

test('a second cluster needs a prefix, and the printed fix is accepted', () => {
  const declare = (withOptions: boolean) => {
    const chart = shop();
    const [orders, reports] = [postgres(chart).addDatabase('orders'), postgres(chart, {}, 'bi').addDatabase('reports')];
    nightly(chart, {
      reads: [orders],
      writes: [withOptions ? reports.withOptions({ variablePrefix: 'BI_' }) : reports],
    });
    return driver(chart);
  };
  expect(() => declare(false)).toThrow(
    "fix: .withOptions({ variablePrefix: 'BI_' }) after this entry of reads or writes",
  );
  expect(declare(true)).toMatchObject({ PGHOST: 'db-rw.shop.svc', BI_PGHOST: 'bi-rw.shop.svc' });
});

test('an entry can ask for a URL', () => {
  const chart = shop();
  nightly(chart, {
    reads: [postgres(chart).addDatabase('orders').withOptions({ url: 'JDBC_URL', urlDialect: UrlDialect.JDBC })],
  });
  expect(driver(chart).JDBC_URL).toBe('db-nightly-url/orders.jdbc');
});

describe('exactly-once delivery', () => {
  test('needs the declaration that the program upserts', () => {
    const [plain, upserting] = [shop(), shop()];
    enrich(plain, postgres(plain).addDatabase('orders'));
    enrich(upserting, Sink.idempotent(postgres(upserting).addDatabase('orders')));
    expect(() => Testing.synth(plain)).toThrow('the sink db/orders is neither transactional nor idempotent');
    expect(() => Testing.synth(upserting)).not.toThrow();
  });

  test('in transactions needs prepared transactions in PostgreSQL', () => {
    const [without, prepared] = [shop(), shop()];
    expect(() => enrich(without, Sink.transactional(postgres(without).addDatabase('orders')))).toThrow(
      "fix: config: { max_prepared_transactions: '100' } on the cluster",
    );
    enrich(
      prepared,
      Sink.transactional(postgres(prepared, { config: { max_prepared_transactions: '100' } }).addDatabase('orders')),
    );
    expect(() => Testing.synth(prepared)).not.toThrow();
  });

  test('in transactions is refused for Cassandra', () => {
    const chart = shop();
    expect(() => enrich(chart, Sink.transactional(cassandra(chart).addKeyspace('profiles')))).toThrow(
      'shop/enrich: writes: users/profiles is declared as transactional, but Cassandra has no transactions that span a checkpoint',
    );
  });
});

test.each([
  ['a stream', (chart: Chart, sink: any) => enrich(chart, sink, Delivery.AT_LEAST_ONCE)],
  [
    'a batch job',
    (chart: Chart, sink: any) => nightly(chart, { writes: [sink], guarantees: { delivery: Delivery.AT_LEAST_ONCE } }),
  ],
])('%s can promise no delivery to a database that loses commits in a fail-over', (_, declare) => {
  const chart = shop();
  const operator = CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] });
  declare(
    chart,
    postgres(chart, { operator, replicas: 2, guarantees: { keepsAcknowledgedWrites: false } }).addDatabase('orders'),
  );
  expect(() => Testing.synth(chart)).toThrow(/db\/orders.* can lose (.|\n )*keepsAcknowledgedWrites: true/);
});
