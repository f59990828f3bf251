import { Testing, Yaml } from 'cdk8s';
import { parseAllDocuments } from 'yaml';
import { unclear } from './complaint';
import { Declaration, declarations, declare, externalSecrets, plausible } from './declarations';
import { readProperties } from './java-properties';
import { runWithSafeQuoting } from '../../../src/core/manifests/write/yaml-quoting';
import { serverProperties, structuralFindings } from '../../render/builtin/structure';
import { fc } from '../../seeded';

/**
 * Any declaration leads to a clear error or to valid objects. A failed test prints the smallest declaration that it
 * found, and the seed that reproduces it.
 */

type Outcome = { readonly objects: any[] } | { readonly error: unknown };

function outcome(told: Declaration): Outcome {
  try {
    return { objects: Testing.synth(declare(told)) };
  } catch (error) {
    return { error };
  }
}

/** Findings about the user's workloads, which cdk8s-plus renders. */
const THEIRS = /^(security|token|quantity|label): Deployment /;

/** Returns the Secrets that Jobs create in the cluster. */
function madeInTheCluster(objects: any[]): string[] {
  return objects
    .filter(({ kind }) => kind === 'Job')
    .flatMap(({ spec }) => spec.template.spec.containers[0].env)
    .flatMap((variable: any) => (variable.name === 'SECRETS' ? variable.value.trim().split('\n') : []));
}

function findings(told: Declaration, objects: any[]): string[] {
  const minor = Number(told.platform?.kubernetesVersion?.split('.')[1] ?? 27);
  return structuralFindings(objects, {
    externalSecrets: [...externalSecrets(told), ...madeInTheCluster(objects)],
    kubernetesMinor: minor,
  }).filter((finding) => !THEIRS.test(finding));
}

/** A registry's host, a path in lower case, a tag or a digest: https://github.com/distribution/reference */
const IMAGE =
  /^([\w.-]+(:\d+)?\/)?[a-z0-9]+([._-]+[a-z0-9]+)*(\/[a-z0-9]+([._-]+[a-z0-9]+)*)*(:[\w][\w.-]{0,127})?(@sha256:[0-9a-f]{64})?$/;

/**
 * Returns the settings that Kafka would read with a different value, and the image names that the kubelet can't pull.
 */
function misread(told: Declaration, objects: any[]): string[] {
  const sets = objects.filter(({ kind }) => kind === 'StatefulSet');
  const live: string[] = objects
    .filter(({ kind }) => kind === 'Job')
    .flatMap(({ spec }) => spec.template.spec.containers[0].env)
    .flatMap((variable: any) => (variable.name === 'SETTINGS' ? variable.value.split('\n').filter(Boolean) : []));
  const read: Record<string, string> = Object.assign(
    Object.fromEntries(live.map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)])),
    ...sets.map((set) => readProperties(serverProperties(objects, set))),
  );
  const settings = Object.entries(told.config ?? {})
    .filter(([key, value]) => read[key] !== value)
    .map(([key]) => `${key}: ${read[key]}`);
  const images: string[] = sets.map(({ spec }) => spec.template.spec.containers[0].image);
  return [...settings, ...images.filter((image) => !IMAGE.test(image))];
}

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

test('any declaration leads to a clear error or to valid objects, and a second synthesis gives the same result', async () => {
  const seen = { objects: 0, error: 0 };
  // half of the declarations are plausible, because few of the arbitrary ones are valid
  await fc.assert(
    fc.property(
      fc.oneof(
        declarations,
        plausible.map((told) => ({ ...told, accepted: 'all' as const })),
      ),
      (told) => {
        const first = outcome(told);
        if ('error' in first) {
          seen.error++;
          expect(unclear(first.error, told.id)).toEqual([]);
        } else {
          seen.objects++;
          expect([...findings(told, first.objects), ...misread(told, first.objects)]).toEqual([]);
        }
        const again = outcome(told);
        expect('error' in again ? (again.error as Error).message : JSON.stringify(again.objects)).toBe(
          'error' in first ? (first.error as Error).message : JSON.stringify(first.objects),
        );
      },
    ),
    { numRuns: 150 },
  );
  // both outcomes must be covered
  expect(seen.objects).toBeGreaterThan(10);
  expect(seen.error).toBeGreaterThan(10);
});

test.each(['1.1', '1.2'] as const)(
  'a parser for YAML %s reads the same objects from the written manifests',
  async (version) => {
    await fc.assert(
      fc.property(plausible, (told) => {
        const result = outcome({ ...told, accepted: 'all' });
        fc.pre('objects' in result);
        const objects = (result as { objects: any[] }).objects;
        const written = runWithSafeQuoting(() => Yaml.stringify(...objects));
        expect(parseAllDocuments(written, { version }).map((document) => (document as any).toJS())).toEqual(objects);
      }),
      { numRuns: 8 },
    );
  },
);
