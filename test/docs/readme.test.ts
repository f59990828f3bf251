// The README's output is that of the commands, for the README's program.
import { readFileSync } from 'fs';
import { dirname, join } from 'path';
import { runProgram } from './run-program';
import { snippetsOf } from './snippets';
import { run as check } from '../../src/cli/check/cli';
import { Folders } from '../cli/check/folders';

const FILE = join(__dirname, '../../README.md');
const README = readFileSync(FILE, 'utf8');
const [{ program: QUICKSTART }] = snippetsOf(FILE);

const folders = new Folders();
afterAll(() => folders.remove());

function synthesize(program: string): string {
  return runProgram(program.replace('app.synth();', 'export const yaml = app.synthYaml();')).yaml as string;
}

/** Returns the README's block that begins with a text, without the line of its command. */
function shown(beginning: string): string {
  const blocks = [...README.matchAll(/^```text\n([^]*?)^```/gm)].map(([, block]) => block);
  return blocks.find((block) => block.startsWith(beginning))!.replace(/^\$ .*\n/, '');
}

/** Returns a pattern for the whole output of a command. In the README, `...` stands for omitted text. */
function outputOf(command: string): RegExp {
  const parts = shown(`$ npx cdk8s-data ${command}`).split('...');
  const literals = parts.map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return new RegExp(`^${literals.join('[^]*')}$`);
}

test('synthesis refuses two brokers with the error that is shown', () => {
  const [, path, line, rest] = /^Error: (\S+) \(main\.ts:(\d+)\)([^]*)\n$/.exec(shown('Error: '))!;
  expect(QUICKSTART.split('\n')[Number(line) - 1]).toContain('new KafkaCluster');
  expect(() => synthesize(QUICKSTART.replace('replicas: 3', 'replicas: 2'))).toThrow(path + rest);
});

test('check prints the output that is shown for fewer partitions', () => {
  const changed = QUICKSTART.replace('partitions: 12', 'partitions: 6');
  const previous = folders.write('deployed/orders.k8s.yaml', synthesize(QUICKSTART));
  const next = folders.write('dist/quickstart/orders.k8s.yaml', synthesize(changed));
  const { out } = check(['--previous', dirname(previous), dirname(next)]);
  expect(out.replaceAll(`${folders.home}/`, '')).toMatch(outputOf('check'));
});
