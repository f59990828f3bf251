/*
 * Runs kustomize, kubectl and helm on files that other people wrote.
 */

import { spawnSync } from 'child_process';
import { createHash } from 'crypto';
import { accessSync, constants, mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { delimiter, isAbsolute, join } from 'path';
import { MAX_INPUT_MEGABYTES, tryStat } from '../../core/manifests/read/folder';
import { hideSecrets } from '../../core/secrets/hide-secrets';

const TIMEOUT_SECONDS = 60;

/** The output of a tool, or its error. */
export type ToolOutput = { readonly text: string } | { readonly error: string };

/** A proxy with a port that does not exist, so that requests fail before any connection. */
const UNREACHABLE_PROXY = 'http://127.0.0.1:99999';

/** The variables that programs and version managers need to start. Others may hold credentials. */
const INHERITED_VARIABLES = ['PATH', 'HOME', 'SystemRoot', 'USERPROFILE', 'TMPDIR', 'TEMP'];

/**
 * Returns the path of an installed program. Relative entries of PATH are skipped, because they lead into the
 * repository.
 */
export function findExecutable(name: string, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const folders = (env.PATH ?? '').split(delimiter).filter((folder) => isAbsolute(folder));
  return folders.map((folder) => join(folder, process.platform === 'win32' ? `${name}.exe` : name)).find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return tryStat(path)?.isFile() === true;
  } catch {
    return false;
  }
}

export function inTemporaryFolder<Result>(use: (folder: string) => Result): Result {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-data-'));
  try {
    return use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs a tool in an empty folder, without plugins, a cluster, or a way to download. */
export function runTool(program: string, args: readonly string[]): ToolOutput {
  return inTemporaryFolder((emptyFolder) => {
    const env = {
      ...Object.fromEntries(INHERITED_VARIABLES.map((name) => [name, process.env[name]])),
      ...Object.fromEntries(
        ['HELM_PLUGINS', 'HELM_CACHE_HOME', 'HELM_CONFIG_HOME', 'HELM_DATA_HOME', 'KUSTOMIZE_PLUGIN_HOME'].map(
          (name) => [name, emptyFolder],
        ),
      ),
      KUBECONFIG: join(emptyFolder, 'none'),
      HTTP_PROXY: UNREACHABLE_PROXY,
      HTTPS_PROXY: UNREACHABLE_PROXY,
      GIT_ALLOW_PROTOCOL: 'none',
    };
    return runInFolder(program, args, emptyFolder, env);
  });
}

/** Runs a tool in an empty folder, with the user's logins, proxies and network. */
export function runWithUserSettings(program: string, args: readonly string[]): ToolOutput {
  return inTemporaryFolder((emptyFolder) => runInFolder(program, args, emptyFolder, process.env));
}

function runInFolder(program: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv): ToolOutput {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    cwd,
    env,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: TIMEOUT_SECONDS * 1000,
    killSignal: 'SIGKILL',
    maxBuffer: MAX_INPUT_MEGABYTES * 1e6,
  });
  if (error) return { error: LIMIT_MESSAGES[(error as { code?: string }).code ?? ''] ?? error.message };
  return status === 0 ? { text: stdout } : { error: extractErrorMessage(stderr) };
}

const LIMIT_MESSAGES: Record<string, string> = {
  ETIMEDOUT: `it took more than ${TIMEOUT_SECONDS} s`,
  ENOBUFS: `it wrote more than ${MAX_INPUT_MEGABYTES} MB`,
};

/** Returns a tool's error on one line, without secrets. Of a long message it keeps the end, which has the cause. */
function extractErrorMessage(text: string): string {
  const message = hideSecrets(text.slice(Math.max(0, text.search(/^error:/im))), [])
    .replace(/^error: |Use --debug flag.*/gim, '')
    .replace(/\s+/g, ' ')
    .trim();
  return message.length > 300 ? `... ${message.slice(-300)}` : message;
}

/** Returns a hash of texts. Line ends don't count, because git may convert them. */
export function hashTexts(...texts: string[]): string {
  const hash = createHash('sha256');
  for (const text of texts) hash.update(`${text.replaceAll('\r\n', '\n')}\0`);
  return hash.digest('hex').slice(0, 16);
}

/** The outputs of tools by the hash of their input, so that `check` renders unchanged files once. */
export class ToolOutputCache {
  private readonly outputs = new Map<string, ToolOutput>();

  public getOrRender(inputHash: string, render: () => ToolOutput): ToolOutput {
    const output = this.outputs.get(inputHash) ?? render();
    this.outputs.set(inputHash, output);
    return output;
  }
}
