import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { parseAllDocuments, stringify } from 'yaml';

export const EXAMPLES = join(__dirname, '../../examples');

/** Runs a program in the same way as the CLI and returns its files by their paths. */
export function synth(name: string): Record<string, string> {
  const out = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  process.env.CDK8S_OUTDIR = out;
  try {
    jest.isolateModules(() => jest.requireActual(join(EXAMPLES, name, 'main.ts')));
    const files = readdirSync(out, { recursive: true, encoding: 'utf8' })
      .filter((file) => statSync(join(out, file)).isFile())
      .sort();
    return Object.fromEntries(files.map((file) => [file, readFileSync(join(out, file), 'utf8')]));
  } finally {
    delete process.env.CDK8S_OUTDIR;
    rmSync(out, { recursive: true });
  }
}

/**
 * The manifests without the text of scripts, which have their own tests. The hash of the scripts is in the template of
 * the pods.
 */
function readable(yaml: string): string {
  return parseAllDocuments(yaml)
    .map((document) => {
      const object: any = document.toJS();
      for (const file of Object.keys(object.kind === 'ConfigMap' ? object.data : {})) {
        if (/\.(sh|awk|yaml|txt)$/.test(file)) object.data[file] = '(left out)';
      }
      return stringify(object, { lineWidth: 0 });
    })
    .join('---\n');
}

/** Compares the manifests of an example with the snapshot beside the test file that calls this. */
export function matchesSnapshot(name: string): void {
  describe(`example ${name}`, () => {
    for (const [file, yaml] of Object.entries(synth(name))) {
      test(file, () => expect(readable(yaml)).toMatchSnapshot());
    }
  });
}
