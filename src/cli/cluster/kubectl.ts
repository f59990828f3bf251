/*
 * Runs the user's kubectl, with the user's kubeconfig and credentials.
 */

import { execFile } from 'child_process';
import { formatMessage } from '../../core/guarantees/message';
import { tryParseJson } from '../../core/manifests/json-text';
import { UsageError } from '../../core/manifests/read/usage-error';
import { Fields, isMap } from '../../core/manifests/value';
import { findExecutable } from '../repository/tools';

const REQUEST_TIMEOUT_SECONDS = 30;
/** The time that kubectl gets beyond that of its request, for its start and for a plugin that fetches credentials. */
const STARTUP_SECONDS = 15;
const MAX_CONCURRENT_CALLS = 8;
/** Node's strings end at 512 MiB. */
const MAX_OUTPUT_MEGABYTES = 500;

/** The result of a call, or the reason why there is none. */
export type KubectlResult<Value> = { readonly value: Value } | { readonly failure: string };

export interface KubectlCall {
  readonly args: readonly string[];
  readonly timeoutSeconds: number;
  readonly input?: string;
}

/** Runs kubectl, and returns its standard output. */
export type KubectlRunner = (call: KubectlCall) => Promise<KubectlResult<string>>;

/** The options that choose the cluster. kubectl's own defaults apply to those that are not set. */
export interface ClusterTarget {
  readonly kubeconfig?: string;
  readonly context?: string;
}

/** Returns a runner for the kubectl on the PATH of an environment. */
export function kubectlRunner(env: NodeJS.ProcessEnv): KubectlRunner {
  return ({ args, timeoutSeconds, input }) => {
    const program =
      findExecutable('kubectl', env) ??
      throwUsageError('kubectl', 'it is not on the PATH', 'install it: https://kubernetes.io/docs/tasks/tools/');
    const limits = {
      timeout: timeoutSeconds * 1000,
      killSignal: 'SIGKILL',
      maxBuffer: MAX_OUTPUT_MEGABYTES * 1e6,
    } as const;
    return new Promise((resolve) => {
      const child = execFile(program, args, { env, ...limits }, (error, value, stderr) => {
        if (!error) return resolve({ value });
        if (error.code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER') return resolve({ failure: TOO_LARGE });
        return resolve({
          failure: error.killed ? `no answer within ${timeoutSeconds} s` : extractCause(stderr || error.message),
        });
      });
      // kubectl may end before it has read its input
      child.stdin?.on('error', () => {}).end(input);
    });
  };
}

const TOO_LARGE = `the answer has more than ${MAX_OUTPUT_MEGABYTES} MB`;
export const FORBIDDEN = 'forbidden';

/** Returns the cause of a failed call, which is the last line of kubectl's error output apart from logged retries. */
function extractCause(stderr: string): string {
  if (/^Error from server \(Forbidden\)|is forbidden: User /m.test(stderr)) return FORBIDDEN;
  const lines = stderr.split('\n').filter((line) => !/^([EWI]\d{4} |command terminated|\s*$)/.test(line));
  return (lines.at(-1) ?? 'kubectl failed').replace(/^error: /i, '').slice(0, 300);
}

function throwUsageError(what: string, problem: string, change: string): never {
  throw new UsageError(formatMessage({ path: 'cdk8s-data', what, problem, change }));
}

const CONTEXT_FIELDS = ['.current-context', '.contexts[0].context.namespace', '.clusters[0].cluster.server'];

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
    const [name, namespace, server] = 'value' in view ? view.value.split('\n') : [];
    if (!name || !server) {
      const missing = context === undefined ? 'kubectl has no current context' : `kubectl has no context ${context}`;
      const detail = 'failure' in view ? ` (${view.failure})` : '';
      throwUsageError(
        'context',
        missing + detail,
        'name one of kubectl config get-contexts with --context, or set KUBECONFIG',
      );
    }
    return new Kubectl(runner, [...kubeconfigArgs, `--context=${name}`], name, namespace || 'default', server);
  }

  private running = 0;
  private readonly waiting: (() => void)[] = [];
  private pathPrefix = '';

  private constructor(
    private readonly runner: KubectlRunner,
    /** The options of each call. */
    public readonly contextArgs: readonly string[],
    public readonly context: string,
    /** The default namespace of the context. */
    public readonly defaultNamespace: string,
    private readonly server: string,
  ) {}

  /** Returns the API groups. It is the first request, so it throws if the cluster can't be reached. */
  public async readApiGroups(): Promise<Fields> {
    let response = await this.get('/apis');
    // Older versions of `get --raw` omit the path in a server's address, which proxies such as Rancher need.
    const serverPath = /^\w+:\/\/[^/]+(\/.*[^/])/.exec(this.server)?.[1];
    if ('failure' in response && serverPath !== undefined) {
      this.pathPrefix = serverPath;
      response = await this.get('/apis');
    }
    if ('value' in response) return response.value;
    return throwUsageError(
      `context ${this.context}`,
      `its API server can't be read: ${response.failure}`,
      'check the connection and the login with kubectl version',
    );
  }

  /**
   * Reads a path of the API with one request. `kubectl get` would decode and encode each object, which takes several
   * times as long.
   */
  public async get(path: string): Promise<KubectlResult<Fields>> {
    const response = await this.request(['get', '--raw', this.pathPrefix + path]);
    if ('failure' in response) return response;
    const value = tryParseJson(response.value);
    return isMap(value) ? { value } : { failure: 'the answer is no JSON' };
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

/** Returns a command that a person can paste into a shell. */
export function formatShellCommand(words: readonly string[]): string {
  return words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`)).join(' ');
}
