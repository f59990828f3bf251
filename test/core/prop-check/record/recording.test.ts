import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { Chart, Duration } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import {
  Checkpoints,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  PyTorch,
  TrainingFiles,
  TrainingJob,
} from '../../../../src';
import { parseProgramRecord } from '../../../../src/core/manifests/program-record';
import { declareShop, memory, ShopEdits, storage } from '../../../cli/check/program/shop';

const commentsOf = (edits: ShopEdits) =>
  declareShop(edits)
    .synthYaml()
    .match(/^# cdk8s-data .*/gm)!
    .join('\n');

test('the record is only in comments, so the objects are the same without it', () => {
  const app = declareShop();
  const yaml = app.synthYaml();
  expect(parseProgramRecord(yaml)!.objects.length).toBeGreaterThan(20);
  expect(parseAllDocuments(yaml).map((document) => document.toJS())).toEqual(app.charts[0].toJson());
  expect(app.synthYaml()).toBe(yaml);
});

test("it has the program's calls, and not those that the library makes for them", () => {
  expect(parseProgramRecord(declareShop().synthYaml())!.calls).toEqual([
    {
      construct: 'Platform',
      props: { '()': 'Platform.onPrem()', 'kubernetesVersion': "'1.34'", 'zones': ["'a'", "'b'", "'c'"] },
    },
    {
      construct: 'KafkaCluster shop/events',
      props: {
        guarantees: { survives: 'Failure.ZONE' },
        replicas: '3',
        resources: { memory: { request: 'Size.gibibytes(8)' } },
        storage: { '()': 'DataStorage.persistent(Size.gibibytes(100))' },
        version: { '()': "KafkaVersion.of('4.2.0')" },
      },
      uses: ['Platform'],
    },
    { construct: 'KafkaCluster shop/events', methods: ["addTopic('orders')"], props: { partitions: '12' } },
    { construct: 'KafkaCluster shop/events', methods: ["addTopic('orders')", 'grantProduce(web)'] },
    { construct: 'KafkaCluster shop/events', methods: ["addTopic('audit')"], props: { partitions: '3' } },
  ]);
});

test.each<[string, (secret: string) => Partial<KafkaClusterProps>]>([
  ['a variable', (secret) => ({ pods: { environment: { LDAP_PASSWORD: secret } } })],
  ['a URL', (secret) => ({ pods: { environment: { AUDIT: `https://admin:${secret}@audit.example.com` } } })],
  [
    'an option',
    (secret) => ({ pods: { sidecars: [{ name: 'audit', image: 'audit:1', args: ['--password', secret] }] } }),
  ],
  ['a long text', (secret) => ({ pods: { environment: { NOTE: `${'x '.repeat(200)}password=${secret}` } } })],
])('the calls have neither a password in %s nor its hash', (_, props) => {
  const callsWith = (secret: string) => parseProgramRecord(commentsOf({ kafka: props(secret) }))!.calls;
  expect(callsWith('hunter2')).toEqual(callsWith('swordfish'));
});

test('the further props of a subclass are not recorded', () => {
  class CompanyKafka extends KafkaCluster {}
  const props = { version: KafkaVersion.V4_3_1, replicas: 3, ...storage(10), owner: 'hunter2' };
  const comments = commentsOf({ more: ({ chart }) => new CompanyKafka(chart, 'logs', props) });
  expect(comments).toContain('{"construct":"KafkaCluster shop/logs","props":');
  expect(comments).not.toContain('hunter2');
});

test('the order of props and empty options change nothing, so that other languages write the same', () => {
  const declare = (config: Record<string, string>, options?: object) =>
    commentsOf({
      more: ({ events, web }) => events.addTopic('logs', { partitions: 1, config }).grantProduce(web, options),
    });
  expect(declare({ 'retention.ms': '60000', 'segment.ms': '60000' }, {})).toBe(
    declare({ 'segment.ms': '60000', 'retention.ms': '60000' }),
  );
});

test('the folders of the machine are not recorded', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  writeFileSync(join(folder, 'train.py'), 'print(1)\n');
  const train = (chart: Chart) =>
    new TrainingJob(chart, 'train', {
      framework: PyTorch.distributed({ nodes: 1 }),
      image: 'registry.example.com/train:1',
      command: ['torchrun', 'train.py'],
      run: 'r1',
      files: [TrainingFiles.fromDirectory(folder)],
      ...memory(8),
      checkpoints: Checkpoints.claim('runs', { every: Duration.minutes(10), takes: Duration.seconds(20) }),
    });
  const comments = commentsOf({ more: ({ chart }) => train(chart) });
  rmSync(folder, { recursive: true });
  expect(comments).toContain('TrainingFiles.fromDirectory(<...>)');
  expect(comments).not.toContain(folder);
});

test('a text can neither end its comment nor be a template for Helm', () => {
  const comments = commentsOf({ kafka: { pods: { environment: { NOTE: '{{ é }}\u2028\nkind: Secret' } } } });
  expect(comments).not.toMatch(/\{\{|[^\n -~]/);
  expect(parseProgramRecord(comments)!.calls[1].props).toMatchObject({
    pods: { environment: { NOTE: "'{{ é }}\u2028\\nkind: Secret'" } },
  });
});
