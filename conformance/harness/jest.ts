// Runs suites, one after the other.
import { spawn } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { addToJournal } from './journal';
import { sampleLoad } from './load';
import { Suite } from './suite';

/**
 * Runs all suites, also after one has failed, and notes those that pass in the journal. Returns the first exit code
 * that is not 0.
 * @param enforcesPolicies whether the cluster enforces NetworkPolicies at this moment
 */
export async function jest(suites: readonly Suite[], enforcesPolicies: () => boolean = () => false): Promise<number> {
  let firstFailure = 0;
  for (const suite of suites) {
    const enforcedBefore = enforcesPolicies(),
      load = sampleLoad();
    const code = await runFiles(testFiles(suite));
    const conditions = { load: load(), policies: suite.nodes === true && enforcedBefore && enforcesPolicies() };
    if (code === 0) {
      addToJournal({ suite: suite.name, passed: conditions });
    }
    console.log(`${suite.name}: ${code === 0 ? 'passed' : 'FAILED'} at a mean load of ${conditions.load.mean}`);
    firstFailure ||= code;
  }
  return firstFailure;
}

/** Returns the absolute paths of a suite's tests. */
export function testFiles({ file }: Suite): string[] {
  const named = path.join(__dirname, '..', file);
  return fs.statSync(named).isDirectory() ? fs.readdirSync(named).map((name) => path.join(named, name)) : [named];
}

function runFiles(files: readonly string[]): Promise<number> {
  const root = path.join(__dirname, '../..'),
    only = process.env.CONFORMANCE_ONLY;
  return new Promise((resolve) => {
    spawn(
      process.execPath,
      [
        path.join(root, 'node_modules/jest/bin/jest.js'),
        '--config',
        path.join(__dirname, '../jest.config.cjs'),
        '--runInBand',
        '--verbose',
        ...(only ? [`--testNamePattern=${only}`] : []),
        '--runTestsByPath',
        ...files,
      ],
      { stdio: 'inherit', cwd: root },
    ).on('close', (code) => resolve(code ?? 1));
  });
}
