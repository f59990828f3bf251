// Runs the commands of the manual.
import { readFileSync } from 'fs';
import { dirname, join } from 'path';
import { command } from './artifacts/command';
import { LocalCluster } from './cluster/cluster';

const LIMIT_SECONDS = 240;

/** Returns the first shell commands below a heading of a page in docs/. */
export function documentedCommands(page: string, heading: string): string {
  const text = readFileSync(join(__dirname, '../../docs', page), 'utf8');
  return new RegExp(`# ${heading}\\n.*?\`\`\`sh\\n(.*?)\`\`\``, 's').exec(text)![1];
}

/** Returns the shell commands of each numbered step below a heading that has some. */
export function documentedSteps(page: string, heading: string): string[] {
  const text = readFileSync(join(__dirname, '../../docs', page), 'utf8');
  const [section] = text.split(`# ${heading}\n`)[1].split(/^#/m);
  return [...section.matchAll(/```sh\n(.*?) *```/gs)].map(([, commands]) => commands.replace(/^ {3}/gm, ''));
}

/** Runs commands with the kubectl of a cluster. The first one that fails ends them. */
export async function runCommands(
  { kubectl, admin }: LocalCluster,
  commands: string,
  { cwd, env }: { cwd?: string; env?: Record<string, string> } = {},
): Promise<void> {
  const access = { PATH: `${dirname(kubectl)}:${process.env.PATH}`, KUBECONFIG: admin };
  await command('bash', ['-e', '-c', commands], { seconds: LIMIT_SECONDS, env: { ...access, ...env }, cwd });
}

/** Returns the shell blocks of a page, and the commands in its text that have a hyphen or a placeholder. */
export function commandsOfPage(page: string): string[] {
  const text = readFileSync(join(__dirname, '../../docs', page), 'utf8');
  const blocks = [...text.matchAll(/^( *)```sh\n(.*?) *```/gms)].map(([, indent, block]) =>
    block.replace(new RegExp(`^${indent}`, 'gm'), ''),
  );
  const inline = [...text.matchAll(/`((?:kubectl|npx|argocd) [^`\n]*[-<][^`\n]*)`/g)].map(([, line]) => line);
  return [...new Set([...blocks, ...inline])];
}
