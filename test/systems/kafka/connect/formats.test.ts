import { Captured, captured, kafka, SINK, synth, workers } from './declare';
import { KafkaConnect, KafkaConnectorOptions, KafkaMirrorSource } from '../../../../src';
import { errorOf, expectAcceptableError } from '../../../risks';
import { warnings } from '../../kafka-streams/declare';

const JSON_CLASS = 'org.apache.kafka.connect.json.JsonConverter';
const REPLACES = 'value.converter.replace.null.with.default';
const SCHEMAS = { 'key.converter.schemas.enable': 'true', 'value.converter.schemas.enable': 'true' };
const AVRO = {
  'value.converter': 'io.confluent.connect.avro.AvroConverter',
  'value.converter.schema.registry.url': 'https://registry.example.com',
};
const JDBC = { className: 'io.debezium.connector.jdbc.JdbcSinkConnector', config: { 'insert.mode': 'insert' } };

/** Returns the settings of a capture and of its sink, and the warnings. */
function pipeline(change: Captured, sink?: KafkaConnectorOptions) {
  let settings!: (connector: string) => Record<string, string>;
  const warned = warnings(() => {
    const { chart, connect, capture } = captured(change);
    if (sink) connect.addConnector('sink', { reads: [capture.topic('public.orders')], ...sink });
    settings = synth(chart).settings;
  });
  return { capture: settings('orders'), sink: sink && settings('sink'), warned };
}

describe('a NULL in a column with a default', () => {
  const withConfig = (config: Record<string, string>) => pipeline({ options: { config } });

  test('stays null in the keys and values of a capture, unless its config says otherwise', () => {
    expect(withConfig({}).capture).toMatchObject({
      [REPLACES]: 'false',
      'key.converter.replace.null.with.default': 'false',
    });
    expect(withConfig({ [REPLACES]: 'true' }).capture[REPLACES]).toBe('true');
  });

  test('stays null in Avro', () => {
    expect(withConfig(AVRO).capture['value.converter.ignore.default.for.nullables']).toBe('true');
  });

  test('stays null in transforms, and one that can not keep it is refused', () => {
    const config = {
      'transforms': 'unwrap, drop,flat',
      'transforms.unwrap.type': 'io.debezium.transforms.ExtractNewRecordState',
      'transforms.drop.type': 'org.apache.kafka.connect.transforms.ReplaceField$Value',
      'transforms.flat.type': 'org.apache.kafka.connect.transforms.Flatten$Value',
    };
    const { capture } = expectAcceptableError(
      (acceptedRisks) => pipeline({ props: { acceptedRisks }, options: { config } }),
      /Flatten replaces a NULL/,
    );
    const options = ['unwrap', 'drop', 'flat'].map((name) => capture[`transforms.${name}.replace.null.with.default`]);
    expect(options).toEqual(['false', 'false', undefined]);
  });

  test('stays null in a sink of the capture, also in other workers', () => {
    const { chart, events, capture } = captured({ options: { config: SCHEMAS } });
    const other = new KafkaConnect(chart, 'sinks', { kafka: events, replicas: 2, config: SCHEMAS });
    other.addConnector('sink', { ...SINK, reads: [capture.topic('public.orders')] });
    expect(other._plan.contents![0].settings).toMatchObject({
      ...SCHEMAS,
      'value.converter': JSON_CLASS,
      [REPLACES]: 'false',
    });
  });

  test('stays null in a sink of a mirrored capture, whose format is checked too', () => {
    const { chart, events } = captured({ options: { config: SCHEMAS } });
    const far = new KafkaConnect(chart, 'sinks', { kafka: kafka(chart, 'far'), replicas: 2, config: SCHEMAS });
    const topics = ['orders.public.orders'];
    const mirror = far.addMirror('copy', { source: KafkaMirrorSource.cluster(events), topics, groups: [] });
    const reads = topics.map((topic) => mirror.topic(topic));
    far.addConnector('sink', { ...SINK, reads });
    expect(JSON.parse(synth(chart).find('ConfigMap', 'sinks-sync').data['sink.connector.json'])[REPLACES]).toBe(
      'false',
    );
    expect(() => far.addConnector('avro', { ...SINK, reads, config: AVRO })).toThrow('reads Avro');
  });

  test("stays null in a sink of a topic that another program's capture may write, unless its config says otherwise", () => {
    const { chart, events, connect } = captured({ props: { config: SCHEMAS } });
    const reads = [events.addTopic('foreign', { partitions: 1 })];
    connect.addConnector('sink', { ...SINK, reads });
    connect.addConnector('own', { ...SINK, reads, config: { 'value.converter': JSON_CLASS, [REPLACES]: 'true' } });
    const { settings } = synth(chart);
    expect(settings('sink')).toMatchObject({ ...SCHEMAS, 'value.converter': JSON_CLASS, [REPLACES]: 'false' });
    expect(settings('own')[REPLACES]).toBe('true');
  });

  test('stays null in the transforms and the Avro converter of such a sink', () => {
    const { chart, events, connect } = captured({ props: { config: AVRO } });
    const config = { 'transforms': 'flat', 'transforms.flat.type': 'io.debezium.transforms.ExtractNewRecordState' };
    connect.addConnector('sink', { ...SINK, reads: [events.addTopic('foreign', { partitions: 1 })], config });
    expect(synth(chart).settings('sink')).toMatchObject({
      'value.converter': AVRO['value.converter'],
      'value.converter.ignore.default.for.nullables': 'true',
      'transforms.flat.replace.null.with.default': 'false',
    });
  });

  test('stays null in other connectors of Debezium, while unrelated ones keep their settings', () => {
    const { chart, connect } = workers();
    connect.addConnector('mysql', { className: 'io.debezium.connector.mysql.MySqlConnector' });
    connect.addConnector('other', SINK);
    const { settings } = synth(chart);
    expect(settings('mysql')).toMatchObject({ 'value.converter.schemas.enable': 'false', [REPLACES]: 'false' });
    expect(Object.keys(settings('other'))).toEqual(['connector.class', 'name', 'tasks.max']);
  });
});

describe('a converter of the workers', () => {
  test('gives way to the class or to an option in the config of a capture', () => {
    const plain = { 'value.converter': JSON_CLASS, 'value.converter.schemas.enable': 'false' };
    expect(pipeline({ props: { config: AVRO }, options: { config: plain } }).capture).toEqual(pipeline({}).capture);
    const config = { 'value.converter.schemas.enable': 'false' };
    expect(pipeline({ props: { config: SCHEMAS }, options: { config } }).capture).toMatchObject({
      ...plain,
      'key.converter.schemas.enable': 'true',
    });
  });

  test('applies with its options to a capture', () => {
    expect(pipeline({ props: { config: AVRO } }, SINK)).toMatchObject({
      capture: { ...AVRO, 'key.converter': JSON_CLASS },
      sink: AVRO,
      warned: [],
    });
  });
});

describe('a sink', () => {
  test('for JDBC needs schemas', () => {
    expectAcceptableError((acceptedRisks) => pipeline({ props: { acceptedRisks } }, JDBC), /columns from the schema/);
    expect(pipeline({ props: { config: SCHEMAS } }, JDBC).warned).toEqual([]);
  });

  test('for JDBC needs whole rows', () => {
    expectAcceptableError(
      (acceptedRisks) => pipeline({ props: { config: SCHEMAS, acceptedRisks }, options: { wholeRows: false } }, JDBC),
      /overwrite a large.*\n {2}fix: remove wholeRows: false from the capture orders/,
    );
  });

  test('of Debezium must state how it applies updates, deletions and TRUNCATE, and the printed settings do', () => {
    const sink = (config: Record<string, string>, options?: Captured['options']) =>
      pipeline({ props: { config: SCHEMAS }, options }, { ...JDBC, config });
    const printed = [...errorOf(() => sink({})).matchAll(/'([\w.]+)': '(\w+)'/g)].map(([, ...setting]) => setting);
    const { 'truncate.enabled': truncates, ...others } = Object.fromEntries(printed);
    expect(sink({ ...others, 'truncate.enabled': truncates }).sink).toMatchObject({ 'delete.enabled': 'true' });
    expect(() => sink(others)).toThrow('without truncate.enabled,');
    sink(others, { topicOptions: { partitions: 1, config: { 'cleanup.policy': 'compact' } } });
  });

  test('is refused if it parses another format than its capture writes', () => {
    expectAcceptableError(
      (acceptedRisks) => pipeline({ props: { acceptedRisks } }, { ...SINK, config: AVRO }),
      /reads Avro, but a capture writes JSON without schemas/,
    );
    const config = { 'value.converter': 'org.apache.kafka.connect.storage.StringConverter' };
    expect(pipeline({}, { ...SINK, config }).warned).toEqual([]);
  });

  test('is refused with an option that Kafka would ignore, until it names the class', () => {
    const config = { 'value.converter.schemas.enable': 'true' };
    const sink = (more = {}) => workers().connect.addConnector('sink', { ...SINK, config: { ...config, ...more } });
    expect(sink).toThrow(`fix: add 'value.converter': '${JSON_CLASS}'`);
    sink({ 'value.converter': JSON_CLASS });
  });
});

test('a transform that is not listed is refused, because its column would arrive unmasked', () => {
  const mask = { 'transforms.mask.type': 'org.apache.kafka.connect.transforms.MaskField$Value' };
  expect(() => pipeline({ options: { config: mask } })).toThrow("fix: write 'transforms': 'mask'");
  expect(pipeline({ options: { config: { ...mask, transforms: 'mask' } } }).capture).toMatchObject(mask);
});
