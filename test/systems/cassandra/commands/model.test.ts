import { CassandraClusterProps, Failure } from '../../../../src';
import { KubeObject } from '../../../../src/core/manifests/kube-object';
import { systemOf } from '../../../cli/model/manifests';
import { declare, NO_GUARANTEES, OPERATOR } from '../k8ssandra/declare';

const eventsOf = (props: Partial<CassandraClusterProps>) =>
  systemOf(...(declare(props).objects() as KubeObject[])).events;
const verdicts = (props: Partial<CassandraClusterProps>) =>
  Object.fromEntries(Object.entries(eventsOf(props)).map(([event, { verdict }]) => [event, verdict]));

describe.each([
  ['built-in objects', undefined],
  ['k8ssandra-operator', OPERATOR],
])('a ring of this library on %s', (_, operator) => {
  test('serves after each event if its zones are racks', () => {
    expect(new Set(Object.values(verdicts({ operator })))).toEqual(new Set(['serves']));
  });

  test('survives a node but not a zone if it has one rack', () => {
    const found = verdicts({ operator, singleRack: true, guarantees: { survives: Failure.NODE } });
    expect(found['node-loss']).toBe('serves');
    expect(found['zone-loss']).toBe('stops-until-repaired');
  });

  test('may lose data with a volume if clients can write to one copy', () => {
    expect(
      verdicts({ operator, guarantees: { survives: Failure.ZONE, keepsAcknowledgedWrites: false } })['volume-loss'],
    ).toBe('unknown');
  });

  test('loses its data with the volume of its only member', () => {
    expect(verdicts({ operator, replicas: 1, guarantees: NO_GUARANTEES })['volume-loss']).toBe('loses-data');
  });
});
