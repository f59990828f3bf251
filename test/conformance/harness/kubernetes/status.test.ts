import { describeStates } from '../../../../conformance/harness/kubernetes/status';

const pod = (phase: string, prepare: object) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'controller-0' },
  status: {
    phase,
    initContainerStatuses: [{ name: 'prepare', state: prepare }],
    containerStatuses: [{ name: 'controller', ready: false, restartCount: 0 }],
  },
});

test('a pod that waits for its init container is described with that container', () => {
  expect(describeStates([pod('Pending', { running: { startedAt: '2026-01-01T08:00:50Z' } })])).toBe(
    'Pod controller-0 Pending prepare runs since 2026-01-01T08:00:50Z, controller not ready (0 restarts)',
  );
});

test('an init container that has ended is omitted', () => {
  expect(describeStates([pod('Running', { terminated: { exitCode: 0 } })])).toBe(
    'Pod controller-0 Running controller not ready (0 restarts)',
  );
});

test('an empty list is described as nothing', () => {
  expect(describeStates([])).toBe('nothing');
});
