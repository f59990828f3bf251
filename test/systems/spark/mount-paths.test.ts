import { driverOf, manifestsOf, OPERATOR, python, report, sessions } from './declare';
import { SharedVolume } from '../../../src';
import { warningsOf } from '../../workloads/training/declare';

const lake = SharedVolume.existing('lake', { mountAt: '/lake' });
const sharedMounts = ({ volumeMounts }: any) => volumeMounts.filter(({ name }: any) => name.startsWith('shared-'));

test('driver and executors mount a volume that is read and written once, at its chosen path', () => {
  const { container, executor } = driverOf(report({ reads: [lake], writes: [lake] }));
  for (const each of [container, executor.spec.containers[0]]) {
    expect(sharedMounts(each)).toEqual([{ name: 'shared-0', mountPath: '/lake' }]);
  }
});

test('the operator gets the chosen path too', () => {
  const text = JSON.stringify(manifestsOf(report({ reads: [lake], operator: OPERATOR })));
  expect(text).toContain('"mountPath":"/lake"');
  expect(text).not.toContain('/data/lake');
});

test('event logs follow the path of their volume', () => {
  const { settings } = driverOf(report({ application: python({ eventLogs: lake }) }));
  expect(settings['spark.eventLog.dir']).toMatch(/^file:\/\/\/lake/);
});

test.each([
  ['another claim', '/lake', 'overlaps with the PVC'],
  ["the executors' local disk", '/var/data', 'overlaps with another mount at /var/data/spark'],
])('a path that clashes with %s is refused', (_, mountAt, error) => {
  const writes = [SharedVolume.existing('results', { mountAt })];
  expect(() => manifestsOf(report({ reads: [lake], writes }))).toThrow(error);
});

test('the state of a stream keeps its path, with a warning', () => {
  const withState = (state: SharedVolume) => manifestsOf(sessions({ state }));
  expect(warningsOf(() => withState(lake))).toContain("state: mountAt: '/lake' has no effect here");
  expect(withState(lake)).toEqual(withState(SharedVolume.existing('lake')));
});
