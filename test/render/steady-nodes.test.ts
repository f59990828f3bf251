import { App, Chart, Size } from 'cdk8s';
import {
  CassandraCluster,
  CassandraVersion,
  DataStorage,
  Failure,
  K8ssandraOperator,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresVersion,
  ValkeyCluster,
  ValkeyClusterProps,
  ValkeyVersion,
} from '../../src';
import { warningsOf } from '../workloads/training/declare';

const NO_GUARANTEES = { survives: Failure.NONE, servesDuringMaintenance: false };
const STAYS = 'karpenter.sh/do-not-disrupt';
const storage = DataStorage.persistent(Size.gibibytes(10));

function chartOn(steadyNodes?: boolean): Chart {
  const chart = new Chart(new App(), 'data', { namespace: 'data' });
  Platform.eks({ region: 'eu-central-1', storageClass: 'gp3', kubernetesVersion: '1.34', steadyNodes }).applyTo(chart);
  return chart;
}

function valkeyPod(props: Partial<ValkeyClusterProps>, chart = chartOn(true)): any {
  new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3, ...props });
  return chart.toJson().find(({ kind }) => kind === 'StatefulSet').spec.template;
}

function avoided({ spec }: any): string[] {
  const [term] = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms ?? [];
  return term?.matchExpressions.filter(({ operator }: any) => operator === 'NotIn').map(({ key }: any) => key) ?? [];
}

test('replicas avoid the spot nodes of node groups and of Karpenter, and their PDB lets it consolidate them', () => {
  const pod = valkeyPod({});
  expect(avoided(pod)).toEqual(['eks.amazonaws.com/capacityType', 'karpenter.sh/capacity-type']);
  expect(pod.metadata.annotations[STAYS]).toBeUndefined();
});

test('without the option they run anywhere', () => {
  expect(avoided(valkeyPod({}, chartOn()))).toEqual([]);
});

test('a cache without a volume and without guarantees runs anywhere', () => {
  const pod = valkeyPod({ replicas: 1, guarantees: NO_GUARANTEES });
  expect([avoided(pod), pod.metadata.annotations[STAYS]]).toEqual([[], undefined]);
});

test('a single PostgreSQL and its running backup are not consolidated, unlike the setup Job', () => {
  const chart = chartOn(true);
  const backup = { store: ObjectStore.s3({ bucket: 'backups', region: 'eu-central-1' }) };
  new PostgresCluster(chart, 'db', {
    version: PostgresVersion.V17,
    replicas: 1,
    storage,
    guarantees: NO_GUARANTEES,
    backup,
  }).addDatabase('orders');
  const annotation = (wanted: string) =>
    chart
      .toJson()
      .filter(({ kind }) => kind === wanted)
      .map(({ spec }) => (spec.jobTemplate?.spec ?? spec).template.metadata.annotations?.[STAYS]);
  expect([annotation('StatefulSet'), annotation('CronJob'), annotation('Job').filter(Boolean)]).toEqual([
    ['true'],
    ['true'],
    [],
  ]);
});

test('the annotation of the user wins', () => {
  expect(
    valkeyPod({ replicas: 1, storage, guarantees: NO_GUARANTEES, pods: { annotations: { [STAYS]: 'false' } } }).metadata
      .annotations[STAYS],
  ).toBe('false');
});

test('members that select spot nodes are refused, because they would stay pending', () => {
  expect(() => valkeyPod({ pods: { nodeSelector: { 'karpenter.sh/capacity-type': 'spot' } } })).toThrow(
    'data/cache: pods.nodeSelector: it selects spot nodes',
  );
});

test.each([
  [{}, true],
  [{ 'karpenter.sh/capacity-type': 'on-demand' }, false],
])('on k8ssandra-operator, members with the node selector %j get a warning: %s', (nodeSelector, warns) => {
  const operator = K8ssandraOperator.existing({ version: '1.32.5', watches: ['data'] });
  const declaring = () =>
    new CassandraCluster(chartOn(true), 'ring', {
      version: CassandraVersion.V5_0_9,
      replicas: 3,
      storage,
      operator,
      pods: { nodeSelector },
    });
  expect(warningsOf(declaring).includes("can't keep the members off spot nodes")).toBe(warns);
});
