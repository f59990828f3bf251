import { spawnSync } from 'child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { releasedText } from './releases';

const root = join(__dirname, '..', '..');

/** A property, a method or a value of an enum. */
export interface Member {
  name: string;
  optional?: boolean;
  readonly parameters?: { readonly name: string; optional?: boolean }[];
}

/** The parts of a jsii assembly that the tests change. */
interface Assembly {
  readonly types: Record<string, { members: Member[]; properties: Member[]; methods: Member[] }>;
}

/** Returns the assembly of a release. `commit` identifies the release. */
export function released(commit: string): Assembly {
  return JSON.parse(releasedText(commit, 'assembly.json'));
}

/** Returns the assembly that `npm run compile` has written. */
export function compiled(): Assembly {
  return JSON.parse(readFileSync(join(root, '.jsii'), 'utf8'));
}

/** Returns the incompatible changes from one assembly to another, in the format of jsii-diff. */
export function incompatibilities(before: Assembly, after: Assembly): string[] {
  const folders = [before, after].map(asPackage);
  try {
    const { status, stderr } = spawnSync(process.execPath, [require.resolve('jsii-diff/bin/jsii-diff'), ...folders], {
      encoding: 'utf8',
      env: { ...process.env, JSII_SILENCE_WARNING_END_OF_LIFE_NODE_VERSION: '20' },
    });
    const found = stderr.split('\n').filter((line) => /^err /.test(line));
    if (status !== (found.length > 0 ? 1 : 0)) throw new Error(`jsii-diff exited with ${status}: ${stderr}`);
    return found;
  } finally {
    folders.forEach((folder) => rmSync(folder, { recursive: true }));
  }
}

/**
 * Writes an assembly to a folder with links to node_modules, because jsii-diff also loads the types of cdk8s and
 * constructs.
 */
function asPackage(assembly: Assembly): string {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  symlinkSync(join(root, 'package.json'), join(folder, 'package.json'));
  writeFileSync(join(folder, '.jsii'), JSON.stringify(assembly));
  return folder;
}
