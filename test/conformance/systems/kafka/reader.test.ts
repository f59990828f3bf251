import { Api } from '../../../../conformance/harness/kubernetes/api';
import { readAll } from '../../../../conformance/systems/kafka/reader';
import { Acknowledged } from '../../../../conformance/systems/kafka/writer';

const acknowledged = (partition: number, offset: number, value: string): Acknowledged => ({
  partition,
  offset,
  value,
  at: 0,
});

/** Reads a log of `partition:offset value` lines. `ends`: the output of the tool that reads the last offsets. */
function read(record: Acknowledged[], log: string[], ends = '') {
  const lines = log.map((row) => row.replace(/^(\d+):(\d+) (.*)$/, 'Partition:$1\tOffset:$2\t$3'));
  const api = {
    execLines: async (_n: string, _p: string, _c: string, _command: string[], enough: (line: string) => boolean) => {
      lines.some(enough);
      return '';
    },
    exec: async (_n: string, _p: string, _c: string, command: string[]) => ({
      code: 0,
      out: command[2].includes('get-offsets') ? ends : '',
      err: '',
    }),
  };
  return readAll(api as unknown as Api, 'three', 'witness', 'events', 'events:9092', 'facts', record);
}

test('a log with all acknowledged messages has lost none', async () => {
  const reading = await read([acknowledged(0, 0, '7.0'), acknowledged(1, 4, '7.1')], ['0:0 7.0', '1:4 7.1']);
  expect(reading).toEqual({ acknowledged: 2, lost: [], twice: [], disordered: [] });
});

test('a message is lost if another one has its offset', async () => {
  const reading = await read([acknowledged(0, 0, '7.0')], ['0:0 7.5']);
  expect(reading.lost.map((a) => a.value)).toEqual(['7.0']);
});

test('if two messages were acknowledged with the same offset, because the log was truncated, the first one is lost', async () => {
  const reading = await read([acknowledged(0, 0, '7.0'), acknowledged(0, 0, '7.3')], ['0:0 7.3']);
  expect(reading.lost.map((a) => a.value)).toEqual(['7.0']);
});

test('a message is lost if the log ends before its offset', async () => {
  const reading = await read([acknowledged(0, 0, '7.0'), acknowledged(0, 1, '7.1')], ['0:0 7.0'], 'facts:0:1\n');
  expect(reading.lost.map((a) => a.value)).toEqual(['7.1']);
});

test.each([
  ['a log that continues', 'facts:0:2\n'],
  ['a log with an unknown end', ''],
])('%s after the last message that was read is unreadable, and the next message is not lost', async (_, ends) => {
  await expect(read([acknowledged(0, 0, '7.0'), acknowledged(0, 1, '7.1')], ['0:0 7.0'], ends)).rejects.toThrow(
    /^unreadable: .* 0:1/,
  );
});

test('duplicate messages and messages in the wrong order are reported', async () => {
  const reading = await read([acknowledged(0, 2, '7.1')], ['0:0 7.1', '0:1 7.2', '0:2 7.1']);
  expect(reading).toMatchObject({ lost: [], twice: ['7.1'], disordered: ['7.1'] });
});
