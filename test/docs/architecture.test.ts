import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const ROOT = join(__dirname, '../..');

const PAGE = readFileSync(join(ROOT, 'ARCHITECTURE.md'), 'utf8');
const TREE = PAGE.split('```')[1];
/** The folders of src/, from the top of the tree to its bottom. */
const LAYERS = [...TREE.matchAll(/^ {2}([-a-z]+)\//gm)].map(([, folder]) => folder);

function foldersIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
}

/** Returns the imports of each file in src/, by default without those of types only. */
function importsOfFiles({ withTypes = false } = {}): Map<string, string[]> {
  const files = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.ts'),
  );
  return new Map(
    files.map((file) => {
      const paths = [
        ...readFileSync(join(ROOT, 'src', file), 'utf8').matchAll(
          /^(?:import|export) (type )?(?:[^;']* from )?'(\.[^']*)';/gm,
        ),
      ];
      const imported = paths
        .filter(([, typeOnly]) => withTypes || !typeOnly)
        .map(([, , path]) => join(dirname(file), path));
      return [
        file,
        imported.map((path) => [`${path}.ts`, join(path, 'index.ts')].find((name) => files.includes(name))!),
      ];
    }),
  );
}

/** Returns the nodes of a graph that are part of a cycle, or lead to one. */
function inCycles(graph: Map<string, string[]>): string[] {
  const left = new Map(graph);
  for (let before = Infinity; left.size < before;) {
    before = left.size;
    for (const [node, targets] of left) if (!targets.some((other) => left.has(other))) left.delete(node);
  }
  return [...left.keys()];
}

const CODE_OF_COMMANDS = /^(cli|support|catalogue|systems\/others|systems\/[^/]+\/commands)\//;

/** The files of catalogue/ that programs use. */
const LIBRARY_CATALOGUE = /^catalogue\/(index|generated-secret|operators|shared-user|vendored-operator)\.ts$/;

const IMPORTS = [...importsOfFiles()].flatMap(([file, imported]) => imported.map((other) => [file, other]));

test('the tree lists each folder of src/ once, and names their subfolders', () => {
  expect([...LAYERS].sort()).toEqual(foldersIn('src').sort());
  expect(LAYERS.flatMap((layer) => foldersIn(`src/${layer}`)).filter((folder) => !TREE.includes(`${folder}/`))).toEqual(
    [],
  );
});

test('folders import only from the folders below them in the tree', () => {
  const layerOf = (file: string) => LAYERS.indexOf(file.split('/')[0]);
  const between = IMPORTS.filter(([file, other]) => file.includes('/') && layerOf(file) !== layerOf(other));
  expect(between.length).toBeGreaterThan(500);
  expect(between.filter(([file, other]) => layerOf(file) > layerOf(other))).toEqual([]);
});

test("no system imports another, except that Kafka's operators run ZooKeeper too", () => {
  const systemOf = (file: string) => /^systems\/([-a-z]+)\//.exec(file)?.[1];
  const imported = IMPORTS.filter(
    ([file, other]) => systemOf(file) && systemOf(other) && systemOf(file) !== systemOf(other),
  ).map(([file, other]) => `${systemOf(file)} ${other}`);
  expect([...new Set(imported)]).toEqual(['kafka systems/others/zookeeper.ts']);
});

test('no subfolder imports itself through other subfolders', () => {
  const subfolderOf = (file: string) => /^[-a-z]+\/[-a-z]+\//.exec(file)?.[0];
  const graph = new Map<string, string[]>();
  for (const [from, to] of IMPORTS.map((files) => files.map(subfolderOf))) {
    if (from && to && from !== to) graph.set(from, [...(graph.get(from) ?? []), to]);
  }
  expect(graph.size).toBeGreaterThan(25);
  expect(inCycles(graph)).toEqual([]);
});

test('no file imports itself through other files', () => {
  expect(inCycles(importsOfFiles())).toEqual([]);
});

test('no file imports its own types through other files', () => {
  const imports = importsOfFiles({ withTypes: true });
  expect(imports.size).toBeGreaterThan(1000);
  expect(inCycles(imports)).toEqual([]);
});

test('other commands use the model of systems, and not the command survives', () => {
  const users = IMPORTS.filter(([, other]) => other.startsWith('cli/survives/')).map(([file]) => file);
  expect(users.filter((file) => !file.startsWith('cli/survives/'))).toEqual([]);
});

test('the library imports nothing that only the commands need', () => {
  const isOfCommands = (file: string) => CODE_OF_COMMANDS.test(file) && !LIBRARY_CATALOGUE.test(file);
  expect(IMPORTS.filter(([file, other]) => !isOfCommands(file) && isOfCommands(other))).toEqual([]);
});

describe("a system's knowledge stays in its folder", () => {
  test('only the list imports the systems for the commands', () => {
    // systems/database-images.ts, with the names of images, is in no system's folder: the library reads it too.
    const importers = IMPORTS.filter(
      ([file, other]) => /^(cli|catalogue)\//.test(file) && /^systems\/.*\//.test(other),
    );
    expect([...new Set(importers.map(([file]) => file))].filter((file) => !LIBRARY_CATALOGUE.test(file))).toEqual([
      'catalogue/systems.ts',
    ]);
  });

  test('each system is in the list', () => {
    const listed = importsOfFiles().get('catalogue/systems.ts')!;
    const systems = [
      ...foldersIn('src/systems').map((name) => `systems/${name}/`),
      ...readdirSync(join(ROOT, 'src/systems/others')).map((name) => `systems/others/${name}`),
    ];
    expect(systems.filter((path) => !listed.some((file) => file.startsWith(path)))).toEqual([]);
  });

  /** The shared files of the commands that name a system in their code. None has a setting or a version. */
  const EXCEPTIONS = [
    // names that suggest data, also of systems that the commands don't know
    'catalogue/data-kinds.ts',
    'catalogue/data-names.ts',
    'catalogue/data-risks.ts',
    'catalogue/operator-charts.ts',
    // the values of a stored format
    'cli/cost/prices/price-file.ts',
    // examples in help and hints, and the order of the help
    'cli/cost/usage.ts',
    'cli/decide/systems.ts',
    'cli/decide/usage.ts',
    'cli/images/usage.ts',
    'cli/model/input.ts',
    // single kinds, roles or names of Secrets
    'cli/cost/read/usage.ts',
    'cli/model/read/created-secrets.ts',
    'cli/model/read/group.ts',
    'cli/status/missing.ts',
    'cli/status/needs.ts',
    'cli/status/resources.ts',
    // the type of a stream's sources
    'support/system-support.ts',
  ];

  test('only the known exceptions name a system outside of it', () => {
    const name =
      /postgres|cnpg|kafka|strimzi|valkey|\bredis|ssandra|\bflink|spark|mongo|rabbit|mysql|mariadb|elasticsearch|zookeeper|clickhouse|\betcd|minio|\bnats\b|pulsar|redpanda|cockroach|consul\b|\bvault/i;
    // The rules of check cite systems as their sources. test/cli/check/rules.test.ts reads their code.
    const shared = [...importsOfFiles().keys()].filter(
      (file) => /^(cli|support|catalogue)\/(?!check\/rules\/|systems\.ts)/.test(file) && !LIBRARY_CATALOGUE.test(file),
    );
    const codeOf = (file: string) =>
      readFileSync(join(ROOT, 'src', file), 'utf8').replace(/^\s*(\/\*|\*|\/\/).*/gm, '');
    expect(shared.filter((file) => name.test(codeOf(file))).sort()).toEqual([...EXCEPTIONS].sort());
  });
});

test('the page has at most 1,500 words', () => {
  expect(PAGE.match(/\S+/g)!.length).toBeLessThanOrEqual(1500);
});

test('each file and folder that the page names exists', () => {
  const named = [...PAGE.matchAll(/`((?:src\/|test\/|build\/|core\/|render\/builtin|workloads\/|cli\/)[^`<]*)`/g)].map(
    ([, path]) => path,
  );
  expect(named.length).toBeGreaterThan(30);
  expect(named.filter((path) => !existsSync(join(ROOT, path)) && !existsSync(join(ROOT, 'src', path)))).toEqual([]);
});
