import { execFileSync } from 'child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { App, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { AzureDiskClass } from '../../../../src';
import { collectWarnings } from '../../platform/stack';

const warnings = collectWarnings();
const ROOT = join(__dirname, '../../../..');

/**
 * Writes the same app with the library's copy of cdk8s and with its own. It has lazy values, a patch, a resolver, and
 * texts that need quotes.
 */
const PROGRAM = `
const { CassandraCluster, CassandraVersion, DataStorage, Platform } = require(${JSON.stringify(join(ROOT, 'src'))});
const copies = [require(${JSON.stringify(require.resolve('cdk8s'))}), require('cdk8s')];
const yaml = copies.map(({ ApiObject, App, Chart, JsonPatch, Lazy, Size }) => {
  const app = new App({ resolvers: [{ resolve() {} }] });
  Platform.onPrem({ zones: ['a', 'b', 'c'] }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop' });
  const users = new CassandraCluster(chart, 'users', { version: CassandraVersion.V5_0_9, replicas: 3, storage: DataStorage.persistent(Size.gibibytes(100)) });
  users.addKeyspace('profiles');
  users.object('Job', 'users-setup').addJsonPatch(JsonPatch.add('/metadata/labels/team', 'a'));
  new ApiObject(chart, 'umask', { apiVersion: 'v1', kind: 'ConfigMap', data: { UMASK: Lazy.any({ produce: () => '0o022' }) } });
  return app.synthYaml();
});
console.log(JSON.stringify({ separate: copies[0].App !== copies[1].App, yaml }));
`;

test('an app of another copy of cdk8s has the same manifests', () => {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  try {
    mkdirSync(join(folder, 'node_modules'));
    cpSync(dirname(require.resolve('cdk8s/package.json')), join(folder, 'node_modules/cdk8s'), { recursive: true });
    symlinkSync(dirname(require.resolve('constructs/package.json')), join(folder, 'node_modules/constructs'));
    writeFileSync(join(folder, 'main.js'), PROGRAM);
    const { separate, yaml } = JSON.parse(
      execFileSync(process.execPath, ['--import', 'tsx', join(folder, 'main.js')], { cwd: ROOT, encoding: 'utf8' }),
    );
    expect(separate).toBe(true);
    expect(yaml[0]).toContain('UMASK: "0o022"');
    expect(yaml[1]).toBe(yaml[0]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('a copy of cdk8s that is no loaded module, as in a bundle, causes a warning', () => {
  const app = Object.assign(new Construct(undefined as never, ''), { resolvers: new App().resolvers });
  new AzureDiskClass(new Chart(app, 'shop'), 'disks');
  expect(warnings()).toContain('the app uses another copy of cdk8s');
});
