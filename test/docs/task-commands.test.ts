// Each command of docs/tasks is run by a suite, or its page says that it never ran.
import { readdirSync, readFileSync } from 'fs';
import { basename, join } from 'path';
import { pagesIn, root } from './pages';
import { commandsOfPage } from '../../conformance/harness/documented';
import { rescueCommands } from '../../conformance/systems/postgresql/restores/rescue';
import { COMMANDS } from '../../conformance/tasks/commands';

const EXPERIMENTS = join(root, 'conformance/tasks');

/** Returns the words by which a page names the commands that never ran. */
function readNeverRun(page: string): string[] {
  const [item = ''] = /^- Never run by a suite:.*(\n {2}.*)*/m.exec(readFileSync(page, 'utf8')) ?? [];
  return [...item.matchAll(/`([^`]+)`/g)].map(([, words]) => words);
}

test.each(pagesIn('docs/tasks').map((page) => [basename(page), page]))(
  '%s names the commands that never ran',
  (name, page) => {
    const path = `tasks/${name}`;
    const ofPage = Object.values(COMMANDS).filter((selected) => selected.page === path);
    const selected = ofPage.flatMap((commands) => Object.values<string>(commands));
    const isRun = (command: string) => selected.includes(command) || rescueCommands().includes(command);
    const neverRun = readNeverRun(page);
    const commands = commandsOfPage(path);
    const isNamed = (command: string) => neverRun.some((words) => command.includes(words));
    expect(commands.filter((command) => isRun(command) === isNamed(command))).toEqual([]);
    expect(neverRun.filter((words) => !commands.some((command) => command.includes(words)))).toEqual([]);
  },
);

test('an experiment uses each command that the suites select', () => {
  const files = readdirSync(EXPERIMENTS).filter((file) => file.endsWith('.ts'));
  const code = files.map((file) => readFileSync(join(EXPERIMENTS, file), 'utf8')).join('');
  const references = Object.entries(COMMANDS).flatMap(([constant, commands]) =>
    Object.keys(commands).flatMap((name) => (name === 'page' ? [] : `${constant}.${name}`)),
  );
  expect(references.filter((reference) => !new RegExp(`\\b${reference}\\b`).test(code))).toEqual([]);
});
