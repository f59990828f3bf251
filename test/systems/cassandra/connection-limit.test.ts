import { Size } from 'cdk8s';
import { users } from './users';
import { warningsOf } from '../../warnings';

const SETTING = 'native_transport_max_concurrent_connections';

function limitOf(props: object) {
  let text = '';
  const warnings = warningsOf(() => (text = users(props).find('ConfigMap', 'users-node').data['cassandra.yaml']));
  return { limit: Number(new RegExp(`^${SETTING}: (.*)`, 'm').exec(text)![1]), warnings };
}

test('the limit of connections follows from the memory', () => {
  expect(limitOf({})).toEqual({ limit: 16384, warnings: [] });
  expect(limitOf({ resources: { memory: { limit: Size.gibibytes(2) } } }).limit).toBe(4096);
});

test('a declared limit is kept, and causes a warning if it does not fit', () => {
  expect(limitOf({ config: { [SETTING]: 30000 } })).toEqual({ limit: 30000, warnings: [] });
  for (const limit of [-1, 100000]) {
    const warnings = [expect.stringContaining('fix: remove it to get 16384')];
    expect(limitOf({ config: { [SETTING]: limit } })).toEqual({ limit, warnings });
  }
});
