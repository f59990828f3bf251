// Runs the commands of the manual.
import { readFileSync } from 'fs';
import { dirname, join } from 'path';
import { command } from './artifacts/command';
import { LocalCluster } from './cluster/cluster';

const LIMIT_SECONDS = 240;

const readPage = (page: string) => readFileSync(join(__dirname, '../../docs', page), 'utf8');

/** Returns the text below a heading of a page in docs/, with its subsections. */
export function sectionOf(page: string, heading: string): string {
  const parts = readPage(page).split(/^(```.*?^```|#+ [^\n]*)$/ms);
  const levelOf = (part: string) => /^(#+) /.exec(part)?.[1].length ?? Infinity;
  const start = parts.findIndex((part) => /^#+ (.*)/.exec(part)?.[1] === heading);
  if (start < 0) throw new Error(`${page} has no heading "${heading}"`);
  const rest = parts.slice(start + 1);
  const end = rest.findIndex((part) => levelOf(part) <= levelOf(parts[start]));
  return (end < 0 ? rest : rest.slice(0, end)).join('');
}

/** Returns the shell blocks of a text, without the indentation of their list. */
export function shellBlocksOf(text: string): string[] {
  return [...text.matchAll(/^( *)```sh\n(.*?) *```/gms)].map(([, indent, block]) =>
    block.replace(new RegExp(`^${indent}`, 'gm'), ''),
  );
}

/** Returns the first shell commands below a heading of a page in docs/. */
export function documentedCommands(page: string, heading: string): string {
  return shellBlocksOf(readPage(page).split(`# ${heading}\n`)[1])[0];
}

/** Returns the shell commands of each numbered step between a heading and the next one. */
export function documentedSteps(page: string, heading: string): string[] {
  return shellBlocksOf(sectionOf(page, heading).split(/^#+ /m)[0]);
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

/** Returns the shell blocks of a page or section, and the commands in its text that have a hyphen or a placeholder. */
export function commandsOfPage(page: string, heading?: string): string[] {
  const text = heading === undefined ? readPage(page) : sectionOf(page, heading);
  const inline = [...text.matchAll(/`((?:kubectl|npx|argocd) [^`\n]*[-<][^`\n]*)`/g)].map(([, line]) => line);
  return [...new Set([...shellBlocksOf(text), ...inline])];
}
