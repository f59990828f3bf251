// Copies all files in src/ except TypeScript (scripts and their configuration) to lib/, because jsii does not.
// Scripts are also copied to the paths that manifests name.
import { copyFileSync, cpSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { RELEASED_FOLDERS, RENAMED_SCRIPTS } from '../lib/core/script/released-folders.js';

for (const file of readdirSync('src', { recursive: true })) {
  if (file.endsWith('.ts') || file.endsWith('tsconfig.json') || !statSync(join('src', file)).isFile()) continue;
  const target = join('lib', file);
  mkdirSync(dirname(target), { recursive: true });
  copyFileSync(join('src', file), target);
}

for (const [folder, released] of Object.entries(RELEASED_FOLDERS)) {
  cpSync(join('src', folder), join('lib', released), { recursive: true });
}

for (const [released, script] of Object.entries(RENAMED_SCRIPTS)) {
  copyFileSync(join('src', script), join('lib', released));
}
