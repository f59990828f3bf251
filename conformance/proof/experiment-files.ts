// Finds the code and data of a suite's experiments, and of the commands that it tests, by following imports.
import { SourceTree } from './source-tree';
import { Suite } from '../harness/suite';

const CLI = 'src/cli/';

/** The rest of src/ counts through the manifests that it writes, so that a refactoring outdates no proof. */
const CODE_OF_COMMANDS = /^src\/(cli\/|support\/|catalogue\/systems\.ts|systems\/(others|[^/]+\/commands)\/)/;

const FOLLOWED = ['conformance/', 'examples/', 'test/'];

const NOT_FOLLOWED = [
  // These build the programs of all systems. A key has the versions and the recipes of its own suite.
  'conformance/harness/artifacts/',
  'conformance/images/',
  // These only report the measurements.
  'conformance/harness/journal.ts',
  'conformance/harness/labels.ts',
  // It changes with each release. A suite declares the released manifests that it installs.
  'test/released/releases.ts',
];

/** Many suites use a command only as a tool, such as `vendor`. So a command counts only if the suite names it. */
const COMMAND_ENTRY = /^src\/cli\/(main|[^/]+\/cli)\.ts$/;

function isFollowed(importer: string, imported: string): boolean {
  if (COMMAND_ENTRY.test(imported)) {
    return importer.startsWith(CLI);
  }
  const contains = (prefix: string) => imported.startsWith(prefix);
  return (FOLLOWED.some(contains) || CODE_OF_COMMANDS.test(imported)) && !NOT_FOLLOWED.some(contains);
}

/** Returns paths relative to the root of the repository. */
export function experimentFiles(suite: Suite, tree: SourceTree): string[] {
  const { commands = [], absentSystems = [] } = suite;
  const entries = [`conformance/${suite.file}`, ...commands.map((command) => `${CLI}${command}/cli.ts`)];
  const files = new Set(entries.flatMap((entry) => tree.expand(entry)));
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (!file.endsWith('.ts')) continue;
    const imports = tree.imports(file).filter((imported) => isFollowed(file, imported));
    // A command names pages only in its messages.
    const data = tree.dataFiles(file).filter((named) => !CODE_OF_COMMANDS.test(file) || named.startsWith('src/'));
    for (const used of [...imports, ...data]) files.add(used);
  }
  const isForAbsentSystem = (file: string) =>
    CODE_OF_COMMANDS.test(file) && absentSystems.some((system) => file.includes(`/${system}`));
  return [...files].filter((file) => !isForAbsentSystem(file));
}
