import { execFileSync } from 'child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import * as ts from 'typescript';
import { parseAllDocuments } from 'yaml';

/** The program and the commands of docs/gitops.md. */
const PAGE = readFileSync(join(__dirname, '..', '..', 'docs', 'gitops.md'), 'utf8').split('## Several environments')[1];
const fence = (language: string) => new RegExp(`\`\`\`${language}\\b[^\\n]*\\n([\\s\\S]*?)\`\`\``).exec(PAGE)![1];

let scratch: string;
beforeEach(() => {
  scratch = mkdtempSync(join(tmpdir(), 'environments-'));
});
afterEach(() => rmSync(scratch, { recursive: true }));

function synth(environment: string): any[] {
  const out = join(scratch, environment);
  const program = ts.transpileModule(fence('ts'), {
    compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 },
  }).outputText;
  Object.assign(process.env, { ENVIRONMENT: environment, CDK8S_OUTDIR: out });
  try {
    new Function('require', 'exports', program)((name: string) => jest.requireActual(name), {});
  } finally {
    delete process.env.ENVIRONMENT;
    delete process.env.CDK8S_OUTDIR;
  }
  return readdirSync(out)
    .sort()
    .flatMap((file) => parseAllDocuments(readFileSync(join(out, file), 'utf8')).map((document) => document.toJS()));
}

test.each([
  ['dev', 3, '20Gi'],
  ['test', 3, '20Gi'],
  ['staging', 3, '200Gi'],
  ['prod', 6, '500Gi'],
])('the program in docs/gitops.md renders the environment %s', (environment, brokers, size) => {
  const objects = synth(environment);
  const set = objects.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === 'events-broker');
  expect([set.spec.replicas, set.spec.volumeClaimTemplates[0].spec.resources.requests.storage]).toEqual([
    brokers,
    size,
  ]);
  expect(objects.find(({ kind }) => kind === 'ExternalSecret').spec.data[0].remoteRef.key).toBe(
    `${environment}/report`,
  );
  expect(
    objects
      .filter(({ kind }) => kind === 'Application')
      .map(({ metadata, spec }) => [metadata.name, spec.destination.name, spec.source.targetRevision]),
  ).toEqual([[`shop-${environment}-kafka`, environment, `deploy/${environment}`]]);
  expect(objects.filter(({ kind }) => kind === 'Secret')).toEqual([]);
});

test('a promotion moves the branch, and fails if the branch has a commit that the previous environment lacks', () => {
  const git = (...words: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], {
      cwd: scratch,
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  const promote = () => execFileSync('bash', ['-e', '-c', fence('sh')], { cwd: scratch, stdio: 'pipe' });
  const commit = (branch: string, text: string) => {
    writeFileSync(join(scratch, 'main.ts'), text);
    git('add', 'main.ts');
    git('commit', '--quiet', '--message', text);
    git('push', '--quiet', 'origin', `HEAD:refs/heads/${branch}`);
  };
  git('init', '--quiet', '--initial-branch', 'work');
  git('init', '--quiet', '--bare', 'origin');
  git('remote', 'add', 'origin', join(scratch, 'origin'));
  commit('staging', 'first');
  promote();
  expect(git('ls-remote', 'origin', 'prod')).toContain(git('rev-parse', 'HEAD'));
  commit('prod', 'hotfix');
  expect(promote).toThrow(/rejected/);
});
