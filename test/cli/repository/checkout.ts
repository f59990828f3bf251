import { execFileSync } from 'child_process';
import { chmodSync, mkdirSync, readFileSync, symlinkSync } from 'fs';
import { join } from 'path';
import * as check from '../../../src/cli/check/cli';
import { CommandResult, errorResult } from '../../../src/cli/command/result';
import { findExecutable } from '../../../src/cli/repository/tools';
import * as survives from '../../../src/cli/survives/cli';
import { Folders } from '../check/folders';

/** The real tools of this machine. */
export const TOOLS = Object.fromEntries(
  ['git', 'helm', 'kubectl', 'kustomize'].map((name) => [name, findExecutable(name)!]),
);

/**
 * A git repository in the folder `repo`, with only the tools that a test installs. Outputs have paths relative to it.
 */
export class Checkout {
  private readonly folders = new Folders();
  private readonly path = process.env.PATH;
  public readonly root = join(this.folders.home, 'repo');
  private readonly bin = join(this.folders.home, 'bin');

  public constructor() {
    for (const folder of [this.root, this.bin]) mkdirSync(folder);
    this.install('git');
    process.env.PATH = this.bin;
    this.git('init', '--quiet');
  }

  public install(tool: string): void {
    symlinkSync(TOOLS[tool], join(this.bin, tool));
  }

  /**
   * Installs a script that prints a text, and returns a function that reads the arguments and variables of its calls.
   */
  public fake(tool: string, output: string): () => string {
    const calls = this.folders.write('calls', '');
    const script = `#!/bin/sh\necho "$*" >> ${calls}\nexport -p >> ${calls}\n/bin/cat ${this.folders.write('output', output)}\n`;
    chmodSync(this.folders.write(`bin/${tool}`, script), 0o755);
    return () => readFileSync(calls, 'utf8');
  }

  public write(file: string, ...objects: unknown[]): string {
    return this.folders.write(`repo/${file}`, ...objects);
  }

  public kustomization(folder: string, fields: object): void {
    this.write(`${folder}/kustomization.yaml`, {
      apiVersion: 'kustomize.config.k8s.io/v1beta1',
      kind: 'Kustomization',
      ...fields,
    });
  }

  public git(...words: string[]): string {
    return execFileSync(TOOLS.git, ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], {
      cwd: this.root,
      encoding: 'utf8',
      stdio: 'pipe',
    }).trim();
  }

  public commit(): string {
    this.git('add', '--all');
    this.git('commit', '--quiet', '--allow-empty', '--message', 'a');
    return this.git('rev-parse', 'HEAD');
  }

  public survives(...words: string[]): CommandResult {
    return this.answer(() => survives.run([this.root, ...words]));
  }

  /** Compares the working tree, or a folder of it, with the last commit. */
  public check(folder: string = '.', ...words: string[]): CommandResult {
    return this.answer(() =>
      check.run([...(words.includes('--base') ? [] : ['--base', 'HEAD']), join(this.root, folder), ...words]),
    );
  }

  private answer(run: () => CommandResult): CommandResult {
    process.env.GITHUB_WORKSPACE = this.root;
    let answer: CommandResult;
    try {
      answer = run();
    } catch (error) {
      answer = errorResult(error);
    }
    const [out, err] = [answer.out, answer.err].map((text) => text.replaceAll(`${this.root}/`, ''));
    return { ...answer, out, err };
  }

  public remove(): void {
    process.env.PATH = this.path;
    delete process.env.GITHUB_WORKSPACE;
    this.folders.remove();
  }
}
