import { App, Chart, Size } from 'cdk8s';
import { DataStorage, KafkaCluster, KafkaVersion, Platform } from '../../../src';
import { formatMessage, refuse } from '../../../src/core/guarantees/message';
import { inProgramLanguage } from '../../../src/core/guarantees/python';
import { addValidation } from '../../../src/core/guarantees/validation';
import { fixesOf, problemsOf } from '../../messages';
import { errorOf } from '../../risks';

const PROBLEM = { path: 'shop', what: 'size', problem: 'it is wrong', change: 'remove it' };
const KAFKA = { version: KafkaVersion.V4_3_1, replicas: 3, storage: DataStorage.persistent(Size.gibibytes(10)) };
const newChart = () => new Chart(new App(), 'shop', { namespace: 'shop' });

test.each([
  ['write replicas: 3, or remove it', ['replicas: 3', 'remove it']],
  ["keep the cluster's value, or write 'a, or b'", ["keep the cluster's value", "write 'a, or b'"]],
  ['write ca instead of plaintext', ['write ca instead of plaintext']],
])('each alternative of "%s" has a line', (change, fixes) => {
  expect(fixesOf(formatMessage({ ...PROBLEM, change }))).toEqual(fixes);
});

test("a synthesis lists the refusals of all checks, and then the errors of the user's validations", () => {
  const chart = newChart();
  addValidation(chart, () => refuse(PROBLEM));
  chart.node.addValidation({ validate: () => ['no team'] });
  addValidation(chart, () => refuse({ ...PROBLEM, what: 'name' }));
  expect(errorOf(() => App.of(chart).synthYaml())).toBe(
    'shop: size: it is wrong\n  fix: remove it\nshop: name: it is wrong\n  fix: remove it\n\n' +
      'Validation failed with the following errors:\n  [shop] no team',
  );
});

describe('one error lists the wrong values', () => {
  const propsIn = (declare: () => unknown) => problemsOf(errorOf(declare)).map((text) => text.split(': ')[1]);

  test('of a constructor', () => {
    const props = { ...KAFKA, replicas: 2.5, controllers: 0, config: { 'broker.id': '1' } };
    const listed = propsIn(() => new KafkaCluster(newChart(), 'events', props));
    expect(listed.sort()).toEqual(["config['broker.id']", 'controllers', 'replicas']);
  });

  test('of a factory', () => {
    expect(propsIn(() => Platform.eks({ region: 'eu-west-2a', storageClass: 'A B' }))).toEqual([
      'region',
      'storageClass',
    ]);
  });
});

describe('in Python', () => {
  beforeAll(() => (process.env.JSII_AGENT = 'Python/3.11.7'));
  afterAll(() => delete process.env.JSII_AGENT);

  // test/python/printed_fixes.py runs such code.
  test.each([
    ['guarantees: { keepsAcknowledgedWrites: false }', "guarantees={'keeps_acknowledged_writes': False}"],
    ["addTopic('a', { replicationFactor: 3 })", "add_topic('a', replication_factor=3)"],
    ["{ user: cluster.addUser('a') }", "user=cluster.add_user('a')"],
    ["new Chart(app, 'a', { namespace: 'b' })", "Chart(app, 'a', namespace='b')"],
    ["config: { clusterName: 'a', 'b.c': 'true' }", "config={'clusterName': 'a', 'b.c': 'true'}"],
    [
      "pods: { addedVolumes: [{ name: 'a', emptyDir: {} }] }",
      "pods={'added_volumes': [{'name': 'a', 'emptyDir': {}}]}",
    ],
    ['definitionsIn: chart', 'definitions_in=chart'],
    ["max_connections: '100'", "'max_connections': '100'"],
    ['Risk.limitedTo("spec.walStorage")', 'Risk.limited_to("spec.walStorage")'],
    ['remove pods.nodeSelector, and set spec.walStorage', 'remove pods.node_selector, and set spec.walStorage'],
    ['use volumeBindingMode: WaitForFirstConsumer', 'use volumeBindingMode: WaitForFirstConsumer'],
  ])('the fix %s is %s', (typescript, python) => {
    expect(fixesOf(inProgramLanguage(`a: b\n  fix: ${typescript}`))).toEqual([python]);
  });

  test('the path keeps its spelling, and the prop before the problem is no code', () => {
    expect(inProgramLanguage('myShop/myDb: minNodes: 3 nodes are too many')).toBe(
      'myShop/myDb: min_nodes: 3 nodes are too many',
    );
  });
});
