import { faultsOf } from '../../../../conformance/systems/kafka-streams/totals';

const totals = (...lines: string[]) =>
  lines.map((line) => line.split(' ')).map(([order, key, count]) => ({ order, key, count: Number(count) }));

test.each([
  ['each order once', totals('a k1 1', 'b k2 1', 'c k1 2'), { twice: 0, wrong: 0 }],
  ['an order that is counted again', totals('a k1 1', 'a k1 2'), { twice: 1, wrong: 0 }],
  ['a state that was lost', totals('a k1 1', 'b k1 1'), { twice: 0, wrong: 1 }],
  ['a count without its output', totals('a k1 1', 'c k1 3'), { twice: 0, wrong: 1 }],
])('the output of Kafka Streams with %s', (_, output, faults) => expect(faultsOf(output)).toEqual(faults));

test('faults before an experiment are not counted, but its records are compared with the earlier ones', () => {
  expect(faultsOf(totals('a k1 1', 'a k1 1', 'b k1 2', 'a k1 3'), 2)).toEqual({ twice: 1, wrong: 0 });
});
