// test/workloads/properties/printed-fixes-of-rules.test.ts carries out the alternatives. These tests are about their choice.
import { App, Chart, Duration, JsonPatch, Size } from 'cdk8s';
import {
  ConfluentOperator,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  Platform,
  PostgresCluster,
  PostgresVersion,
} from '../../../src';
import { withPvcRisk } from '../../systems/kafka/confluent/risk';
import { warningsOf } from '../../warnings';

const storage = DataStorage.persistent(Size.gibibytes(10));
const ZONE = { guarantees: { survives: Failure.ZONE } };

function chart(zones = ['a', 'b', 'c']): Chart {
  const created = new Chart(new App(), 'shop', { namespace: 'shop' });
  Platform.onPrem({ zones, kubernetesVersion: '1.34' }).applyTo(created);
  return created;
}

function kafka(props: Partial<KafkaClusterProps>, zones?: string[]): KafkaCluster {
  return new KafkaCluster(chart(zones), 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage, ...props });
}

/** Returns the alternatives in the error of a rule, apart from the accepted risk. */
function alternatives({ node }: KafkaCluster | PostgresCluster, rule: string): string {
  const error = node.validate().find((each) => each.includes(`[${rule}]`))!;
  return /fix: [^]*(?=\n {2}or: {2}acceptedRisks)/.exec(error)![0];
}

test('a weaker guarantee with which the rule fails too is skipped', () => {
  expect(alternatives(kafka({ replicas: 2, ...ZONE }), 'replication/acknowledged-copies')).toBe(
    'fix: replicas: 3\n  or:  guarantees: { survives: Failure.NONE }\n  or:  guarantees: { keepsAcknowledgedWrites: false }',
  );
});

test('changes that only help together are one alternative', () => {
  expect(alternatives(kafka({ replicas: 4, ...ZONE }, ['a', 'b']), 'replication/copies')).toBe(
    'fix: replicas: 6, and add a third zone to the platform\n  or:  guarantees: { survives: Failure.NODE }',
  );
});

test('a change that would leave the errors of other rules gives way to one that removes them', () => {
  expect(alternatives(kafka(ZONE, ['a', 'b']), 'placement/equal-zones')).toBe(
    'fix: add a third zone to the platform\n  or:  guarantees: { survives: Failure.NODE }',
  );
});

test('a change that the operator refuses is not offered', () => {
  const props = { config: { 'default.replication.factor': '1' }, guarantees: { survives: Failure.NONE } };
  const operator = ConfluentOperator.existing({ version: '3.4.0', watches: ['shop'] });
  // Confluent needs three controllers, and without any guarantee of availability there is one.
  const oneController = 'or:  guarantees: { servesDuringMaintenance: false }';

  expect(alternatives(kafka(props), 'availability/single-point')).toContain(oneController);
  expect(alternatives(kafka(withPvcRisk({ ...props, operator })), 'availability/single-point')).toBe(
    "fix: remove config['default.replication.factor']",
  );
});

test('an error that a patch causes names the patch, and no field of the plan', () => {
  const events = kafka({});
  events
    .object('StatefulSet', 'events-broker')
    .addJsonPatch(JsonPatch.add('/spec/updateStrategy', { type: 'OnDelete' }));

  expect(alternatives(events, 'update/serial')).toBe(
    'fix: remove the patch\n  or:  guarantees: { servesDuringMaintenance: false }',
  );
});

test('the plans that are only tried repeat no warning', () => {
  let db: PostgresCluster;
  const declared = warningsOf(() => {
    db = new PostgresCluster(chart(), 'db', {
      version: PostgresVersion.V18,
      replicas: 1,
      storage,
      config: { max_wal_size: '8GB' },
      guarantees: { survives: Failure.NONE, recoveryPoint: Duration.days(2) },
    });
  });

  expect(declared).toEqual([expect.stringContaining('max_wal_size')]);
  expect(warningsOf(() => alternatives(db, 'recovery/provided'))).toEqual([]);
});
