import { Failure, GuaranteeFacts } from '../../../../src';
import {
  declaredReplication,
  derivedReplication,
  replicationConflicts,
} from '../../../../src/systems/kafka/settings/replication';

const guarantees: GuaranteeFacts = {
  survives: Failure.NODE,
  keepsAcknowledgedWrites: true,
  servesDuringMaintenance: true,
};

test.each([
  [1, { factor: 1, minInSync: 1, uncleanElection: false }],
  [2, { factor: 2, minInSync: 1, uncleanElection: false }],
  [3, { factor: 3, minInSync: 2, uncleanElection: false }],
  [9, { factor: 3, minInSync: 2, uncleanElection: false }],
])('the default replication factor for %i brokers is their number, at most 3', (brokers, expected) => {
  expect(derivedReplication(brokers)).toEqual(expected);
});

describe('explicit settings', () => {
  const of = (config: Record<string, string>, promised = guarantees) =>
    replicationConflicts(derivedReplication(3), promised, 3, config).map(
      (c) => `${c.setting} = ${c.got}: ${c.expected} (${c.guarantee})`,
    );

  test('that equal the derived ones are accepted', () => {
    expect(of({ 'default.replication.factor': '3', 'min.insync.replicas': '2' })).toEqual([]);
  });

  test('with fewer replicas contradict the failure to survive', () => {
    expect(of({ 'offsets.topic.replication.factor': '1' })).toEqual([
      "config['offsets.topic.replication.factor'] = 1: 3 or more (survives: Failure.NODE)",
    ]);
  });

  test('with more replicas than brokers are refused', () => {
    expect(of({ 'default.replication.factor': '5' })).toEqual([
      "config['default.replication.factor'] = 5: a whole number from 1 to 3, the number of brokers (replicas)",
    ]);
  });

  test('that require all replicas in sync are refused, because each restart would stop writes', () => {
    expect(of({ 'min.insync.replicas': '3' })).toEqual([
      "config['min.insync.replicas'] = 3: less than 3, the replication factor, because otherwise one lost copy stops every write (survives: Failure.NODE)",
    ]);
  });

  test('that allow unclean elections contradict keepsAcknowledgedWrites', () => {
    expect(of({ 'unclean.leader.election.enable': 'true' })).toEqual([
      "config['unclean.leader.election.enable'] = true: 'false' (keepsAcknowledgedWrites)",
    ]);
    expect(of({ 'unclean.leader.election.enable': 'true' }, { ...guarantees, keepsAcknowledgedWrites: false })).toEqual(
      [],
    );
  });

  test('replace the derived ones in the rules, which use the weakest value', () => {
    expect(
      declaredReplication(derivedReplication(3), {
        'transaction.state.log.min.isr': '1',
        'offsets.topic.replication.factor': '2',
      }),
    ).toEqual({ factor: 2, minInSync: 1, uncleanElection: false });
  });
});
