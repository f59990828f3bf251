import { BlockedWritesWatch, Reported } from '../../../conformance/gray-failures/status';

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
