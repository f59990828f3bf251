import { apart, budget, NODE, resource, SERVES, spread, statefulSet, systemOf, verdictsOf, ZONE } from './manifests';
import { exported, node, NODES, pod, pods } from './running';
import { surveyManifests } from '../../../src/cli/model/survey';
import { run } from '../../../src/cli/survives/cli';
import { htmlPage } from '../../../src/cli/survives/page/page';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Folders } from '../check/folders';

const ETCD = [statefulSet('db', 'etcd', { replicas: 3, pod: spread(ZONE, { app: 'db' }) }), budget('db')];
const ALL_STOP = 'stops stops stops stops stops';

function kafka(replicas: number): KubeObject[] {
  const env = { KAFKA_DEFAULT_REPLICATION_FACTOR: '3', KAFKA_MIN_INSYNC_REPLICAS: '2', KAFKA_BROKER_RACK: 'zone' };
  return [statefulSet('db', 'kafka', { replicas, env, pod: spread(ZONE, { app: 'db' }) }), budget('db')];
}

function cloudNativePg(ready: string): KubeObject {
  const spec = {
    instances: 3,
    primaryUpdateMethod: 'switchover',
    postgresql: { synchronous: { method: 'any', number: 1, failoverQuorum: true } },
  };
  return exported(resource('postgresql.cnpg.io/v1/Cluster', 'db', spec), {
    conditions: [{ type: 'Ready', status: ready }],
  });
}

test.each([
  ['all members are Ready', pods('db', 'abc'), 'serves', SERVES],
  ['one is not Ready', pods('db', 'Abc'), 'serves', 'pauses stops blocked pauses stops'],
  ['one has no node', pods('db', 'ab-'), 'serves', 'pauses stops blocked pauses stops'],
  ['one was not created', pods('db', 'ab'), 'serves', 'pauses stops blocked pauses stops'],
  ['two share a node', pods('db', 'aab'), 'serves', 'pauses stops serves serves serves'],
  ['two are not Ready', pods('db', 'ABc'), 'stops-until-repaired', ALL_STOP],
  ['none has a node', pods('db', '---'), 'stops-until-repaired', ALL_STOP],
])('a quorum in which %s', (_, members, present, verdicts) => {
  const system = systemOf(...ETCD, ...NODES, ...members);
  expect([system.present?.verdict, verdictsOf(system)]).toEqual([present, verdicts]);
});

test('a member that is being deleted, or whose node is lost, is down although it shows Ready', () => {
  const members = [
    pod('db-0', 'a', true, { deletionTimestamp: '2027-01-01T00:00:00Z' }),
    ...pods('db', 'abc').slice(1),
  ];
  const nodes = [node('a'), node('b', 'zone-b', 'Unknown'), node('c')];
  expect(systemOf(...ETCD, ...nodes, ...members).present?.notReady).toEqual(['db-0', 'db-1']);
});

test('the reason names the members that are down, and the change is to repair them', () => {
  expect(systemOf(...ETCD, ...NODES, ...pods('db', 'Abc')).events['node-loss']).toMatchObject({
    reason: expect.stringMatching(/there is no majority.*; db-0 is down already$/),
    change: expect.stringContaining('repair the members that are down'),
  });
});

test('the node of a member that is down may be drained, and those of the others may not', () => {
  const system = systemOf(...ETCD, ...NODES, ...pods('db', 'Abc'));
  const draining = (drainedNode: string) => system.whatIf({ drainedNode }, system.running);
  expect(draining('a').verdict).toBe('serves');
  expect(draining('b').reason).toBe('the PDB is used up by db-0, which is not Ready');
});

test.each([['one'], [null]])('a spread constraint does not help if all nodes have the zone %s', (zone) => {
  const { events } = systemOf(...ETCD, ...[...'abc'].map((name) => node(name, zone)), ...pods('db', 'abc'));
  expect(events['zone-loss']).toMatchObject({
    verdict: 'stops-until-repaired',
    reason: expect.stringContaining('all members run in one zone'),
  });
});

test('without Nodes, the scheduling rules decide the loss of a zone, with the members that are down', () => {
  const zoneLoss = (nodes: string) => systemOf(...ETCD, ...pods('db', nodes)).events['zone-loss'].verdict;
  expect(['abc', 'Abc'].map(zoneLoss)).toEqual(['serves', 'stops-until-repaired']);
});

test('brokers that wait for a lost zone hold one copy of each partition', () => {
  expect(systemOf(...kafka(6), ...NODES, ...pods('db', 'ab-ab-')).present?.verdict).toBe('serves');
});

test('a replica that is down loses no writes when another node fails that has no member', () => {
  const sidecars = [{ name: 'sentinel', image: 'valkey' }];
  const valkey = statefulSet('db', 'valkey', { replicas: 3, sidecars, pod: apart(NODE, { app: 'db' }) });
  const system = systemOf(valkey, ...NODES, ...pods('db', 'Abc'));
  expect(system.whatIf({ lostNodes: ['a'] }, system.running).verdict).toBe('serves');
});

test("an operator's members have the names of their Pods, and the pods of its Jobs are none", () => {
  const joining = pod('db-4', 'c', true, { ownerReferences: [{ kind: 'Job', name: 'db-4-join' }] });
  const system = systemOf(cloudNativePg('False'), ...NODES, pod('db-2', 'a'), pod('db-10', 'b', false), joining);
  expect(system.present).toMatchObject({ verdict: 'stops-until-repaired', notReady: ['db-10', 'instance 3 of db'] });
});

test('the datacenter that K8ssandra has made is no second system', () => {
  const datacenters = [{ metadata: { name: 'dc' }, size: 3 }];
  const labels = { 'k8ssandra.io/cluster-name': 'db' };
  const system = systemOf(
    resource('k8ssandra.io/v1alpha1/K8ssandraCluster', 'db', { cassandra: { datacenters } }),
    resource('cassandra.datastax.com/v1beta1/CassandraDatacenter', 'dc', { size: 3 }, { labels }),
  );
  expect(system.objects).toEqual(['K8ssandraCluster/db', 'CassandraDatacenter/dc']);
});

test.each([
  ['the PDB that cass-operator has made does not block', [{ kind: 'CassandraDatacenter', name: 'dc' }], false],
  ["another PDB beside the operator's blocks", [], true],
])('%s a drain', (_, ownerReferences, isBlocked) => {
  const selector = { matchLabels: { 'cassandra.datastax.com/datacenter': 'dc' } };
  const system = systemOf(
    resource('k8ssandra.io/v1alpha1/K8ssandraCluster', 'db', {
      cassandra: { datacenters: [{ metadata: { name: 'dc' }, size: 3 }] },
    }),
    resource(
      'cassandra.datastax.com/v1beta1/CassandraDatacenter',
      'dc',
      { size: 3 },
      { labels: { 'k8ssandra.io/cluster-name': 'db' } },
    ),
    resource('policy/v1/PodDisruptionBudget', 'dc-pdb', { selector, minAvailable: 2 }, { ownerReferences }),
  );
  expect(JSON.stringify(system.events).includes('2 PDBs select the same server')).toBe(isBlocked);
});

test.each([
  ['StatefulSet/db', exported(ETCD[0], { readyReplicas: 2 })],
  ['Cluster/db', cloudNativePg('False')],
])('if %s is not ready and the input has no Pods, the verdicts are unknown', (name, object) => {
  expect(systemOf(object).events['node-loss']).toMatchObject({
    verdict: 'unknown',
    reason: `${name} is not ready, and the input lacks its Pods`,
  });
});

test('an export of a ready system without Pods is judged as manifests are', () => {
  expect(verdictsOf(systemOf(exported(ETCD[0], { readyReplicas: 3 }), ETCD[1]))).toBe(SERVES);
});

test.each(['Abc', '---'])('the page shows the members %s', (nodes) => {
  const report = surveyManifests({ objects: [...ETCD, ...NODES, ...pods('db', nodes)], notes: [] });
  expect(htmlPage(report, 'export')).toContain('down already');
});

describe('with two of three brokers down,', () => {
  const folders = new Folders();
  afterAll(() => folders.remove());
  const survives = (...words: string[]) =>
    run([folders.write('export.yaml', ...kafka(3), ...NODES, ...pods('db', 'ABc')), '--require', 'node', ...words]);

  test('--require fails', () => {
    const { exitCode, out } = survives();
    expect(exitCode).toBe(1);
    expect(out).toMatch(/as exported +stops until repaired +not Ready: db-0, db-1\n/);
    expect(out).not.toContain('serves');
  });

  test('--assume-healthy gives the answer for the manifests', () => {
    expect(survives('--assume-healthy').exitCode).toBe(0);
  });
});
