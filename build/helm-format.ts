// Checks that Helm renders the chart of each example to the objects that cdk8s wrote:
// `npx tsx build/helm-format.ts [example...]`. Needs helm on the PATH.
import { deepStrictEqual } from 'assert';
import { execFileSync } from 'child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { objectKeyOf, KubeObject } from '../src/core/manifests/kube-object';
import { readFolder } from '../src/core/manifests/read/folder';
import { readYaml } from '../src/core/manifests/read/yaml';

const EXAMPLES = join(__dirname, '../examples');
const CDK8S = join(__dirname, '../node_modules/.bin/cdk8s');

/**
 * Returns the objects in an order that does not depend on Helm's. Environments may repeat a name, so the content
 * decides too.
 */
function objectsIn(texts: string[]): KubeObject[] {
  const objects = texts
    .flatMap(readYaml)
    .map(({ value }) => value as KubeObject)
    .filter(Boolean);
  const order = new Map(objects.map((object) => [object, objectKeyOf(object) + JSON.stringify(object)]));
  return objects.sort((a, b) => (order.get(a)! < order.get(b)! ? -1 : 1));
}

function compare(name: string): void {
  const chart = mkdtempSync(join(tmpdir(), 'chart-'));
  try {
    const env = { ...process.env, CDK8S_CHECK_UPGRADE: 'false' };
    execFileSync(CDK8S, ['synth', '--format', 'helm', '--chart-version', '1.0.0', '--output', chart], {
      cwd: join(EXAMPLES, name),
      env,
      stdio: 'pipe',
    });
    const written = objectsIn(readFolder(join(chart, 'templates'), 'chart').map(({ text }) => text));
    const rendered = objectsIn([
      execFileSync('helm', ['template', 'release', chart], { encoding: 'utf8', maxBuffer: 2 ** 28 }),
    ]);
    deepStrictEqual(rendered, written);
    console.log(`${name}: ${rendered.length} equal objects`);
  } catch (error) {
    console.error(`${name}: ${(error as Error).message}`);
    process.exitCode = 1;
  } finally {
    rmSync(chart, { recursive: true });
  }
}

const asked = process.argv.slice(2);
for (const name of asked.length > 0
  ? asked
  : readdirSync(EXAMPLES).filter((one) => existsSync(join(EXAMPLES, one, 'main.ts')))) {
  compare(name);
}
