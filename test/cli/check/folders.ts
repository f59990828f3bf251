import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { stringify } from 'yaml';
import * as command from '../../../src/cli/check/cli';
import { CommandResult, errorResult } from '../../../src/cli/command/result';

/** Two folders with manifests, and the command that compares them. */
export class Folders {
  readonly home = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));

  /** Writes a file. Objects become YAML documents, and strings are written unchanged. */
  write(file: string, ...objects: any[]): string {
    const path = join(this.home, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, objects.map((one) => (typeof one === 'string' ? one : stringify(one))).join('---\n'));
    return path;
  }

  check(...words: string[]): CommandResult {
    try {
      return command.run(['--previous', join(this.home, 'old'), join(this.home, 'new'), ...words]);
    } catch (error) {
      return errorResult(error);
    }
  }

  /** Compares previous objects with new ones. */
  compare(before: any[], after: any[], ...words: string[]): CommandResult {
    this.write('old/all.yaml', ...before);
    this.write('new/all.yaml', ...after);
    return this.check(...words);
  }

  remove(): void {
    rmSync(this.home, { recursive: true });
  }
}
