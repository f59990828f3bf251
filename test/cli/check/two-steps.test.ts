import { App, Chart } from 'cdk8s';
import { orders } from './orders';
import { KafkaVersion } from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { ChangeClass } from '../../../src/cli/check/risk/change-class';
import { decideVerdict } from '../../../src/cli/check/verdict';
import { ComponentPlan } from '../../../src/core/plan';
import { BuiltinWorkload } from '../../../src/render/builtin/builtin-workload';
import { cassandra } from '../../fixtures/plans';

/** Returns the worst class of each change between successive manifests. */
function worst(...states: any[][]): (string | undefined)[] {
  return states.slice(1).map((state, i) => decideVerdict(compareManifests(states[i], state), []).worst);
}

/** Returns the manifests of a ring, an example of another system than Kafka. */
function ring(change: Partial<ComponentPlan>): any[] {
  const plan = cassandra();
  const chart = new Chart(new App(), 'chart');
  new BuiltinWorkload(chart, {
    ...plan,
    components: plan.components.map((component) => ({ ...component, ...change })),
  });
  return chart.toJson();
}

test('removing a member of a ring needs two changes', () => {
  expect(worst(ring({ replicas: 4 }), ring({ replicas: 3 }))).toEqual(['destroys data']);
  expect(worst(ring({ replicas: 4 }), ring({ replicas: 4, draining: [3] }), ring({ replicas: 3 }))).toEqual([
    'needs two steps',
    'in place',
  ]);
});

test('removing more members of a ring than were drained destroys data', () => {
  expect(worst(ring({ replicas: 5, draining: [4] }), ring({ replicas: 3 }))).toEqual(['destroys data']);
});

test('removing Kafka brokers needs two changes', () => {
  const six = orders({ replicas: 6 });
  expect(worst(six, orders({ replicas: 3 }))).toEqual(['destroys data']);
  expect(worst(six, orders({ replicas: 6, draining: [5] }), orders({ replicas: 3 }))).toEqual([
    'data movement',
    'destroys data',
  ]);
  expect(worst(six, orders({ replicas: 6, draining: [3, 4, 5] }), orders({ replicas: 3 }))).toEqual([
    'data movement',
    'rolling restart',
  ]);
});

test('moving the quorum of Kafka to another component destroys data', () => {
  const rules = (was: any[], is: any[]) =>
    compareManifests(was, is)
      .filter((finding) => finding.class === ChangeClass.DESTROYS_DATA)
      .map(({ rule, object }) => `${rule} ${object.name}`);
  const [combined, dedicated] = [orders({ combined: true }), orders()];
  expect(rules(combined, dedicated)).toEqual(['change/founded-again events-controller']);
  expect(rules(dedicated, combined)).toEqual([
    'change/founded-again events-broker',
    'change/removed-state events-controller',
  ]);
});

test('an upgrade of Kafka needs two changes', () => {
  const [old, now] = [KafkaVersion.V4_2_0, KafkaVersion.V4_3_1];
  expect(worst(orders({ version: old }), orders({ version: now }))).toEqual(['needs two steps']);
  expect(
    worst(orders({ version: old }), orders({ version: now, metadataVersion: '4.2' }), orders({ version: now })),
  ).toEqual(['rolling restart', 'in place']);
});

test('Kafka can be downgraded until its metadata is upgraded', () => {
  const [old, now] = [KafkaVersion.V4_2_0, KafkaVersion.V4_3_1];
  expect(worst(orders({ version: now, metadataVersion: '4.2' }), orders({ version: old }))).toEqual([
    'rolling restart',
  ]);
  expect(worst(orders({ version: now }), orders({ version: old }))).toEqual(['needs two steps']);
});
