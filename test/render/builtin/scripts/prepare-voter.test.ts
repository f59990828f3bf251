import { renameSync, rmSync } from 'node:fs';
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
function start(ordinal: number, environment = {}) {
  const volume = pod.path(`volume-${ordinal}`);
  const { code, out } = pod.run('render/builtin/scripts/prepare-voter.sh', {
    HOSTNAME: `events-controller-${ordinal}`,
    FOUNDING_DIR: `${volume}/founding`,
    JOINED_FILES: `${volume}/log/*.log`,
    ...environment,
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
  expect(start(0)).toMatchObject({
    founds: false,
    out: expect.stringContaining('orders/founded was missing, and is created again'),
  });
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

describe('with reports of empty volumes', () => {
  const REPORTS = { EMPTY_REPORTS: 'empty-1 empty-2' };
  const reportOf = (ordinal: number) => MARKER.replace('founded', `empty-${ordinal}`);
  /** The file appears during the third pause of the first member. */
  const appearsLate = (file: string) =>
    pod.command('bin/sleep', {
      run: `echo >>${pod.path('pauses')}; (($(wc -l <${pod.path('pauses')}) < 3)) || echo '{}' >${pod.path(file)}`,
    });

  test('the first member without its volume waits for one with data that starts later, and joins it', () => {
    appearsLate(MARKER);
    const { founds, out } = start(0, REPORTS);
    expect(founds).toBe(false);
    expect(out.match(/waiting: .*/g)).toEqual([
      expect.stringMatching(/may have data: events-controller-1 events-controller-2$/),
    ]);
  });

  test('it bootstraps when all others are empty, and logs the empty start', () => {
    for (const ordinal of [1, 2]) start(ordinal, REPORTS);
    expect(start(0, REPORTS)).toMatchObject({
      founds: true,
      out: expect.stringContaining('starting a new cluster without data'),
    });
    expect(start(0, REPORTS).out).not.toContain('without data');
  });

  test('a member with data reports nothing', () => {
    pod.write('volume-1/log/0.log', 'records');
    start(1, REPORTS);
    expect(pod.has(reportOf(1))).toBe(false);
  });

  test('a majority of empty volumes is not enough at first', () => {
    start(1, REPORTS);
    appearsLate(MARKER);
    expect(start(0, REPORTS).founds).toBe(false);
  });

  test('after the wait a majority is enough, so that a missing zone blocks no installation, but the first member alone is not', () => {
    appearsLate(reportOf(2));
    expect(start(0, { ...REPORTS, REPORT_WAIT_SECONDS: '0' }).founds).toBe(true);
    expect(pod.read('pauses')).toBe('\n\n\n');
  });

  test('a leftover record can be deleted after the others have started', () => {
    pod.write(MARKER, '{}');
    for (const ordinal of [1, 2]) start(ordinal, REPORTS);
    rmSync(pod.path(MARKER));
    expect(start(0, REPORTS).founds).toBe(true);
  });

  test.each(['403', '429', '503', 'silent'])('one failed request (%s) does not let it bootstrap', (failure) => {
    pod.write('api/mode', failure);
    renameSync(pod.path('bin/wget'), pod.path('wget'));
    pod.command('bin/wget', { run: `trap 'rm -f ${pod.path('api/mode')}' EXIT; ${pod.path('wget')} "$@"` });
    const outcome = pod.run('render/builtin/scripts/prepare-voter.sh', {
      ...REPORTS,
      HOSTNAME: 'events-controller-0',
      FOUNDING_DIR: pod.path('volume-0'),
      KUBE_API_TRIES: '1',
    });
    expect(pod.has(MARKER)).toBe(false);
    expect(outcome).toMatchObject({ code: 1, out: expect.stringContaining("orders/founded can't be read") });
  });

  test('an empty member does not start without its report', () => {
    pod.write('api/mode', '503');
    const environment = { ...REPORTS, HOSTNAME: 'events-controller-1', FOUNDING_DIR: pod.path('volume-1') };
    expect(pod.run('render/builtin/scripts/prepare-voter.sh', environment)).toMatchObject({
      code: 1,
      out: expect.stringContaining("empty-1 can't be created"),
    });
  });
});

test('SIGTERM ends the wait for the other members, and nothing is bootstrapped', () => {
  pod.command('bin/sleep', { run: 'kill -TERM "$PPID"' });
  const { code } = pod.run('render/builtin/scripts/prepare-voter.sh', {
    HOSTNAME: 'events-controller-0',
    FOUNDING_DIR: pod.path('volume-0/founding'),
    EMPTY_REPORTS: 'empty-1 empty-2',
  });
  expect(code).toBe(143);
  expect(pod.has(MARKER)).toBe(false);
});
