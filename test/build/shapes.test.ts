import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';

const ROOT = join(__dirname, '..', '..');

/** Runs build/shapes.mjs on a package with these exports, whose assembly has no other class than `Cluster`. */
function buildShapes(names: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  try {
    for (const root of ['src', 'lib']) mkdirSync(join(folder, root, 'core/prop-check'), { recursive: true });
    const types = {
      'cdk8s-data.Cluster': { kind: 'class' },
      'cdk8s-data.EngineSpec': { kind: 'interface', datatype: true },
    };
    writeFileSync(join(folder, '.jsii'), JSON.stringify({ types }));
    writeFileSync(join(folder, 'lib/cluster.js'), names.map((name) => `exports.${name} = {};`).join('\n'));
    const getters = names.map((name) => `get ${name}() { return cluster.${name}; }`);
    writeFileSync(
      join(folder, 'lib/index.js'),
      `const cluster = require('./cluster'); module.exports = { ${getters.join()} };`,
    );
    return spawnSync(process.execPath, [join(ROOT, 'build/shapes.mjs')], { cwd: folder, encoding: 'utf8' });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('the build accepts public types', () => {
  expect(buildShapes(['Cluster'])).toMatchObject({ status: 0, stderr: '' });
});

test('the build refuses other exports, and names their files', () => {
  expect(buildShapes(['Cluster', 'MAX_BYTES', 'formatValue'])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('not in the jsii assembly: MAX_BYTES (./cluster), formatValue (./cluster).'),
  });
});
