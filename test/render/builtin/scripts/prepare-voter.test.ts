import { rmSync } from 'node:fs';
import { apiServer } from './api-server';
import { Sandbox } from './sandbox';

const MARKER = 'api/api_v1_namespaces_orders_configmaps_founded';

let pod: Sandbox;
beforeEach(() => {
  pod = new Sandbox();
  Object.assign(pod.environment, apiServer(pod), { CONFIG_DIR: pod.path('config'), FOUNDING_MARKER: 'founded' });
  pod.write('config/start.sh', '');
});
afterEach(() => pod.remove());

/** Starts the member with an ordinal on its volume, and returns whether it bootstraps the system. */
function start(ordinal: number) {
  const volume = pod.path(`volume-${ordinal}`);
  const { code, out } = pod.run('render/builtin/scripts/prepare-voter.sh', {
    HOSTNAME: `events-controller-${ordinal}`, FOUNDING_DIR: `${volume}/founding`, JOINED_FILES: `${volume}/log/*.log`,
  });
  expect(code).toBe(0);
  return { founds: pod.read('member/founder').trim() === 'yes', out };
}

test('the first member bootstraps a new system, also if others have formatted their disks before', () => {
  pod.write('volume-1/log/0.log', '');
  expect(start(1).founds).toBe(false);
  expect(pod.has(MARKER)).toBe(false);
  expect(start(0).founds).toBe(true);
});

test('after the Kubernetes cluster was lost, the first member does not bootstrap again when its volume is replaced', () => {
  pod.write('volume-0/founding/founding.decision', 'spent\n');
  expect(start(0)).toMatchObject({ founds: false, out: expect.stringContaining('orders/founded was missing, and is created again') });
  rmSync(pod.path('volume-0'), { recursive: true });
  expect(start(0).founds).toBe(false);
});

test('another member with data restores the record too', () => {
  pod.write('volume-2/log/0.log', 'records');
  start(2);
  expect(start(0).founds).toBe(false);
});

test('a member that only found a leftover record does not restore it after it was deleted', () => {
  pod.write(MARKER, '{}');
  expect(start(0).founds).toBe(false);
  rmSync(pod.path(MARKER));
  start(0);
  expect(pod.has(MARKER)).toBe(false);
});

test('an existing record stays as it is', () => {
  start(0);
  const marker = pod.read(MARKER);
  expect(start(0).out).not.toMatch(/missing|warning/);
  expect(pod.read(MARKER)).toBe(marker);
});

test('a member with data starts with a warning if the API server does not answer', () => {
  pod.write('volume-0/founding/founding.decision', 'spent\n');
  pod.write('api/mode', 'silent');
  expect(start(0).out).toContain("warning: ConfigMap orders/founded can't be checked");
});
