/*
 * Runs the user's kubectl, with the user's kubeconfig and credentials.
 */

import { execFile } from 'child_process';
import { createInterface } from 'readline';
import { tryParseJson } from '../../core/manifests/json-text';
import { UsageError } from '../../core/manifests/read/usage-error';
import { Fields, isMap } from '../../core/manifests/value';
import { hideSecrets } from '../../core/secrets/hide-secrets';
import { escapeControlCharacters } from '../command/printable';
import { findExecutable } from '../repository/tools';

const REQUEST_TIMEOUT_SECONDS = 30;
/** The time that kubectl gets beyond that of its request, for its start and for a plugin that fetches credentials. */
const STARTUP_SECONDS = 15;
/** The time that a person gets for a login, once a plugin has asked for it. */
const LOGIN_SECONDS = 300;
const MAX_CONCURRENT_CALLS = 8;
/** Node's strings end at 512 MiB. */
const MAX_OUTPUT_MEGABYTES = 500;

/** The result of a call, or the reason why there is none. */
export type KubectlResult<Value> = { readonly value: Value } | { readonly failure: string };

export interface KubectlCall {
  readonly args: readonly string[];
  readonly timeoutSeconds: number;
  readonly input?: string;
  /** Whether a login plugin may run. Its messages are shown at once, and extend the timeout. */
  readonly mayLogIn?: boolean;
}

/** Runs kubectl, and returns its standard output. */
export type KubectlRunner = (call: KubectlCall) => Promise<KubectlResult<string>>;

/** The options that choose the cluster. kubectl's own defaults apply to those that are not set. */
export interface ClusterTarget {
  readonly kubeconfig?: string;
  readonly context?: string;
}

/** The lines that kubectl logs, such as those of retries. */
const LOGGED_LINE = /^([EWI]\d{4} |command terminated|\s*$)/;
/** The first line of an error of kubectl itself. */
const ERROR_LINE = /^(error: |Error from server|Unable to connect|The connection to the server)/;
const LOGIN_FAILURE = 'getting credentials: ';

/** Returns a runner for the kubectl on the PATH of an environment. `showMessage` gets the lines of login plugins. */
export function kubectlRunner(env: NodeJS.ProcessEnv, showMessage: (text: string) => void = () => {}): KubectlRunner {
  return ({ args, timeoutSeconds, input, mayLogIn }) => {
    const program =
      findExecutable('kubectl', env) ??
      throwUsageError('kubectl', 'it is not on the PATH', 'install it: https://kubernetes.io/docs/tasks/tools/');
    return new Promise((resolve) => {
      const endAfter = (seconds: number) =>
        setTimeout(() => {
          resolve({ failure: `no answer within ${seconds} s` });
          child.kill('SIGKILL');
          // a login plugin outlives kubectl, and keeps the pipe open
          child.stderr?.destroy();
          child.stdout?.destroy();
        }, seconds * 1000);
      let timer = endAfter(timeoutSeconds);
      const child = execFile(program, args, { env, maxBuffer: MAX_OUTPUT_MEGABYTES * 1e6 }, (error, value, stderr) => {
        clearTimeout(timer);
        if (!error) return resolve({ value });
        if (error.code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER') return resolve({ failure: TOO_LARGE });
        const failure = extractCause(stderr || error.message);
        if (mayLogIn && failure.includes(LOGIN_FAILURE)) {
          // a plugin may log and fail in the same style as kubectl
          const lines = stderr.split('\n').filter((line) => mayBeFromKubectl(line) && !line.includes(LOGIN_FAILURE));
          showMessage(formatLoginMessage(lines.filter((line) => line.trim() !== '')));
        }
        return resolve({ failure });
      });
      // kubectl may end before it has read its input
      child.stdin?.on('error', () => {}).end(input);
      if (!mayLogIn || !child.stderr) return;
      let isLoggingIn = false;
      createInterface(child.stderr).on('line', (line) => {
        if (mayBeFromKubectl(line)) return;
        showMessage(formatLoginMessage([line]));
        if (isLoggingIn) return;
        isLoggingIn = true;
        clearTimeout(timer);
        timer = endAfter(LOGIN_SECONDS);
      });
    });
  };
}

/** Nothing is hidden in the messages of a login plugin, because the user may have to open the address in one. */
function formatLoginMessage(lines: readonly string[]): string {
  return lines.map((line) => `${escapeControlCharacters(line.replaceAll('\t', ' ').trimEnd())}\n`).join('');
}

function mayBeFromKubectl(line: string): boolean {
  return LOGGED_LINE.test(line) || ERROR_LINE.test(line);
}

const TOO_LARGE = `the answer has more than ${MAX_OUTPUT_MEGABYTES} MB`;
export const FORBIDDEN = 'forbidden';

/** Whether a call has failed because the object does not exist. */
export function isNotFound(result: KubectlResult<unknown>): boolean {
  return 'failure' in result && result.failure.includes('(NotFound)');
}

/** Returns the cause of a failed call: a failed login, or else the last line that kubectl has not merely logged. */
function extractCause(stderr: string): string {
  if (/^Error from server \(Forbidden\)|is forbidden: User /m.test(stderr)) return FORBIDDEN;
  const lines = stderr.split('\n').filter((line) => !LOGGED_LINE.test(line));
  const cause = lines.find((line) => line.includes(LOGIN_FAILURE)) ?? lines.at(-1) ?? 'kubectl failed';
  return hideSecrets(cause.replace(/^error: /i, '')).slice(0, 300);
}

function throwUsageError(what: string, problem: string, change: string): never {
  throw new UsageError({ path: 'cdk8s-data', what, problem, change });
}

const CONTEXT_FIELDS = [
  '.current-context',
  '.contexts[0].context.namespace',
  '.clusters[0].cluster.server',
  '.clusters[0].cluster.tls-server-name',
];

/** A kubectl that is bound to one context, so that `kubectl config use-context` does not affect a running command. */
export class Kubectl {
  /**
   * Resolves the context from the kubeconfig, without contacting a server. It throws if there is none, because kubectl
   * would then try localhost:8080.
   */
  public static async open(runner: KubectlRunner, { kubeconfig, context }: ClusterTarget): Promise<Kubectl> {
    const kubeconfigArgs = kubeconfig === undefined ? [] : [`--kubeconfig=${kubeconfig}`];
    const requestedContextArgs = context === undefined ? [] : [`--context=${context}`];
    const output = `--output=jsonpath=${CONTEXT_FIELDS.map((field) => `{${field}}`).join('{"\\n"}')}`;
    const view = await runner({
      args: [...kubeconfigArgs, ...requestedContextArgs, 'config', 'view', '--minify', output],
      timeoutSeconds: STARTUP_SECONDS,
    });
    const [name, namespace, server, tlsServerName] = 'value' in view ? view.value.split('\n') : [];
    if (!name || !server) {
      const missing = context === undefined ? 'kubectl has no current context' : `kubectl has no context ${context}`;
      const detail = 'failure' in view ? ` (${view.failure})` : '';
      throwUsageError(
        'context',
        missing + detail,
        'name one of kubectl config get-contexts with --context, or set KUBECONFIG',
      );
    }
    return new Kubectl(
      runner,
      [...kubeconfigArgs, `--context=${name}`],
      name,
      namespace || 'default',
      rawRequestArgs(server, tlsServerName),
    );
  }

  private running = 0;
  private readonly waiting: (() => void)[] = [];

  private constructor(
    private readonly runner: KubectlRunner,
    /** The options of each call. */
    public readonly contextArgs: readonly string[],
    public readonly context: string,
    /** The default namespace of the context. */
    public readonly defaultNamespace: string,
    private readonly argsForPath: (path: string) => string[],
  ) {}

  /** Returns the API groups. It is the first request, so it throws if the cluster can't be reached. */
  public async readApiGroups(): Promise<Fields> {
    // without --request-timeout, which would include the time of the login
    const timeoutSeconds = REQUEST_TIMEOUT_SECONDS + STARTUP_SECONDS;
    const response = parseAnswer(await this.run({ args: this.argsForPath('/apis'), timeoutSeconds, mayLogIn: true }));
    if ('value' in response) return response.value;
    return throwUsageError(
      `context ${this.context}`,
      `its API server can't be read: ${response.failure}`,
      response.failure.includes(LOGIN_FAILURE)
        ? 'install the login plugin or log in, and test that with kubectl version'
        : 'check the connection and the login with kubectl version',
    );
  }

  /**
   * Reads a path of the API with one request. `kubectl get` would decode and encode each object, which takes several
   * times as long.
   */
  public async get(path: string): Promise<KubectlResult<Fields>> {
    return parseAnswer(await this.request(this.argsForPath(path)));
  }

  public request(args: readonly string[], input?: string): Promise<KubectlResult<string>> {
    const timeoutSeconds = REQUEST_TIMEOUT_SECONDS + STARTUP_SECONDS;
    return this.run({ args: [`--request-timeout=${REQUEST_TIMEOUT_SECONDS}s`, ...args], timeoutSeconds, input });
  }

  public async run(call: KubectlCall): Promise<KubectlResult<string>> {
    while (this.running >= MAX_CONCURRENT_CALLS) await new Promise<void>((resume) => this.waiting.push(resume));
    this.running++;
    try {
      return await this.runner({ ...call, args: [...this.contextArgs, ...call.args] });
    } finally {
      this.running--;
      this.waiting.shift()?.();
    }
  }
}

/**
 * Returns a function that builds the arguments of `get --raw`. Before version 1.34, that drops the path of a server's
 * address, without which a proxy such as Rancher answers from another cluster. Later versions keep it. So all versions
 * get an address without the path, and the path as part of the request.
 */
function rawRequestArgs(server: string, tlsServerName?: string): (path: string) => string[] {
  const [, origin, prefix] = /^((?:\w+:\/\/)?[^/]+)(\/[^/].*?)\/*$/.exec(server) ?? [];
  if (prefix === undefined) return (path) => ['get', '--raw', path];
  // --server resets the kubeconfig's name for the certificate
  const options = [`--server=${origin}`, ...(tlsServerName ? [`--tls-server-name=${tlsServerName}`] : [])];
  return (path) => [...options, 'get', '--raw', prefix + path];
}

function parseAnswer(response: KubectlResult<string>): KubectlResult<Fields> {
  if ('failure' in response) return response;
  const value = tryParseJson(response.value);
  return isMap(value) ? { value } : { failure: 'the answer is no JSON' };
}

/** Returns a command that a person can paste into a shell. */
export function formatShellCommand(words: readonly string[]): string {
  return words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(' ');
}
