// Each command of docs/tasks is run by a suite, or this test lists it as never run.
import { readdirSync, readFileSync } from 'fs';
import { basename, join } from 'path';
import { pagesIn, root } from './pages';
import { commandsOfPage as commandsOfCaReplacement } from '../../conformance/certificates/runbook';
import { commandsOfPage } from '../../conformance/harness/documented';
import { rescueCommands } from '../../conformance/systems/postgresql/restores/rescue';
import { COMMANDS } from '../../conformance/tasks/commands';

const EXPERIMENTS = join(root, 'conformance/tasks');

/** For each page, words of the commands that no suite reads from it. */
const NEVER_RUN: Readonly<Record<string, readonly string[] | undefined>> = {
  'backup.md': ['MedusaBackupJob', 'medusabackups', 'db-drill-now', 'exec -it'],
  'credentials.md': ['cqlsh'],
  'lost-cluster.md': ['cnpg.io/hibernation', 'velero restore', '-c prepare', 'initialized=true'],
  'maintain.md': ['taint'],
  'upgrade.md': ['check --previous', 'vendor'],
};

const SELECTED = [...Object.values(COMMANDS), commandsOfCaReplacement()].flatMap(Object.values<string>);

function isRun(command: string): boolean {
  return SELECTED.includes(command) || rescueCommands().includes(command);
}

test.each(pagesIn('docs/tasks').map((page) => basename(page)))('each command of %s is either run or listed', (name) => {
  const neverRun = NEVER_RUN[name] ?? [];
  const commands = commandsOfPage(`tasks/${name}`);
  const isListed = (command: string) => neverRun.some((words) => command.includes(words));
  expect(commands.filter((command) => isRun(command) === isListed(command))).toEqual([]);
  expect(neverRun.filter((words) => !commands.some((command) => command.includes(words)))).toEqual([]);
});

test('an experiment uses each command that the suites select', () => {
  const files = readdirSync(EXPERIMENTS).filter((file) => file.endsWith('.ts'));
  const code = files.map((file) => readFileSync(join(EXPERIMENTS, file), 'utf8')).join('');
  const references = Object.entries(COMMANDS).flatMap(([constant, commands]) =>
    Object.keys(commands).map((name) => `${constant}.${name}`),
  );
  expect(references.filter((reference) => !new RegExp(`\\b${reference}\\b`).test(code))).toEqual([]);
});
