import { execFileSync } from 'child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { filesOf } from '../../build/charts/judged';
import { SET_UPS, SetUp } from '../../build/charts/set-ups';
import { chartsMarkdown, commands } from '../../build/charts-md';
import { statefulSet } from '../cli/survives/page/manifests';

const CHART: SetUp = {
  id: 'locks',
  title: 'Locks',
  source: { name: 'locks', version: '1.2.3', repository: 'https://charts.example.com' },
};
const EXAMPLE: SetUp = {
  id: 'locks',
  title: 'Locks',
  source: { project: 'example/locks', ref: 'v1', paths: ['locks.yaml'] },
};

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'charts-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function pageOf(setUp: SetUp, files: Record<string, string>): string {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return chartsMarkdown({ etcd: [setUp] }, folder);
}

test('docs/reference/what-charts-survive.md has the command of each set-up', () => {
  const lines = readFileSync(join(__dirname, '../../docs/reference/what-charts-survive.md'), 'utf8').split('\n');
  expect(lines.filter((line) => /^(helm|curl) /.test(line))).toEqual(
    Object.values(SET_UPS)
      .flat()
      .map((setUp) => filesOf(setUp)[0].command),
  );
});

test('a chart has its version, its verdicts, and the verdicts with the values that mend it', () => {
  const page = pageOf(
    { ...CHART, mend: ['spread=true'] },
    {
      'locks.yaml': statefulSet({ name: 'locks', spread: false }),
      'locks.mended.yaml': statefulSet({ name: 'locks' }),
    },
  );
  expect(page).toContain('helm template locks locks --repo https://charts.example.com --version 1.2.3 $FLAGS\n');
  expect(page).toContain('| [Locks](#locks) | pauses | stops until repaired | serves | serves | serves |');
  expect(page).toMatch(/^\| zone lost \| stops until repaired \| .* \| serves \|$/m);
  expect(page).toContain('\n--set spread=true\n');
});

test('the fields that mend an example are set in its object', () => {
  const page = pageOf(
    { ...EXAMPLE, mend: ['PodDisruptionBudget/locks.spec.maxUnavailable=1'] },
    {
      'locks.yaml': statefulSet({ name: 'locks', maxUnavailable: 0 }),
    },
  );
  expect(page).toMatch(/^\| node drained \| drain blocked \| .* \| serves \|$/m);
});

test('the last writes of an asynchronous replica are distinguished from other lost data', () => {
  const spec = { instances: 3, storage: { size: '1Gi' } };
  const cluster = JSON.stringify({
    apiVersion: 'postgresql.cnpg.io/v1',
    kind: 'Cluster',
    metadata: { name: 'db' },
    spec,
  });
  expect(pageOf(EXAMPLE, { 'locks.yaml': cluster })).toContain('| loses last writes |\n');
  expect(pageOf(EXAMPLE, { 'locks.yaml': statefulSet({ name: 'locks', replicas: 1 }) })).toContain('| loses data |\n');
});

test.each<[string, SetUp, Record<string, string>, RegExp]>([
  ['a missing file', EXAMPLE, {}, /has no locks.yaml. Write it with: curl/],
  ['a file without a data system', EXAMPLE, { 'locks.yaml': '' }, /has no data system/],
  [
    'values without effect',
    { ...EXAMPLE, mend: ['StatefulSet.spec.replicas=3'] },
    { 'locks.yaml': statefulSet({ name: 'locks' }) },
    /improve no verdict/,
  ],
  [
    'a field of another kind',
    { ...EXAMPLE, mend: ['Cluster.spec.size=3'] },
    { 'locks.yaml': statefulSet({ name: 'locks' }) },
    /has no Cluster/,
  ],
])('%s is an error', (_name, setUp, files, message) => {
  expect(() => pageOf(setUp, files)).toThrow(message);
});

test('the shell passes values with spaces and JSON to Helm as they are written', () => {
  const script = commands({ etcd: [{ ...CHART, values: ['config=a = b', 'list=[{"a":1}]'] }] });
  execFileSync('sh', ['-ec', `helm() { printf '%s\\n' "$@"; }\n${script}`], { cwd: folder });
  expect(readFileSync(join(folder, 'locks.yaml'), 'utf8').split('\n').slice(-5, -1)).toEqual([
    '--set',
    'config=a = b',
    '--set-json',
    'list=[{"a":1}]',
  ]);
});
