import { Delivery } from '../../../../src';
import { workerSettings } from '../../../../src/systems/kafka/connect/settings';

test.each([
  ['offset.flush.interval.ms', '10s', "'offset.flush.interval.ms': '10000'"],
  ['metadata.max.age.ms', '-1', 'of 0 or more'],
])("a worker's %s: %s is refused", (key, value, text) => {
  const withValue = (one: string) => () => workerSettings('shop/cdc', 'cdc', Delivery.AT_LEAST_ONCE, { [key]: one });
  expect(withValue(value)).toThrow(text);
  expect(withValue('10000')).not.toThrow();
});
