import { Broken } from '../../../conformance/harness/guarantees/broken';
import { Ledger } from '../../../conformance/harness/ledger';

function ledger(...lines: string[]): Ledger {
  const made = new Ledger();
  lines.forEach((line) => made.take(line));
  return made;
}

// Two pods write, so the lines are not in the order of their times.
const written = ledger(
  '1000000 acknowledged a-1',
  '9000000 acknowledged a-2',
  '2000000 acknowledged b-1',
  '3000000 psql: FATAL:  shutting down',
  '3000000 NOTICE:  exists',
);

test('an acknowledged row that is not stored breaks the guarantee', () => {
  expect(() => written.keptIn(['a-1', 'a-2'], 10_000)).toThrow(
    new Broken('1 of 3 acknowledged rows are lost, such as b-1'),
  );
});

test('rows that were acknowledged later, or never, are not compared', () => {
  expect(written.keptIn(['a-1', 'b-1', 'b-2'], 5000)).toEqual({ acknowledged: 2, lost: 0 });
});

test('a witness without acknowledged rows proves nothing', () => {
  expect(() => ledger().keptIn([], 5000)).toThrow('proves nothing');
});

test('the longest gap lies between the rows of any pods, or after the last row', () => {
  expect([written.longestGap(0, 10_000), written.longestGap(0, 20_000)]).toEqual([7, 11]);
});

test('errors are kept, and notices are not', () => {
  expect(written.errors).toEqual([{ message: 'psql: FATAL:  shutting down', at: 3000 }]);
});
