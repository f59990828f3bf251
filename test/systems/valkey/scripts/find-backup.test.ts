import { rmSync } from 'fs';
import { FOLDERS, simulateStore, storeBackup } from './store';
import { Sandbox } from '../../../render/builtin/scripts/sandbox';

let pod: Sandbox;
beforeEach(() => (pod = new Sandbox()));
afterEach(() => pod.remove());

const [OLDER, NEWER] = ['20261223T030000Z-b2', '20261224T030000Z-a1'];

/**
 * Runs the Job, and returns the changes of the record. Unless it serves already, the cluster does after the first
 * pause.
 */
function recorded(environment = {}): object[] {
  const serving = pod.path('serving');
  for (const file of ['api/namespace', 'api/token', 'patches']) pod.write(file, '');
  pod.command('bin/sleep', { run: `touch ${serving}` });
  pod.command(
    'bin/openssl',
    { when: 's.shop.svc:6379', run: `test -e ${serving} && echo '-NOAUTH Authentication required.'; exit` },
    {
      run: `if grep '^{"data"' >> ${pod.path('patches')}; then echo 'HTTP/1.0 200 OK'; else echo 'HTTP/1.0 409 Conflict'; fi`,
    },
  );
  const variables = {
    ...simulateStore(pod),
    API_DIR: pod.path('api'),
    SERVICE: 's.shop.svc:6379',
    INITIALIZED_MAP: 's-initialized',
    QUESTION: 'key',
    ...environment,
  };
  expect(pod.runBeside(FOLDERS, 'find-backup.sh', variables).code).toBe(0);
  return pod
    .read('patches')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line).data);
}

test('a new cluster may start, and is recorded when it serves', () => {
  expect(recorded()).toEqual([{ key: 'none' }, { initialized: 'true' }]);
});

test.each([
  ['lost', NEWER],
  ['los', 'none'],
])('the answer for the word %s, if a backup was made under "lost"', (word, key) => {
  for (const name of [OLDER, NEWER]) storeBackup(pod, name);
  pod.write(`store/${OLDER}/initialized-lost`, '');
  expect(recorded({ INITIALIZE_AGAIN: word })).toEqual([
    { key },
    { initialized: 'true' },
    { [`initialized-${word}`]: 'true' },
  ]);
});

test('a word permits no second start if the Kubernetes cluster is lost before the next backup', () => {
  storeBackup(pod, NEWER);
  expect(recorded({ INITIALIZE_AGAIN: 'lost' })[0]).toEqual({ key: 'none' });
  rmSync(pod.path('serving'));
  expect(recorded({ INITIALIZE_AGAIN: 'lost' })[0]).toEqual({ key: NEWER });
});

test('a store that denies access does not count as empty, and does not keep a cluster with data from its record', () => {
  expect(recorded({ RCLONE: 'false' })).toEqual([{ initialized: 'true' }]);
});

describe('in the folder of another owner', () => {
  beforeEach(() => pod.write('store/owners/valkey.production.s', ''));

  test('no server may start empty', () => {
    expect(recorded()).toEqual([{ initialized: 'true' }]);
  });

  test('a restore gets its answer', () => {
    storeBackup(pod, NEWER);
    expect(recorded()[0]).toEqual({ key: NEWER });
  });

  test('a word is not used', () => {
    storeBackup(pod, NEWER);
    expect(recorded({ INITIALIZE_AGAIN: 'lost' })[0]).toEqual({ initialized: 'true' });
    expect(pod.has('store/words')).toBe(false);
  });
});

describe('in the folder of the same program in another Kubernetes cluster', () => {
  beforeEach(() => {
    pod.write('store/owners/valkey.shop.s.installation-other', '');
    storeBackup(pod, NEWER);
  });

  test('a word permits no empty start', () => {
    expect(recorded({ INITIALIZE_AGAIN: 'lost' })[0]).toEqual({ initialized: 'true' });
    expect(pod.has('store/words')).toBe(false);
  });

  test('a word permits the restore of an older backup', () => {
    expect(recorded({ INITIALIZE_AGAIN: 'lost', RESTORES_OWN_BACKUP: 'true' })[0]).toEqual({ key: 'none' });
    expect(pod.has('store/words/initialized-lost')).toBe(true);
  });
});
