import { faultsOf, wrongTotals } from '../../../../../conformance/systems/flink/everyday/orders';

const order = (id: number, total?: number) => ({ id, customer: 'c', amount: id * 10, total });

test('repeated and missing orders are counted, but not later ones or those that belong elsewhere', () => {
  expect(faultsOf([order(2), order(2), order(4), order(9)], 4, (amount) => amount > 10)).toEqual({
    twice: 1,
    missing: 1,
  });
});

test('totals are right in any order of processing, and wrong if the state was lost', () => {
  expect(wrongTotals([order(1, 30), order(2, 20), order(3, 60), order(5, 150)], 3)).toBe(0);
  expect(wrongTotals([order(1, 10), order(2, 30), order(4, 40)], 4)).toBe(1);
});
