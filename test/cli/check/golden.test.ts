import { orders } from './orders';
import { KafkaVersion } from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { reportOfObjects } from '../../../src/cli/check/output/report';
import { formatTextReport } from '../../../src/cli/check/output/text';
import { decideVerdict } from '../../../src/cli/check/verdict';

expect.addSnapshotSerializer({ test: (value) => typeof value === 'string', print: (value) => value as string });

/**
 * Returns the report without tasks, because each change of a script changes the hashes in their names and so their
 * order.
 */
function said(previous: any[], next: any[]): string {
  const lasting = compareManifests(previous, next).filter(
    ({ rule, object }) => rule !== 'change/task' && !object.name.endsWith('-current'),
  );
  return formatTextReport(reportOfObjects(decideVerdict(lasting, [])), []);
}

test('six brokers become three with a newer version and larger volumes, and a topic is removed', () => {
  const before = orders({ replicas: 6, version: KafkaVersion.V4_2_0 });
  const after = orders({ gibibytes: 4, invoices: false });
  expect(said(before, after)).toMatchSnapshot();
});

test('three brokers become six', () => {
  expect(said(orders(), orders({ replicas: 6 }))).toMatchSnapshot();
});
