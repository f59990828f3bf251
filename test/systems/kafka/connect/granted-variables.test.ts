import { Testing } from 'cdk8s';
import { IConstruct } from 'constructs';
import { SINK, synth } from './declare';
import { KafkaConnect, ObjectStore, Risk, Rule } from '../../../../src';
import { Shop } from '../../../fixtures/shop';
import { errorOf, expectAcceptableError } from '../../../risks';

type Grant = (name: string, connector: IConstruct, options: { variablePrefix?: string }) => unknown;

const databases = (shop: Shop): Grant => {
  const db = shop.postgres('db');
  return (name, connector, options) => db.addDatabase(name).grantReadWrite(connector, options);
};
const keyspaces = (shop: Shop): Grant => {
  const db = shop.cassandra('db');
  return (name, connector, options) => db.addKeyspace(name).grantReadWrite(connector, options);
};
const servers =
  (shop: Shop): Grant =>
  (name, connector, options) =>
    shop.valkey(name).grantFullAccess(connector, options);
const buckets = (): Grant => (name, connector, options) =>
  ObjectStore.s3({ bucket: `shop-${name}` }).grantReadWrite(connector, options);

function shopWithWorkers() {
  const shop = new Shop();
  const connect = new KafkaConnect(shop, 'connect', { kafka: shop.kafka('events'), replicas: 2 });
  return { shop, sink: (name: string, target: string) => connect.addConnector(name, { ...SINK, config: { target } }) };
}

function twoSinks(system: (shop: Shop) => Grant, variable: string, secondTarget: string, variablePrefix?: string) {
  const { shop, sink } = shopWithWorkers();
  const grant = system(shop);
  grant('reports', sink('reports', `\${env:${variable}}`), {});
  grant('hr', sink('hr', secondTarget), { variablePrefix });
  return () => synth(shop).variables('Deployment', 'connect-worker');
}

describe('two sinks with different grants', () => {
  test.each([
    ['PGDATABASE', databases],
    ['CASSANDRA_KEYSPACE', keyspaces],
  ])("can't both use %s", (variable, system) => {
    expect(twoSinks(system, variable, `\${env:${variable}}`)).toThrow(
      new RegExp(
        `is 'reports' from the grant to .*reports, not 'hr'.*\n  fix: .*variablePrefix: 'HR_'.*env:HR_${variable}`,
      ),
    );
    expect(twoSinks(system, variable, `\${env:HR_${variable}}`, 'HR_')()).toMatchObject({
      [variable]: 'reports',
      [`HR_${variable}`]: 'hr',
    });
  });

  test.each([
    ['PGDATABASE', databases],
    ['VALKEY_HOST', servers],
    ['VALKEY_PASSWORD', servers],
    ['BUCKET_NAME', buckets],
  ])('need the prefix of %s in the config too', (variable, system) => {
    expect(twoSinks(system, variable, `\${env:${variable}}`, 'HR_')).toThrow(`fix: write \${env:HR_${variable}}`);
    expect(twoSinks(system, variable, `\${env:HR_${variable}}`, 'HR_')).not.toThrow();
  });

  test('may share the variables with equal values', () => {
    expect(twoSinks(databases, 'PGDATABASE', '${env:PGHOST}/hr')).not.toThrow();
  });
});

test('a connector with two databases gets the first, and one without a grant may use it', () => {
  const { shop, sink } = shopWithWorkers();
  const grant = databases(shop);
  const connector = sink('reports', '${env:PGDATABASE}');
  grant('reports', connector, {});
  grant('hr', connector, {});
  sink('other', '${env:PGDATABASE}');
  expect(() => Testing.synth(shop)).not.toThrow();
});

describe("a JDBC URL with a grant's host", () => {
  const URL = 'jdbc:postgresql://${env:HR_PGHOST}/hr';

  function synthSink(config: Record<string, string>, acceptedRisks: Risk[] = [], plaintext?: boolean) {
    const shop = new Shop();
    const connect = new KafkaConnect(shop, 'connect', { kafka: shop.kafka('events'), replicas: 2, acceptedRisks });
    const withoutTls = {
      acceptsPlaintext: true,
      acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'a service mesh')],
    };
    const database = shop.postgres('db', plaintext ? withoutTls : {}).addDatabase('hr');
    database.grantReadWrite(connect.addConnector('hr', { ...SINK, config }), { variablePrefix: 'HR_', plaintext });
    return synth(shop).variables('Deployment', 'connect-worker');
  }

  test.each(['', '?sslmode=require', '?ssl=true&sslmode=prefer'])('is refused with "%s"', (parameters) => {
    expectAcceptableError((risks) => synthSink({ url: URL + parameters }, risks), /JDBC ignores PGSSLMODE/);
  });

  test('verifies the server with the parameters of the error', () => {
    const [parameters] = /\?sslmode=\S+\}/.exec(errorOf(() => synthSink({ url: URL })))!;
    const variables = synthSink({ url: URL + parameters });
    expect(parameters.replace(/\$\{env:(\w+)\}/g, (_, name) => variables[name])).toBe(
      '?sslmode=verify-full&sslrootcert=/etc/postgresql/db/trust/ca.crt',
    );
  });

  test('needs no parameter with a setting of the driver, or with a grant without TLS', () => {
    expect(() => synthSink({ 'url': URL, 'connection.sslmode': 'verify-full' })).not.toThrow();
    expect(() => synthSink({ url: URL }, [], true)).not.toThrow();
  });
});
