import { reportProgress, withProgress } from '../../../src/cli/command/progress';

afterEach(() => jest.useRealTimers());

async function written(isTTY: boolean, milliseconds: number): Promise<string[]> {
  const texts: string[] = [];
  jest.useFakeTimers();
  await withProgress({ isTTY, write: (text) => texts.push(text) }, async () => {
    jest.advanceTimersByTime(milliseconds);
    for (const index of [4, 5]) reportProgress('reading file', index, 9);
  });
  return texts;
}

test('a terminal shows the step of a long run, and is cleared at the end', async () => {
  expect(await written(true, 2000)).toEqual(['\r\x1b[Kreading file 5 of 9', '\r\x1b[K']);
});

test('a short run and a pipe show nothing', async () => {
  expect([await written(true, 10), await written(false, 2000)]).toEqual([[], []]);
});
