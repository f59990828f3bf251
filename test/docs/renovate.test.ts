import { readFileSync } from 'fs';
import { join } from 'path';
import { compileFunction } from 'vm';
import { Testing } from 'cdk8s';
import * as ts from 'typescript';
import { snippetsOf } from './snippets';
import * as library from '../../src';
import { warningsOf } from '../workloads/training/declare';

interface CustomManager {
  readonly matchStrings: string[];
  readonly depNameTemplate?: string;
}

const PAGE = join(__dirname, '../../docs/tasks/upgrade.md');
const PROGRAM = snippetsOf(PAGE)[0].statements!;
const CONFIG: { customManagers: CustomManager[]; packageRules: { matchDepNames?: string[] }[] } = JSON.parse(
  readFileSync(join(__dirname, '../../examples/renovate.json'), 'utf8'),
);

/** Returns the images that Renovate finds in a program, as `name:tag` or `name:tag@digest`. */
function extractImages(program: string): string[] {
  return CONFIG.customManagers.flatMap(({ matchStrings: [pattern], depNameTemplate }) =>
    [...program.matchAll(new RegExp(pattern, 'g'))].map(({ groups }) => {
      const { depName = depNameTemplate, currentValue, currentDigest } = groups!;
      return currentDigest ? `${depName}:${currentValue}@${currentDigest}` : `${depName}:${currentValue}`;
    }),
  );
}

function synthesize(program: string): { images: string[]; warnings: string } {
  const chart = Testing.chart();
  const { outputText } = ts.transpileModule(program, {
    compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 },
  });
  let manifests = '';
  const warnings = warningsOf(() => {
    compileFunction(outputText, ['require', 'exports', 'chart'])(() => library, {}, chart);
    manifests = JSON.stringify(Testing.synth(chart));
  });
  const images = [...manifests.matchAll(/"image":"([^"]+)"/g)].map(([, image]) => image);
  return { images: [...new Set(images)].sort(), warnings };
}

const isPinned = (image: string) => image.includes('@');

test("Renovate finds each image of the page's program, with its digest", () => {
  const { images, warnings } = synthesize(PROGRAM);
  expect(warnings).toBe('');
  expect(extractImages(PROGRAM).filter(isPinned).sort()).toEqual(images);
});

test.each([
  ['Postgres', '18.6'],
  ['Kafka', '4.3.0'],
  ['Valkey', '9.1.0'],
  ['Cassandra', '5.0.8'],
])('Renovate looks up %sVersion.of() in the image that the cluster runs, and may update it', (system, version) => {
  const program = `
    import { ${system}Cluster, ${system}Version } from 'cdk8s-data';
    ${system}Cluster.development(chart, 'db', { version: ${system}Version.of('${version}') });`;
  const found = extractImages(program);
  expect(found).toHaveLength(1);
  expect(synthesize(program).images).toContain(found[0]);
  expect(CONFIG.packageRules.flatMap(({ matchDepNames = [] }) => matchDepNames)).toContain(found[0].split(':')[0]);
});

test('an image stays pinned when Renovate has raised its tag and the version', () => {
  const { images, warnings } = synthesize(PROGRAM.replaceAll('18.7', '18.8'));
  expect(warnings).toBe('');
  expect(images).toContainEqual(expect.stringMatching(/postgres:18\.8@sha256:/));
});
