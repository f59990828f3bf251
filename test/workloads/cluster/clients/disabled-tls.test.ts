import { ApiObject, Chart, Testing } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { KafkaCluster, PostgresCluster, Risk, Rule, ServerCa, ValkeyCluster } from '../../../../src';
import { warningsOf } from '../../../warnings';
import { cassandra, deployment, kafka, postgres, shop, valkey } from '../../grantees/shop';

type Grant = (chart: Chart, web: ApiObject) => unknown;
/** The variables of a container, or its command. */
type Settings = Record<string, string> | string[];

const ACCEPTS_PLAINTEXT = {
  acceptsPlaintext: true,
  acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'the chart has no setting for TLS')],
};
const existing = (chart: Chart) => ({
  ca: ServerCa.publicRoots(),
  login: { secret: Secret.fromSecretName(chart, 'login', 'login') },
});

const GRANTS = {
  valkey: (chart, web) => valkey(chart).grantFullAccess(web),
  postgres: (chart, web) => postgres(chart).addDatabase('shop').grantReadWrite(web),
  kafka: (chart, web) => kafka(chart).addTopic('orders', { partitions: 1 }).grantProduce(web),
  cassandra: (chart, web) => cassandra(chart).addKeyspace('shop').grantRead(web),
  existingValkey: (chart, web) =>
    ValkeyCluster.existing(chart, 'cache', { host: 'a.example.com', ...existing(chart) }).grantFullAccess(web),
  existingPostgres: (chart, web) =>
    PostgresCluster.existing(chart, 'db', { host: 'a.example.com', ...existing(chart) })
      .addDatabase('shop')
      .grantReadWrite(web),
  existingKafka: (chart, web) =>
    KafkaCluster.existing(chart, 'events', { bootstrapServers: 'a.example.com:9096', ...existing(chart) })
      .addTopic('orders', { partitions: 1 })
      .grantProduce(web),
} satisfies Record<string, Grant>;

function containerWarnings(grant: Grant, fields: object, chart = shop()): string[] {
  const web = deployment(chart, 'web', { containers: [{ name: 'main', image: 'web:1', ...fields }] });
  return warningsOf(() => {
    grant(chart, web);
    Testing.synth(chart);
  }).filter((warning) => warning.includes('turns TLS off'));
}

function warnings(grant: Grant, settings: Settings): string[] {
  const env = Object.entries(settings).map(([name, value]) => ({ name, value }));
  return containerWarnings(grant, Array.isArray(settings) ? { command: settings } : { env });
}

/** Returns the settings with the change that a warning asks for. */
function withFix(settings: Settings, warning: string): Settings {
  const [, off, on] = / off with (.+) in .*\n {2}fix: write (.+), with the files/.exec(warning)!;
  if (Array.isArray(settings)) return settings.map((word) => word.replace(off, on));
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}`.replace(off, on));
  return Object.fromEntries(lines.map((line) => line.split(/=(.*)/s)));
}

test.each<[keyof typeof GRANTS, Settings]>([
  ['valkey', { REDIS_URL: 'redis://:$(VALKEY_PASSWORD)@cache.shop.svc.cluster.local:6379/0' }],
  ['valkey', { BROKER: 'redis://$(VALKEY_HOST):6379' }],
  ['valkey', { SESSION_PATH: 'tcp://cache:6379?auth=a', SMTP_TLS: 'true' }],
  ['valkey', { SPRING_DATA_REDIS_HOST: 'cache.shop', SPRING_DATA_REDIS_SSL_ENABLED: 'false' }],
  ['valkey', ['worker', '--broker=valkey://cache']],
  ['postgres', { DATABASE_URL: 'jdbc:postgresql://db-rw:5432/shop?user=a&sslmode=disable' }],
  ['postgres', { DSN: 'Host=db-rw.shop.svc;SSL Mode=Disable' }],
  ['postgres', { GF_DATABASE_HOST: 'db-rw:5432', GF_DATABASE_SSL_MODE: 'disable' }],
  ['postgres', ['sh', '-c', 'psql "host=$PGHOST sslmode=disable"']],
  [
    'kafka',
    { KAFKA_BOOTSTRAP_SERVERS: 'other:9092,events.shop.svc:9093', KAFKA_PROPERTIES_SECURITY_PROTOCOL: 'PLAINTEXT' },
  ],
  ['kafka', { BROKERS: 'PLAINTEXT://events:9093' }],
  ['kafka', ['kcat', '-b', 'events:9094', '-X', 'security.protocol=sasl_plaintext']],
  ['cassandra', { CASSANDRA_USE_SSL: 'false' }],
  ['existingValkey', { REDIS_URL: 'redis://a.example.com' }],
  ['existingPostgres', { DB_HOST: 'a.example.com', DB_SSLMODE: 'disable' }],
  ['existingKafka', { BOOTSTRAP_SERVERS: 'a.example.com:9096', SECURITY_PROTOCOL: 'SASL_PLAINTEXT' }],
])('a client of %s with %j causes a warning, whose fix ends it', (system, settings) => {
  const printed = warnings(GRANTS[system], settings);
  expect(printed).toHaveLength(1);
  expect(warnings(GRANTS[system], withFix(settings, printed[0]))).toEqual([]);
});

test.each<[keyof typeof GRANTS, Settings]>([
  [
    'valkey',
    { A: 'redis://other:6379/cache', B: 'redis://cache.other.svc', C: 'redis://cache@cache-2', D: 'http://cache' },
  ],
  ['valkey', { REDIS_URL: 'redis://cache', REDIS_TLS: 'true', OTHER: 'redis://cache?ssl=true' }],
  ['valkey', ['valkey-cli', '--tls', '-u', 'redis://cache']],
  ['valkey', { APP_SSL: 'false', APP_CACHE_HOST: 'cache', VALKEY_TLS_VERIFY: 'false' }],
  ['postgres', { LEGACY_HOST: 'legacy', LEGACY_SSLMODE: 'disable' }],
  ['postgres', ['copy', 'postgres://legacy/a?sslmode=disable', 'postgres://db-rw/a']],
  ['postgres', ['sh', '-c', 'psql "host=legacy sslmode=disable" && psql host=db-rw']],
  ['kafka', ['kcat', '-b', 'legacy:9092', '-t', 'events', '-X', 'security.protocol=PLAINTEXT']],
])('a client of %s with %j causes none', (system, settings) => {
  expect(warnings(GRANTS[system], settings)).toEqual([]);
});

test('the warning has no password, and its fix for a client without TLS works', () => {
  const url = (host: string) => ({ REDIS_URL: `redis://web:secret@${host}:6379` });
  expect(warnings(GRANTS.valkey, url('cache'))).toEqual([
    'shop/cache: Deployment web: its container main turns TLS off with redis:// in the variable REDIS_URL, but cache.shop.svc is declared ' +
      'with TLS only\n  fix: write rediss://, with the files in /etc/valkey/cache. If the client has no TLS, write acceptsPlaintext: true and ' +
      "acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'the chart has no setting for TLS')] on the cluster, and connect to plaintextHost",
  ]);
  const grant: Grant = (chart, web) => valkey(chart, ACCEPTS_PLAINTEXT).grantFullAccess(web);
  expect(warnings(grant, url('cache'))).toEqual([expect.stringMatching(/no TLS, connect to plaintextHost$/)]);
  expect(warnings(grant, url(valkey(shop(), ACCEPTS_PLAINTEXT).plaintextHost))).toEqual([]);
});

test('a PostgreSQL that accepts plaintext causes no warning', () => {
  const grant: Grant = (chart, web) => postgres(chart, ACCEPTS_PLAINTEXT).addDatabase('shop').grantReadWrite(web);
  expect(warnings(grant, { DB_HOST: 'db-rw', DB_SSLMODE: 'disable' })).toEqual([]);
});

test.each([
  ['ConfigMap', 'configMapRef', (text: string) => text],
  ['Secret', 'secretRef', (text: string) => Buffer.from(text).toString('base64')],
])('the variables of a %s count, unless the grant replaces them', (kind, reference, encode) => {
  const imported = (name: string, value: string) => {
    const chart = shop();
    new ApiObject(chart, 'env', { apiVersion: 'v1', kind, metadata: { name: 'env' }, data: { [name]: encode(value) } });
    return containerWarnings(GRANTS.postgres, { envFrom: [{ [reference]: { name: 'env' } }] }, chart);
  };
  expect(imported('DATABASE_URL', 'postgres://db-rw/shop?sslmode=disable')).toHaveLength(1);
  expect(imported('PGSSLMODE', 'disable')).toEqual([]);
});
