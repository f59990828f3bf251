import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const ROOT = join(__dirname, '../..');

const PAGE = readFileSync(join(ROOT, 'docs/architecture.md'), 'utf8');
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

test('the files of check have no cycle of types either', () => {
  const ofCheck = [...importsOfFiles({ withTypes: true })].filter(([file]) => file.startsWith('cli/check/'));
  expect(ofCheck.length).toBeGreaterThan(100);
  expect(inCycles(new Map(ofCheck))).toEqual([]);
});

test('other commands use the model of systems, and not the command survives', () => {
  const users = IMPORTS.filter(([, other]) => other.startsWith('cli/survives/')).map(([file]) => file);
  expect(users.filter((file) => !file.startsWith('cli/survives/'))).toEqual([]);
});

test('each file and folder that the page names exists', () => {
  const named = [...PAGE.matchAll(/`((?:src\/|test\/|build\/|core\/|render\/builtin|workloads\/|cli\/)[^`<]*)`/g)].map(
    ([, path]) => path,
  );
  expect(named.length).toBeGreaterThan(30);
  expect(named.filter((path) => !existsSync(join(ROOT, path)) && !existsSync(join(ROOT, 'src', path)))).toEqual([]);
});
