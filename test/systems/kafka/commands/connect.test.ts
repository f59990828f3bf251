import { Chart } from 'cdk8s';
import { KafkaMirrorSource, ObjectStore, PostgresPrimary, PostgresSites, PostgresVersion } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import {
  Captured,
  captured,
  kafka,
  postgres,
  SINK,
  STANDBYS,
  STRIMZI,
  synth,
  Workers,
  workers,
} from '../connect/declare';

/** Returns whether `check` stops a change, and its findings. */
function checked(from: Chart, to: Chart): { stops: boolean; text: string } {
  const findings = compareManifests(synth(from).objects, synth(to).objects);
  return { stops: decideVerdict(findings, []).exitCode === 1, text: JSON.stringify(findings) };
}
const stopped = (text: string) => ({ stops: true, text: expect.stringContaining(text) });
const capture = (change?: Captured) => captured(change).chart;

function without(db: Captured['db']): Chart {
  const { chart } = workers();
  postgres(chart, 'db', db).addDatabase('orders');
  return chart;
}

describe.each([
  ['one instance', {}],
  ['CloudNativePG', STANDBYS],
])('a capture of %s', (_, db) => {
  const restore = { store: ObjectStore.s3({ bucket: 'shop-backups' }), clusterName: 'db' };

  test('is added and suspended without a stop', () => {
    expect(checked(without(db), capture({ db })).stops).toBe(false);
    expect(checked(capture({ db }), capture({ db, options: { suspended: true } })).stops).toBe(false);
  });

  test('gets whole rows without a stop, and is told their cost', () => {
    const before = capture({ db, options: { wholeRows: false } });
    expect(checked(before, capture({ db }))).toEqual({ stops: false, text: expect.stringContaining('the WAL grows') });
    expect(checked(capture({ db }), capture({ db })).text).toBe('[]');
  });

  test('loses its slot with its name', () =>
    expect(checked(capture({ db }), capture({ db, name: 'sales' }))).toEqual(stopped('its slot is dropped')));

  test('needs allowsCaptures when it is the last one to go', () => {
    expect(checked(capture({ db }), without(db))).toEqual(stopped('write allowsCaptures: true'));
    expect(checked(capture({ db }), without({ ...db, allowsCaptures: true }))).toEqual(stopped('its slot is dropped'));
    expect(checked(without({ ...db, allowsCaptures: true }), without(db)).text).not.toContain('slot is dropped');
  });

  test('lacks the existing rows of an added table', () => {
    expect(checked(capture({ db }), capture({ db, options: { tables: ['public.orders', 'public.items'] } }))).toEqual(
      stopped('existing rows of public.items get no initial snapshot'),
    );
  });

  test('names the finding that its advice, a new snapshotAgain, leads to', () => {
    const moved = { db: { ...db, restore } };
    expect(checked(capture({ db }), capture(moved)).text).toContain('let the finding for its old slot through');
    const repaired = capture({ ...moved, options: { snapshotAgain: 'restored' } });
    expect(checked(capture({ db }), repaired)).toEqual(stopped('its slot is dropped'));
  });

  test('has no slot after a restore, in place or in another cluster', () => {
    expect(checked(capture({ db }), capture({ db: { ...db, restore } }))).toEqual(
      stopped('has no slot, and the connector fails'),
    );
    expect(checked(capture({ db }), capture({ db: { ...db, restore }, dbId: 'db2' }))).toEqual(
      stopped('no other cluster has the slot'),
    );
  });
});

test.each([
  [PostgresVersion.of('16.15'), PostgresVersion.V17, 'pg_upgrade keeps no slot of version 16'],
  [PostgresVersion.V17, PostgresVersion.of('18.6'), 'pg_upgrade fails if the slot has changes'],
])('a capture must be removed before a major upgrade on CloudNativePG (%#)', (from, to, problem) => {
  const [before, after] = [from, to].map((version) => capture({ db: { operator: STANDBYS.operator, version } }));
  expect(checked(before, after)).toEqual(stopped(problem));
});

test('a capture has no connector at a replica site, and its slot does not move to the other site', () => {
  function east(primary: PostgresPrimary) {
    const stores = (name: string) => ({
      store: ObjectStore.s3({ bucket: `shop-${name}` }),
      remoteAccess: ObjectStore.s3({ bucket: `shop-${name}` }),
    });
    const sites = new PostgresSites({ primary, sites: ['east', 'west'].map((name) => ({ name, ...stores(name) })) });
    const [declared] = ['east', 'west'].map((name) => captured({ db: { ...STANDBYS, site: sites.site(name) } }));
    return declared;
  }
  const [before, after] = [PostgresPrimary.at('east'), PostgresPrimary.failover('west')].map(east);
  expect([before, after].map(({ connect }) => connect._plan.contents?.length)).toEqual([1, undefined]);
  expect(checked(before.chart, after.chart)).toEqual(stopped('the slot does not move to west'));
});

describe.each<[string, Workers]>([
  ['built-in objects', {}],
  ['Strimzi', { cluster: STRIMZI }],
])('on %s', (_, on) => {
  function sink(name?: string, connectName?: string): Chart {
    const { chart, events, connect } = workers({ ...on, props: { connectName } });
    const orders = events.addTopic('orders', { partitions: 1 });
    if (name !== undefined) connect.addConnector(name, { ...SINK, reads: [orders] });
    return chart;
  }

  function mirror(sourceId: string): Chart {
    const { chart, connect } = workers(on);
    const sources = Object.fromEntries(['old', 'older'].map((id) => [id, kafka(chart, id)]));
    for (const source of Object.values(sources)) source.addTopic('orders', { partitions: 1 });
    connect.addMirror('copy', { source: KafkaMirrorSource.cluster(sources[sourceId]), topics: ['orders'], groups: [] });
    return chart;
  }

  describe('the record format of a capture', () => {
    type Settings = Record<string, string>;
    const SCHEMAS = { 'key.converter.schemas.enable': 'true', 'value.converter.schemas.enable': 'true' };
    const AVRO = {
      'value.converter': 'io.confluent.connect.avro.AvroConverter',
      'value.converter.schema.registry.url': 'https://registry.example.com',
    };
    const formatted = (ofWorkers: Settings, config: Settings = {}, snapshotAgain?: string) =>
      capture({
        ...on,
        props: { image: 'example.com/connect:1', config: ofWorkers },
        options: { config, snapshotAgain },
      });
    const TWO_FORMATS = 'records of two formats';

    test.each([SCHEMAS, AVRO])('must not follow the workers to %j, and the printed config keeps it', (config) => {
      const result = checked(formatted({}), formatted(config));
      expect(result).toEqual(stopped(TWO_FORMATS));
      const printed = [...result.text.matchAll(/'([\w.]+)': '([\w.]+)'/g)].map(([, name, value]) => [name, value]);
      const kept = formatted(config, Object.fromEntries(printed));
      expect(checked(formatted({}), kept).stops).toBe(false);
    });

    test.each<Settings>([
      SCHEMAS,
      AVRO,
      { 'decimal.handling.mode': 'double' },
      { 'time.precision.mode': 'connect' },
      { 'transforms': 'unwrap', 'transforms.unwrap.type': 'io.debezium.transforms.ExtractNewRecordState' },
    ])('must not change with %j in its config, in either direction', (config) => {
      expect(checked(formatted({}), formatted({}, config))).toEqual(stopped(TWO_FORMATS));
      expect(checked(formatted({}, config), formatted({}))).toEqual(stopped(TWO_FORMATS));
    });

    test('must not change with a new snapshot, which goes to the same topics', () => {
      expect(checked(formatted({}), formatted({}, SCHEMAS, 'again')).text).toContain(TWO_FORMATS);
      expect(checked(formatted({}), formatted({}, {}, 'again')).text).not.toContain(TWO_FORMATS);
    });

    test('must not get other headers from the workers', () => {
      const config = { 'header.converter': 'org.apache.kafka.connect.json.JsonConverter' };
      expect(checked(formatted({}), formatted(config))).toEqual(stopped('headers in two formats'));
    });

    test.each<[Settings, Settings]>([
      [SCHEMAS, { 'key.converter': 'JsonConverter', 'value.converter': 'Json' }],
      [{ ...AVRO, 'value.converter.schemas.enable': 'false' }, AVRO],
      [AVRO, { ...AVRO, 'value.converter.basic.auth.user.info': '${env:REGISTRY_LOGIN}' }],
      [{ 'value.converter.replace.null.with.default': 'true' }, { 'max.batch.size': '100' }],
    ])('stays the same from %j to %j', (before, after) => {
      expect(checked(formatted({}, before), formatted({}, after)).stops).toBe(false);
    });
  });

  test('a removed connector keeps its positions', () =>
    expect(checked(sink('archive'), sink()).text).toContain('Its positions stay in Kafka'));

  test('a renamed connector starts again', () =>
    expect(checked(sink('archive'), sink('lake'))).toEqual(stopped('lake starts without its positions')));

  test('renamed workers start again', () =>
    expect(checked(sink('archive'), sink('archive', 'other'))).toEqual(stopped('if other replaces it')));

  test('a mirror must not continue in another source', () =>
    expect(checked(mirror('old'), mirror('older'))).toEqual(stopped('offsets of the old source')));
});
