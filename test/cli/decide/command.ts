import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { CommandResult, errorResult } from '../../../src/cli/command/result';
import { run } from '../../../src/cli/decide/cli';
import { CHECKED_ON } from '../../../src/support/decide/projects';

interface JsonFinding {
  readonly id: string;
  readonly text: string;
}

/** The fields of the JSON output that tests read. */
interface JsonDecision {
  readonly name: string;
  readonly verdict: string;
  readonly answers: Record<string, { readonly value: string; readonly origin: string }>;
  readonly gaps: JsonFinding[];
  readonly alternatives: { readonly operator: string; readonly gaps: JsonFinding[] }[];
  readonly risks: JsonFinding[];
  readonly flips: { readonly set: string; readonly verdict: string }[];
}

/** Runs the command on the day on which the library's facts were checked, unless the words name another. */
export function decide(...words: string[]): CommandResult {
  try {
    return run(words.includes('--today') ? words : [...words, '--today', CHECKED_ON]);
  } catch (error) {
    return errorResult(error);
  }
}

export function decisions(...words: string[]): JsonDecision[] {
  const { out, err } = decide(...words, '--json');
  if (err !== '') throw new Error(err);
  return JSON.parse(out).decisions;
}

export const ids = (findings: readonly JsonFinding[]) => findings.map(({ id }) => id);

/** Runs each test of the file in an empty working directory. */
export function inEmptyFolder(): void {
  const before = process.cwd();
  let folder: string;
  beforeEach(() => process.chdir((folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-')))));
  afterEach(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
}
