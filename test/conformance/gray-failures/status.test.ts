import { askStatus, BlockedWritesWatch, Reported } from '../../../conformance/gray-failures/status';
import { hoursAgo } from '../../cli/cluster/fake-cluster';
import { clusterWith, POSTGRES } from '../../cli/status/programs';

/** Returns the answers that count, if the client's writes go on or not in this order. */
async function answersFor(state: string, ...goesOn: boolean[]): Promise<Reported[]> {
  let finish = () => {};
  const finished = new Promise<void>((resolve) => (finish = resolve));
  const writes = {
    async goesOn() {
      if (goesOn.length === 0) finish();
      if (goesOn.shift() === false) throw new Error('blocked');
    },
  };
  const watch = new BlockedWritesWatch(writes, async () => ({ state, problems: '', firstProblem: '' }), 0);
  await finished;
  await watch.stop();
  return watch.answers;
}

beforeEach(() => void jest.spyOn(process.stdout, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

test('nothing is asked while writes go on', async () => {
  expect(await answersFor('down', true, true)).toEqual([]);
});

test('"healthy" counts if writes are still blocked after the answer, and not if they have resumed', async () => {
  expect(await answersFor('healthy', false, false)).toMatchObject([{ state: 'healthy' }]);
  expect(await answersFor('healthy', false, true)).toEqual([]);
});

test.each([
  ['a past crash does not count', { exitCode: 137 }, 'role primary', 'healthy'],
  ['a past crash hides no other fault', { exitCode: 137 }, 'role primary\nfree-connections 0', 'at-risk'],
  ['a kill for memory counts', { exitCode: 137, reason: 'OOMKilled' }, 'role primary', 'at-risk'],
])('%s', async (_, end, facts, state) => {
  const cluster = clusterWith(POSTGRES);
  cluster.exec = () => ({ value: facts });
  const terminated = { ...end, finishedAt: hoursAgo(0.01) };
  const { metadata, status } = cluster.find('Pod', 'db-server-0');
  status.containerStatuses[0].lastState = { terminated };
  expect(await askStatus(cluster, metadata.namespace)).toMatchObject({
    state,
    firstProblem: expect.stringContaining('db-server-0'),
  });
});
