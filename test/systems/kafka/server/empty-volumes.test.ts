import { Size } from 'cdk8s';
import { DataStorage, Failure, KafkaClusterProps, Risk, Rule } from '../../../../src';
import { CONFLUENT, variablesOf } from '../confluent/declare';
import { declare, STRIMZI } from '../strimzi/declare';

const MOUNT = '"mountPath":"/mnt/cdk8s-data/initialized"';
const VOLUME = '"configMap":{"name":"events-initialized","optional":true}';

/** Returns the members that read the record, and whether a Job may write it. */
function recordOf(props: Partial<KafkaClusterProps>) {
  const objects = declare(props).objects();
  const having = (text: string) => objects.filter(({ spec }) => JSON.stringify(spec ?? {}).includes(text));
  expect(having(MOUNT)).toEqual(having(VOLUME));
  return {
    readers: having(MOUNT).map(({ metadata }) => metadata.name),
    isWritten: having('"name":"INITIALIZED_MAP","value":"events-initialized"').some(({ kind }) => kind === 'Job'),
  };
}

test.each([
  ['built-in objects', undefined, ['events-broker']],
  ['Strimzi', STRIMZI, ['events-controller', 'events-broker']],
  ['Confluent', CONFLUENT, ['events-controller', 'events-broker']],
])('on %s, a Job records a cluster with retained volumes for its members', (_, operator, readers) => {
  expect(recordOf({ operator })).toEqual({ readers, isWritten: true });
});

test('members with both roles read the record too', () => {
  const acceptedRisks = [Risk.accept(Rule.QUORUM_DEDICATED, 'three machines are all there is')];
  const props = { operator: undefined, combined: true, acceptedRisks };
  expect(recordOf(props)).toEqual({ readers: ['events-broker'], isWritten: true });
});

test.each([undefined, STRIMZI, CONFLUENT])('a cluster that deletes its volumes can be installed again', (operator) => {
  const storage = DataStorage.persistent(Size.gibibytes(100), { retain: false });
  const guarantees = { keepsAcknowledgedWrites: false };
  expect(recordOf({ operator, storage, guarantees })).toEqual({ readers: [], isWritten: false });
});

test('brokers with ephemeral storage start empty, but the controllers of Strimzi do not', () => {
  const guarantees = { survives: Failure.NONE, keepsAcknowledgedWrites: false };
  const storage = DataStorage.ephemeral(Size.gibibytes(10));
  expect(recordOf({ storage, guarantees })).toEqual({ readers: ['events-controller'], isWritten: true });
  expect(recordOf({ storage, guarantees, operator: undefined })).toEqual({ readers: [], isWritten: false });
});

test("the Job waits a day for Strimzi's first broker, and no longer than usual where it has other tasks", () => {
  const patienceOn = (props: Partial<KafkaClusterProps>) =>
    variablesOf(
      declare(props)
        .objects()
        .find(({ kind }) => kind === 'Job').spec.template,
    ).WAIT_SECONDS;
  expect(patienceOn({})).toBe('86400');
  expect(patienceOn({ operator: undefined })).toBeUndefined();
});
