import { App, Chart } from 'cdk8s';
import { golden } from './golden';
import { structuralFindings } from './structure';
import { WorkloadPlan } from '../../../src/core/plan';
import { BuiltinWorkload } from '../../../src/render/builtin/builtin-workload';
import { cache, cassandra, flink, kafka, postgres, training, zookeeper } from '../../fixtures/plans';

expect.addSnapshotSerializer({ test: (value) => typeof value === 'string', print: (value) => value as string });

function render(plan: WorkloadPlan): { workload: BuiltinWorkload; objects: any[] } {
  const chart = new Chart(new App(), 'chart');
  const workload = new BuiltinWorkload(chart, plan);
  return { workload, objects: chart.toJson() };
}

/** Secrets that the renderer does not create, such as those with certificates and passwords. */
const SECRETS = [
  'events-controller-tls',
  'events-broker-tls',
  'events-admin-tls',
  'profiles-node-tls',
  'ledger-passwords',
  'registry',
  'model-registry',
];

describe.each([
  ['a log with two components, two quorums and zones that are read from the node', kafka],
  ['a ring over three zones that are read from a pod label', cassandra],
  ['a primary with standbys that an agent elects', postgres],
  ['voters with two disks each', zookeeper],
  ['a cache without persistent state, with additions of the user', cache],
  ['a leader with a standby, and stateless workers', flink],
  ['a gang of training workers', training],
])('%s', (_, fixture) => {
  const plan = fixture();

  test('matches the snapshot', () => {
    expect(golden(render(plan).objects)).toMatchSnapshot();
  });

  test('has consistent objects', () => {
    expect(
      structuralFindings(render(plan).objects, {
        externalSecrets: SECRETS,
        external: ['fraud-savepoint-r8', 'images'],
        kubernetesMinor: plan.site.kubernetesMinor,
      }),
    ).toEqual([]);
  });

  test('contains the name of the system only where the plan does', () => {
    expect(
      JSON.stringify(render({ ...fixture(), system: 'thing' }).objects.map(({ kind, metadata }) => [kind, metadata])),
    ).not.toContain(plan.system);
  });

  test('gives the same plan when it is read back', () => {
    expect(render(plan).workload.readBack()).toEqual(plan);
  });

  test('is rendered identically each time', () => {
    expect(JSON.stringify(render(fixture()).objects)).toEqual(JSON.stringify(render(fixture()).objects));
  });
});
