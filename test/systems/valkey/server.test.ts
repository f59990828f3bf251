import { Size } from 'cdk8s';
import { sessions } from './sessions';
import { DataStorage, ValkeyClusterProps } from '../../../src';
import type * as k8s from '../../../src/core/manifests/k8s';

const template = (props: Partial<ValkeyClusterProps>) => sessions(props).template as k8s.PodTemplateSpec;
const containers = (props: Partial<ValkeyClusterProps>) => template(props).spec!.containers;

test.each<[string, Partial<ValkeyClusterProps>, string[]]>([
  ['a cache with replicas', {}, ['server', 'sentinel', 'proxy']],
  ['a single server with a volume', { replicas: 1, storage: DataStorage.persistent(Size.gibibytes(4)) }, ['server']],
  ['a single cache', { replicas: 1 }, ['server']],
])('the frozen containers of %s that are killed without the grace period of the pod', (_, props, names) => {
  const killed = containers(props).filter(({ livenessProbe }) => livenessProbe?.terminationGracePeriodSeconds === 5);
  expect(killed.map(({ name }) => name)).toEqual(names);
});

test('a frozen proxy takes its pod out of the Service, and a frozen Sentinel does not', () => {
  const probed = containers({}).filter(({ readinessProbe }) => readinessProbe);
  expect(probed.map(({ name }) => name)).toEqual(['server', 'proxy']);
});

test('the probes of three idle pods start fewer than 60 commands a minute', () => {
  const probes = containers({}).flatMap(({ readinessProbe, livenessProbe }) => [readinessProbe, livenessProbe]);
  const perMinute = probes.reduce((sum, probe) => sum + (probe?.exec ? 60 / probe.periodSeconds! : 0), 0);
  expect(3 * perMinute).toBeLessThan(60);
});

test('a server with a volume repairs its append-only file before it starts', () => {
  const props = { storage: DataStorage.persistent(Size.gibibytes(4)) };
  expect(containers(props)[0].command!.at(-1)).toMatch(/\/repair-aof.sh$/);
  expect(sessions(props).file('repair-aof.sh')).toContain('server.sh');
});
