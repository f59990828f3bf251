import { KafkaClusterProps } from '../../../../src';
import { declare } from '../../../systems/kafka/strimzi/declare';
import { evaluate } from '../cel';

const NAME = 'orders.events.scale-in-drained';
const kafka = (props: Partial<KafkaClusterProps>) => declare({ operator: undefined, replicas: 6, ...props });
const { object, objects } = kafka({ guards: { scaleIn: true }, draining: [3, 4, 5] });

test('exists only with guards.scaleIn', () => {
  expect(kafka({}).object('ValidatingAdmissionPolicy', NAME)).toBeUndefined();
});

test('has the Job that drains as its only parameter, and the StatefulSet comes before it in the manifests', () => {
  const all = objects();
  const labels = Object.entries(object('ValidatingAdmissionPolicyBinding', NAME).spec.paramRef.selector.matchLabels);
  const jobs = all.filter(
    ({ kind, metadata }) => kind === 'Job' && labels.every(([key, value]) => metadata.labels[key] === value),
  );
  expect(jobs.map((job) => JSON.stringify(job).includes('DRAINING'))).toEqual([true]);
  expect(
    all.findIndex(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === 'events-broker'),
  ).toBeLessThan(all.indexOf(jobs[0]));
});

test.each<[string, number, object, boolean]>([
  ['fewer brokers while the Job runs', 3, {}, false],
  ['fewer brokers after the Job has failed', 3, { conditions: [{ type: 'Failed', status: 'True' }] }, false],
  ['fewer brokers after the Job is complete', 3, { conditions: [{ type: 'Complete', status: 'True' }] }, true],
  ['another change while the Job runs', 6, {}, true],
  ['more brokers while the Job runs', 9, {}, true],
])('%s', (_, replicas, status, accepted) => {
  const [{ expression }] = object('ValidatingAdmissionPolicy', NAME).spec.validations;
  expect(
    evaluate(expression, { oldObject: { spec: { replicas: 6 } }, object: { spec: { replicas } }, params: { status } }),
  ).toBe(accepted);
});
