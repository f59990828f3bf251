// The manifests of the examples, created by their own programs.
import { execFileSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { Yaml } from 'cdk8s';
import { KubeObject } from '../harness/kubernetes/api';

export const EXAMPLES = path.join(__dirname, '../../examples');

/** The PATH for the examples. It ends with a stand-in for Helm, which examples/shop runs. */
export const PATH_OF_EXAMPLES = `${process.env.PATH}${path.delimiter}${path.join(__dirname, '../../build/stand-ins')}`;

/** Objects that an API server alone can't handle: those of Argo CD, and namespaces, which the suite creates. */
const LEFT_OUT = ['Application', 'Namespace'];

/**
 * The oldest minor version of Kubernetes that supports all fields of an object. Programs that declare a newer version
 * use newer fields.
 */
export function sinceMinor({ kind, apiVersion, spec }: KubeObject): number {
  if (apiVersion !== 'batch/v1' || kind !== 'Job') return 0;
  if (spec?.successPolicy) return 31;
  return spec?.backoffLimitPerIndex === undefined ? 0 : 29;
}

export interface Example {
  readonly name: string;
  readonly objects: KubeObject[];
}

/** The examples that write a folder for each Kubernetes cluster. The objects of their clusters have the same names. */
const OF_SEVERAL_CLUSTERS = ['two-clouds'];

/**
 * All TypeScript examples, with one entry for each Kubernetes cluster. Another check compares the Python examples with
 * them.
 */
export function examples(scratch: string): Example[] {
  return fs
    .readdirSync(EXAMPLES)
    .filter((name) => fs.existsSync(path.join(EXAMPLES, name, 'main.ts')))
    .flatMap((name) => (OF_SEVERAL_CLUSTERS.includes(name) ? clustersOf(name, scratch) : [example(name, scratch)]))
    .map(({ name, objects }) => ({ name, objects: objects.filter(({ kind }) => !LEFT_OUT.includes(kind)) }));
}

function clustersOf(name: string, scratch: string): Example[] {
  const out = synthesize(name, scratch);
  return fs
    .readdirSync(out)
    .sort()
    .map((cluster) => ({ name: `${name}/${cluster}`, objects: objectsIn(path.join(out, cluster)) }));
}

/** Returns all manifests of an example. */
export function example(name: string, scratch: string): Example {
  return { name, objects: objectsIn(synthesize(name, scratch)) };
}

/** Runs the program of an example, and returns the folder with its manifests. */
function synthesize(name: string, scratch: string): string {
  const out = path.join(scratch, name);
  execFileSync(process.execPath, ['--import', 'tsx', path.join(EXAMPLES, name, 'main.ts')], {
    cwd: path.join(__dirname, '../..'),
    env: { ...process.env, PATH: PATH_OF_EXAMPLES, CDK8S_OUTDIR: out, TSX_TSCONFIG_PATH: 'conformance/tsconfig.json' },
  });
  return out;
}

function objectsIn(folder: string): KubeObject[] {
  const files = fs
    .readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => fs.statSync(path.join(folder, file)).isFile());
  return files.sort().flatMap((file) => Yaml.load(path.join(folder, file)) as KubeObject[]);
}
