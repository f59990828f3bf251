import { synthSql, variableOf } from './sql/declare';
import { FlinkApplication, FlinkJarDownload, FlinkJars, FlinkOperator, FlinkVersion } from '../../../src';
import { errorOf, expectAcceptableError } from '../../risks';
import { complaint } from '../../workloads/stream/declare';

const KAFKA = FlinkJars.kafka('5.0.0-2.2');
const POSTGRES = FlinkJars.postgres('4.1.0-2.2');
const OWN = { url: 'http://repo.example.com:8081/shop.jar', sha256: 'A'.repeat(64) };

test('the jars of a version never change, because installed Jobs have them', () => {
  expect([...KAFKA, ...POSTGRES]).toMatchSnapshot();
});

test('a mirror has the paths and checksums of Maven Central', () => {
  expect(FlinkJars.kafka('5.0.0-2.2', { repository: 'https://nexus.example.com/central/' })).toEqual([
    { ...KAFKA[0], url: KAFKA[0].url.replace('repo1.maven.org/maven2', 'nexus.example.com/central') },
  ]);
});

test('leaders and workers download the jars before their usual command', () => {
  const without = synthSql({ jars: [] });
  const withJars = synthSql({ jars: [OWN] });
  for (const component of ['leader', 'worker'] as const) {
    const [shell, ...script] = without[component].command;
    expect(withJars[component].command).toEqual([shell, '/run/member/files/add-jars.sh', ...script]);
    expect(variableOf(withJars[component], 'PLUGINS').value).toBe(`${'a'.repeat(64)} ${OWN.url}\n`);
  }
  expect(JSON.stringify(without.objects)).not.toMatch(/add-jars|plugins\.sh|"PLUGINS/);
});

test('with egress rules, leaders and workers may connect to the ports of the jars', () => {
  const { objects } = synthSql({ jars: [OWN] }, undefined, { egress: {} });
  const allowing = objects.filter(({ spec }) =>
    spec?.egress?.some(({ to, ports }: any) => to === undefined && ports[0].port === 8081),
  );
  expect(allowing.map(({ metadata }) => metadata.name)).toEqual(['totals-leader-egress', 'totals-worker-egress']);
});

test.each<[string, () => unknown, string]>([
  [
    'an unknown version',
    () => FlinkJars.kafka('toString'),
    "fix: FlinkJars.kafka('5.0.0-2.2')\n  or:  { url, sha256 }",
  ],
  [
    'a mirror with a login',
    () => FlinkJars.postgres('4.1.0-2.2', { repository: 'https://me:pw@nexus.example.com' }),
    'FlinkJars.postgres: repository: it must be an HTTP or HTTPS address without a password',
  ],
  [
    'an archive',
    () => synthSql({ jars: [{ ...OWN, url: 'https://a.example.com/b.zip' }] }),
    'a file that ends in .jar',
  ],
  ['a jar without a checksum', () => synthSql({ jars: [{ ...OWN, sha256: '' }] }), 'shop/totals: jars[0].sha256'],
  [
    'a jar with the operator',
    () =>
      synthSql({ jars: KAFKA, version: FlinkVersion.of('2.2.1') }, () => ({
        release: undefined,
        operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }),
      })),
    "jars: the operator's pods can't download jars",
  ],
])('%s is refused', (_, declare, message) => {
  expect(complaint(declare)).toContain(message);
});

describe('the official image', () => {
  const image = 'flink:2.3.0';
  const INSERT = 'INSERT INTO z VALUES (1);';
  const TOPIC = "CREATE TABLE a (id INT) WITH ('format' = 'json') LIKE `events/orders`;";
  const DATABASE = "CREATE TABLE b WITH ('connector' = 'jdbc', 'url' = 'jdbc:postgresql://a/b', 'table-name' = 'b');";

  test.each<[string, FlinkJarDownload[], string, FlinkJarDownload[]]>([
    [TOPIC, [], "lacks the connector 'kafka'\n  fix: add [...FlinkJars.kafka('5.0.0-2.2')] to jars", KAFKA],
    [
      TOPIC + DATABASE,
      [...KAFKA, POSTGRES[0]],
      "lacks the connector 'jdbc'\n  fix: add [...FlinkJars.postgres('4.1.0-2.2')]",
      [...KAFKA, ...POSTGRES],
    ],
    [TOPIC.replace('json', 'avro'), KAFKA, "lacks the format 'avro'\n  fix: add [{ url, sha256 }]", [...KAFKA, OWN]],
    ["CREATE CATALOG lake WITH ('type' = 'iceberg');", [], "lacks the catalog type 'iceberg'", [OWN]],
    ["CREATE FUNCTION rate AS 'shop.Rate';", [], 'lacks the class of the function rate', [OWN]],
  ])('needs jars for %s', (definitions, tooFew, message, jars) => {
    const statements = definitions + INSERT;
    expect(() => synthSql({ image, statements, jars: tooFew })).toThrow(message);
    expect(synthSql({ image, statements, jars }).warnings).toEqual([]);
    expect(synthSql({ statements }).warnings).toEqual([]);
  });

  test.each(['parquet', 'orc'])('needs Hadoop beside the jar of the format %s', (format) => {
    const statements = `CREATE TABLE z WITH ('connector' = 'filesystem', 'path' = '/a', 'format' = '${format}'); ${INSERT}`;
    const named = errorOf(() => synthSql({ image, statements })).match(/flink-sql-\w+|hadoop-client-\w+/g)!;
    expect(named).toEqual([`flink-sql-${format}`, 'hadoop-client-api', 'hadoop-client-runtime']);
    const jars = named.map((name, index) => ({
      url: `https://example.com/${name}.jar`,
      sha256: `${index}`.repeat(64),
    }));
    expectAcceptableError(
      (acceptedRisks) => synthSql({ image, statements, jars: jars.slice(0, 1) }, () => ({ acceptedRisks })),
      /lacks Hadoop/,
    );
    expect(synthSql({ image, statements, jars }).warnings).toEqual([]);
  });

  test('gets no advice to use jars for a later Flink', () => {
    expect(() =>
      synthSql({ image: 'flink:2.1.1', version: FlinkVersion.of('2.1.1'), statements: TOPIC + INSERT }),
    ).toThrow("lacks the connector 'kafka'\n  fix: add [{ url, sha256 }]");
  });

  test('has the connector for files, and the format CSV', () => {
    const statements = "CREATE TABLE a (id INT) WITH ('connector' = 'filesystem', 'path' = '/a', 'format' = 'csv');";
    expect(synthSql({ image, statements: statements + INSERT }).warnings).toEqual([]);
  });

  const options = { version: FlinkVersion.V2_3_0, image, jars: [OWN] };
  test.each([
    ['Python', FlinkApplication.python({ ...options, script: '/opt/a.py' })],
    [
      'Python',
      FlinkApplication.sql({ ...options, statements: `CREATE FUNCTION a AS 'a.b' LANGUAGE PYTHON; ${INSERT}` }),
    ],
    [
      'the jar local:///opt/flink/usrlib/a.jar',
      FlinkApplication.jar({ ...options, jar: 'local:///opt/flink/usrlib/a.jar' }),
    ],
  ])('lacks %s, whatever the jars are', (name, application) => {
    expectAcceptableError(
      (acceptedRisks) => synthSql({}, () => ({ application, acceptedRisks })),
      new RegExp(`lacks ${name}\n  fix: build an image`),
    );
  });
});
