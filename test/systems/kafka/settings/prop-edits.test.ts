import { App, Chart, Size } from 'cdk8s';
import { DataStorage, Failure, KafkaCluster, KafkaClusterProps, KafkaVersion, Platform } from '../../../../src';

type Props = Partial<KafkaClusterProps>;

function errorsOf(props: Props): string[] {
  return new KafkaCluster(new Chart(new App(), 'shop', { namespace: 'orders' }), 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    platform: Platform.onPrem({ zones: ['a', 'b', 'c'] }),
    ...props,
  }).node.validate();
}

const ZONE = { guarantees: { survives: Failure.ZONE } };

test.each<[Props, string, Props]>([
  [{ replicas: 1 }, 'fix: replicas: 3', { replicas: 3 }],
  [{ replicas: 2 }, 'fix: replicas: 3', { replicas: 3 }],
  [{ replicas: 4, ...ZONE }, 'fix: replicas: 6', { replicas: 6 }],
  [{ controllers: 1 }, 'fix: controllers: 3', { controllers: 3 }],
  [{ controllers: 2 }, 'fix: controllers: 3', { controllers: 3 }],
  [{ controllers: 4, ...ZONE }, 'fix: controllers: 5', { controllers: 5 }],
  [{ combined: true }, 'fix: remove combined', { combined: undefined }],
  [{ combined: true, ...ZONE }, 'survives: Failure.NONE', { guarantees: { survives: Failure.NONE } }],
  [
    { combined: true, replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: true } },
    'fix: replicas: 3',
    { replicas: 3 },
  ],
  [{ plaintext: true }, 'fix: remove plaintext', { plaintext: undefined }],
  [{ config: { 'min.insync.replicas': '1' } }, "config['min.insync.replicas']", { config: {} }],
  [{ config: { 'default.replication.factor': '2' } }, "config['default.replication.factor']", { config: {} }],
  [
    { config: { 'unclean.leader.election.enable': 'true' } },
    "config['unclean.leader.election.enable']",
    { config: {} },
  ],
])('each error for %j appears once and says "%s", which fixes it', (props, fix, fixed) => {
  const errors = errorsOf(props);
  expect(errors).not.toEqual([]);
  expect(errors).toEqual([...new Set(errors)].map(() => expect.stringContaining(fix)));
  expect(errorsOf({ ...props, ...fixed })).toEqual([]);
});

test('an error names the kind of pods', () => {
  expect(errorsOf({ replicas: 2 }).join()).toContain(
    'a lost node can destroy acknowledged writes, because only 1 broker pod has them',
  );
});

test('more copies are not suggested for uneven zones, because they do not satisfy the rule', () => {
  expect(errorsOf({ replicas: 4, ...ZONE }).join()).not.toContain('4 copies');
  expect(errorsOf({ replicas: 4, ...ZONE, config: { 'default.replication.factor': '4' } }).join()).toContain(
    'replication/copies',
  );
});

test('fewer replicas are not suggested for more copies than brokers', () => {
  expect(errorsOf({ config: { 'default.replication.factor': '4' } }).join()).toContain(
    'is 4, but must be a whole number from 1 to 3, the number of brokers [guarantees/contradiction]\n  fix: correct the setting\n  or:  remove the setting\n  or:  accept',
  );
});
