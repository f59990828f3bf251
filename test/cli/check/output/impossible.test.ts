import { KafkaVersion } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { formatGithubReport } from '../../../../src/cli/check/output/github';
import { formatJsonReport } from '../../../../src/cli/check/output/json';
import { formatMarkdownReport } from '../../../../src/cli/check/output/markdown';
import { reportOfObjects } from '../../../../src/cli/check/output/report';
import { formatTextReport } from '../../../../src/cli/check/output/text';
import { ChangeClass } from '../../../../src/cli/check/risk/change-class';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { CASES } from '../all-cases';
import { kafka, object, ofEvents, ours, remembering, statefulSet, stored, volume } from '../objects';
import { orders } from '../orders';

const topic = (spec: object) => ofEvents('KafkaTopic', 'orders', { partitions: 12, replicas: 3, ...spec });
const verdictOf = (before: any[], after: any[], allowed: string[] = []) =>
  decideVerdict(compareManifests(before, after), allowed);
const textOf = (before: any[], after: any[], allowed?: string[]) =>
  formatTextReport(reportOfObjects(verdictOf(before, after, allowed)), []);

test('fewer partitions are impossible in each output for people, and JSON keeps the class', () => {
  const verdict = verdictOf([topic({})], [topic({ partitions: 6 })]);
  const outputs = [
    formatTextReport(reportOfObjects(verdict), []),
    formatMarkdownReport(reportOfObjects(verdict), 'dist', []),
    formatGithubReport(verdict, false, new Set()),
  ];
  for (const output of outputs) {
    expect(output).toMatch(/impossible (\(change\/ignored|\| )/);
    expect(output).toContain('must not be applied unchanged: impossible');
    expect(output).not.toContain('two steps');
  }
  expect(JSON.parse(formatJsonReport(verdict, 'old', 'new', [], []))).toMatchObject({
    exitCode: 1,
    worst: 'needs two steps',
    findings: [{ class: 'needs two steps' }],
  });
});

test('the summary counts impossible changes apart, and concludes from those that are not let through', () => {
  const before = [topic({}), statefulSet()];
  const after = [topic({ partitions: 6 }), statefulSet({ spec: { replicas: 2 } })];
  expect(textOf(before, after)).toMatch(
    /^must not be applied unchanged: impossible\n[^]*\n1 impossible, 1 needs two steps\n$/,
  );
  expect(textOf(before, after, ['change/ignored'])).toContain('must not be applied unchanged: needs two steps');
  expect(textOf(before, [after[0]])).toContain('must not be applied unchanged: destroys data');
});

const custom = (apiVersion: string, kind: string) => (spec: object) => object(apiVersion, kind, 'db', { spec });
const cnpg = custom('postgresql.cnpg.io/v1', 'Cluster');
const database = custom('postgresql.cnpg.io/v1', 'Database');
const confluentTopic = custom('platform.confluent.io/v1beta1', 'KafkaTopic');
const k8ssandra = (cassandra: object) =>
  custom(
    'k8ssandra.io/v1alpha1',
    'K8ssandraCluster',
  )({ cassandra: { datacenters: [{ metadata: { name: 'a' } }], ...cassandra } });
const flink = (maximum: string) =>
  custom(
    'flink.apache.org/v1beta1',
    'FlinkDeployment',
  )({
    job: { upgradeMode: 'savepoint' },
    flinkConfiguration: { 'pipeline.max-parallelism': maximum },
  });
const racks = (names: string) => ours({ annotations: { 'cdk8s-data/fixed.racks': names } });

test.each<[string, any, any, string]>([
  ['a topic is renamed', topic({}), topic({ topicName: 'sales' }), 'impossible'],
  ['a topic gets more copies without Cruise Control', topic({}), topic({ replicas: 4 }), 'needs two steps'],
  [
    "Confluent's topic loses partitions",
    confluentTopic({ partitionCount: 6 }),
    confluentTopic({ partitionCount: 3 }),
    'impossible',
  ],
  [
    "Confluent's topic gains partitions",
    confluentTopic({ partitionCount: 3 }),
    confluentTopic({ partitionCount: 6 }),
    'needs two steps',
  ],
  ['the volumes of a pool shrink', stored(volume()), stored(volume({ size: '1Gi' })), 'impossible'],
  ['racks change', racks('a b c'), racks('a b'), 'impossible'],
  [
    'Kafka goes back over a change of its metadata',
    remembering('4.3.1', '4.3'),
    remembering('4.2.0', '4.2'),
    'impossible',
  ],
  ['Kafka goes back with the same format', remembering('4.2.0', '4.2'), remembering('4.1.0', '4.1'), 'needs two steps'],
  ['only its metadata version is lowered', kafka(), kafka({ metadataVersion: '4.2' }), 'impossible'],
  [
    'the volumes of PostgreSQL shrink',
    cnpg({ storage: { size: '2Gi' } }),
    cnpg({ storage: { size: '1Gi' } }),
    'impossible',
  ],
  [
    'they get another class',
    cnpg({ storage: { storageClass: 'a' } }),
    cnpg({ storage: { storageClass: 'b' } }),
    'needs two steps',
  ],
  ['a database gets another locale', database({ locale: 'C' }), database({ locale: 'de_DE' }), 'impossible'],
  ['Cassandra gets another name', k8ssandra({ clusterName: 'a' }), k8ssandra({ clusterName: 'b' }), 'impossible'],
  ['Cassandra goes back', k8ssandra({ serverVersion: '5.0.4' }), k8ssandra({ serverVersion: '4.1.8' }), 'impossible'],
  ['a Flink job gets another maximum parallelism', flink('128'), flink('256'), 'impossible'],
])('%s', (_, before, after, conclusion) => {
  expect(textOf([before], [after])).toContain(`must not be applied unchanged: ${conclusion}\n`);
});

test('an upgrade of Kafka together with its metadata still needs two steps', () => {
  expect(textOf(orders({ version: KafkaVersion.V4_2_0 }), orders())).toContain('unchanged: needs two steps');
});

test('only findings of the class "needs two steps" are impossible', () => {
  const impossible = Object.values(CASES)
    .flat()
    .flatMap(({ before, after }) => compareManifests(before, after))
    .filter((finding) => finding.impossible);
  expect(new Set(impossible.map((finding) => finding.class))).toEqual(new Set([ChangeClass.TWO_STEPS]));
});
