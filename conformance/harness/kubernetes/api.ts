// A client for the Kubernetes API. It uses HTTP through `kubectl proxy` on a Unix socket, because kubectl supports all
// types of logins.
import { ChildProcess, spawn, spawnSync } from 'child_process';
import * as fs from 'fs';
import * as http from 'http';
import * as path from 'path';
import { condition, describeStates } from './status';

const MANAGER = 'conformance';

/** The fields of an object that the suites use. */
export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly labels?: Record<string, string>;
    readonly annotations?: Record<string, string>;
    readonly deletionTimestamp?: string;
    readonly [more: string]: unknown;
  };

  readonly [more: string]: any;
}

interface Answer {
  readonly status: number;

  readonly body: any;
  /** The warnings in the headers of the response. */
  readonly warnings: string[];
}

interface Resource {
  readonly name: string;
  readonly kind: string;
  readonly namespaced: boolean;
}

/** Selects the objects of a list or watch. */
export interface Selection {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  /** A label selector in kubectl's syntax: `app=x,tier in (a,b)`. */
  readonly labels?: string;
}

export class Api {
  /** Opens a proxy for the cluster of `kubeconfig`. `kubectl` is the path of the program. */
  public static async open(kubectl: string, kubeconfig: string, socket: string): Promise<Api> {
    fs.mkdirSync(path.dirname(socket), { recursive: true });
    fs.rmSync(socket, { force: true });
    const proxy = spawn(
      kubectl,
      [`--kubeconfig=${kubeconfig}`, 'proxy', `--unix-socket=${socket}`, '--reject-paths=^$'],
      { stdio: ['ignore', 'ignore', 'pipe'] },
    );
    let said = '';
    proxy.stderr!.on('data', (chunk) => (said += chunk));
    proxy.unref();
    (proxy.stderr as unknown as { unref(): void }).unref();
    const api = new Api(kubectl, kubeconfig, socket, proxy);
    for (const end = Date.now() + 20_000; ;) {
      if (
        fs.existsSync(socket) &&
        (await api.request('GET', '/version').then(
          (a) => a.status === 200,
          () => false,
        ))
      ) {
        return api;
      }
      if (proxy.exitCode !== null || Date.now() > end) {
        proxy.kill();
        throw new Error(
          `the cluster of ${kubeconfig} does not respond: ${said.trim() || 'kubectl proxy printed nothing in 20 s'}`,
        );
      }
      await new Promise((go) => setTimeout(go, 50));
    }
  }

  private readonly resources = new Map<string, Promise<Resource[]>>();

  private constructor(
    private readonly kubectl: string,
    private readonly kubeconfig: string,
    private readonly socket: string,
    private readonly proxy: ChildProcess,
  ) {}

  public close(): void {
    this.proxy.kill();
    fs.rmSync(this.socket, { force: true });
  }

  /** Sends a request, and returns the response with any status. */
  public request(method: string, url: string, body?: unknown, contentType = 'application/json'): Promise<Answer> {
    return new Promise((resolve, reject) => {
      const content = serializeBody(body);
      // The length is needed because Node.js otherwise sends the body of a DELETE request without marking its end.
      const headers = {
        'Content-Type': contentType,
        'Accept': 'application/json',
        'Content-Length': Buffer.byteLength(content),
      };
      const request = http.request({ socketPath: this.socket, method, path: url, headers }, (response) => {
        let text = '';
        response.setEncoding('utf8');
        response.on('data', (chunk) => (text += chunk));
        response.on('error', reject);
        response.on('end', () => {
          let parsed: unknown = text;
          try {
            parsed = JSON.parse(text);
          } catch {
            /* plain text, such as logs */
          }
          resolve({ status: response.statusCode!, body: parsed, warnings: warningsOf(response.rawHeaders) });
        });
      });
      request.on('error', reject);
      request.setTimeout(60_000, () => request.destroy(new Error(`${method} ${url}: no answer in 60 s`)));
      request.end(content);
    });
  }

  /** Server-side apply with strict field validation. By default it takes over the fields of other managers. */
  public async apply(
    object: KubeObject,
    options: { readonly manager?: string; readonly dryRun?: boolean; readonly force?: boolean } = {},
  ): Promise<Answer> {
    const query = `fieldManager=${options.manager ?? MANAGER}&force=${options.force ?? true}&fieldValidation=Strict${options.dryRun ? '&dryRun=All' : ''}`;
    const answer = await this.request(
      'PATCH',
      `${await this.pathOf(object)}?${query}`,
      object,
      'application/apply-patch+yaml',
    );
    if (answer.status >= 300) {
      throw new Error(
        `${object.kind} ${object.metadata.name}: the API server answered ${answer.status}: ${answer.body.message ?? JSON.stringify(answer.body)}`,
      );
    }
    return answer;
  }

  /**
   * Returns the answer to a server-side apply that is a dry run, and that takes no field from another manager. A
   * conflict has the status 409.
   */
  public async tryApply(object: KubeObject): Promise<Answer> {
    const url = `${await this.pathOf(object)}?fieldManager=${MANAGER}&fieldValidation=Strict&dryRun=All`;
    return this.request('PATCH', url, object, 'application/apply-patch+yaml');
  }

  /** Applies the objects one after the other, namespaces first. */
  public async applyAll(objects: readonly KubeObject[]): Promise<void> {
    const rank = (o: KubeObject) => (['CustomResourceDefinition', 'Namespace'].indexOf(o.kind) >= 0 ? 0 : 1);
    for (const object of [...objects].sort((a, b) => rank(a) - rank(b))) {
      await this.apply(object);
      if (object.kind === 'CustomResourceDefinition') {
        await this.served(object);
      }
    }
  }

  /** Waits until a CRD is established, because objects of its kind can only be created then. */
  public async served(definition: KubeObject): Promise<void> {
    await this.until(
      `${definition.metadata.name} is established`,
      { apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition' },
      (all) => all.some((each) => each.metadata.name === definition.metadata.name && condition(each, 'Established')),
      30,
    );
    const { group, names, versions } = definition.spec;
    for (const { name, served } of versions as { name: string; served: boolean }[]) {
      if (served) {
        await this.discovers(`${group}/${name}`, names.kind, 30);
      }
    }
  }

  /**
   * Waits until the discovery API lists the kind, which takes longer, especially if a CRD with the same name was
   * deleted before.
   */
  private async discovers(apiVersion: string, kind: string, seconds: number): Promise<void> {
    for (const end = Date.now() + seconds * 1000; ;) {
      const known = await this.resource(apiVersion, kind).then(
        () => true,
        () => false,
      );
      if (known) {
        return;
      }
      if (Date.now() > end) {
        throw new Error(`not in ${seconds} s: the API server lists ${kind} in ${apiVersion}`);
      }
      await new Promise((go) => setTimeout(go, 100));
    }
  }

  public async get(
    apiVersion: string,
    kind: string,
    name: string,
    namespace?: string,
  ): Promise<KubeObject | undefined> {
    const answer = await this.request('GET', await this.pathOf({ apiVersion, kind, metadata: { name, namespace } }));
    if (answer.status === 404) {
      return undefined;
    }
    return ok(answer, `${kind} ${name}`);
  }

  /** Returns a value of a Secret as text. */
  public async secretValue(namespace: string, name: string, key: string): Promise<string> {
    return Buffer.from((await this.get('v1', 'Secret', name, namespace))!.data[key], 'base64').toString();
  }

  public async list(selection: Selection): Promise<KubeObject[]> {
    return (
      ok(await this.request('GET', await this.listPath(selection)), selection.kind) as unknown as {
        items: KubeObject[];
      }
    ).items;
  }

  public async patch(object: KubeObject, patch: unknown, subresource = ''): Promise<KubeObject> {
    return ok(
      await this.request('PATCH', (await this.pathOf(object)) + subresource, patch, 'application/merge-patch+json'),
      `${object.kind} ${object.metadata.name}`,
    );
  }

  public async delete(
    object: KubeObject,
    options: { readonly gracePeriodSeconds?: number; readonly propagationPolicy?: 'Orphan' } = {},
  ): Promise<void> {
    const answer = await this.request('DELETE', await this.pathOf(object), {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      propagationPolicy: 'Background', // the default for Jobs adds a finalizer that only a controller removes
      ...options,
    });
    if (answer.status !== 404) {
      ok(answer, `${object.kind} ${object.metadata.name}`);
    }
  }

  /** Requests an eviction, as a node drain does. Returns 201 if it is granted, and 429 if a budget rejects it. */
  public async evict(pod: KubeObject, dryRun = false): Promise<Answer> {
    const { name, namespace } = pod.metadata;
    return this.request('POST', `/api/v1/namespaces/${namespace}/pods/${name}/eviction${dryRun ? '?dryRun=All' : ''}`, {
      apiVersion: 'policy/v1',
      kind: 'Eviction',
      metadata: { name, namespace },
    });
  }

  public async logs(namespace: string, pod: string, container?: string): Promise<string> {
    const answer = await this.request(
      'GET',
      `/api/v1/namespaces/${namespace}/pods/${pod}/log${container ? `?container=${container}` : ''}`,
    );
    if (answer.status !== 200) {
      throw new Error(`log of ${namespace}/${pod}: ${answer.status} ${JSON.stringify(answer.body)}`);
    }
    return typeof answer.body === 'string' ? answer.body : JSON.stringify(answer.body) + '\n';
  }

  /** Runs a command in a container, and returns its output with any exit code. */
  public exec(
    namespace: string,
    pod: string,
    container: string,
    command: readonly string[],
    timeoutSeconds = 120,
  ): Promise<{ code: number; out: string; err: string }> {
    return new Promise((resolve) => {
      const child = spawn(
        this.kubectl,
        [`--kubeconfig=${this.kubeconfig}`, 'exec', '-n', namespace, pod, '-c', container, '--', ...command],
        { stdio: ['ignore', 'pipe', 'pipe'], timeout: timeoutSeconds * 1000, killSignal: 'SIGKILL' },
      );
      let out = '',
        err = '';
      child.stdout.on('data', (chunk) => (out += chunk));
      child.stderr.on('data', (chunk) => (err += chunk));
      child.on('close', (code) => resolve({ code: code ?? -1, out, err }));
    });
  }

  /** Runs a command in a container, and returns its output. Throws the output unless the exit code is 0. */
  public async output(
    namespace: string,
    pod: string,
    container: string,
    command: readonly string[],
    timeoutSeconds?: number,
  ): Promise<string> {
    const { code, out, err } = await this.exec(namespace, pod, container, command, timeoutSeconds);
    if (code !== 0) {
      throw new Error(`${pod}: ${command.join(' ')}: ${out}${err.trim()}`);
    }
    return out;
  }

  /**
   * Passes each line of a command's output to `enough` until that returns true or the command ends. Returns the other
   * output.
   */
  public execLines(
    namespace: string,
    pod: string,
    container: string,
    command: readonly string[],
    enough: (line: string) => boolean,
  ): Promise<string> {
    return new Promise((resolve) => {
      const child = spawn(
        this.kubectl,
        [`--kubeconfig=${this.kubeconfig}`, 'exec', '-n', namespace, pod, '-c', container, '--', ...command],
        { stdio: ['ignore', 'pipe', 'pipe'] },
      );
      let rest = '',
        said = '';
      child.stdout.setEncoding('utf8');
      child.stdout.on('data', (chunk: string) => {
        const lines = (rest + chunk).split('\n');
        rest = lines.pop()!;
        if (lines.some(enough)) {
          child.kill('SIGKILL');
        } // the command ends when its output is closed
      });
      child.stderr.on('data', (chunk) => (said += chunk));
      child.on('close', () => resolve(said));
    });
  }

  /**
   * Passes each line of a streamed response to `enough` until that returns true or the stream ends. Returns false if
   * there is no such stream.
   */
  public lines(url: string, enough: (line: string) => boolean): Promise<boolean> {
    return new Promise((resolve) => {
      let rest = '';
      const request = http.request({ socketPath: this.socket, path: url }, (response) => {
        if (response.statusCode !== 200) {
          response.resume();
          resolve(response.statusCode !== 404);
          return;
        }
        response.setEncoding('utf8');
        response.on('data', (chunk: string) => {
          const lines = (rest + chunk).split('\n');
          rest = lines.pop()!;
          if (lines.some(enough)) {
            request.destroy();
          }
        });
        response.on('close', () => resolve(true));
        response.on('error', () => resolve(true));
      });
      request.on('error', () => resolve(true));
      request.on('socket', (socket) => socket.unref()); // a followed log must not keep this program running
      request.end();
    });
  }

  /** Runs kubectl, for operations that only it supports (drain, rollout). */
  public run(...args: string[]): { code: number; out: string; err: string } {
    const done = spawnSync(this.kubectl, [`--kubeconfig=${this.kubeconfig}`, ...args], {
      encoding: 'utf8',
      timeout: 600_000,
    });
    return { code: done.status ?? -1, out: done.stdout, err: done.stderr };
  }

  /**
   * Watches the selected objects until `holds` returns true, and returns them. Throws an error after `seconds`, with
   * the description of the last state by `describe`. `holds` can also throw an error to stop earlier.
   */
  public async until(
    what: string,
    selection: Selection,
    holds: (objects: KubeObject[]) => boolean,
    seconds: number,
    describe: (objects: KubeObject[]) => string = describeStates,
  ): Promise<KubeObject[]> {
    const end = Date.now() + seconds * 1000;
    const url = await this.listPath(selection);
    for (;;) {
      const left = end - Date.now();
      const list = await this.request('GET', url).catch((failed) => ({
        status: 0,
        body: { message: String(failed) },
        warnings: [],
      }));
      if (list.status !== 200 && left <= 0) {
        throw new Error(`not in ${seconds} s: ${what}; the API server: ${list.body.message}`);
      }
      if (list.status !== 200) {
        await new Promise((go) => setTimeout(go, 200));
        continue;
      } // it may be restarting
      const items = list.body.items as KubeObject[];
      const known = new Map(items.map((o) => [o.metadata.uid!, o]));
      if (holds([...known.values()])) {
        return [...known.values()];
      }
      if (left <= 0) {
        throw new Error(`not in ${seconds} s: ${what}; seen last: ${describe([...known.values()])}`);
      }
      const met = await this.watch(
        `${url}${url.includes('?') ? '&' : '?'}watch=1&resourceVersion=${list.body.metadata.resourceVersion}`,
        left,
        (type, object) => {
          if (type === 'DELETED') {
            known.delete(object.metadata.uid!);
          } else {
            known.set(object.metadata.uid!, object);
          }
          return holds([...known.values()]);
        },
      );
      if (met) {
        return [...known.values()];
      }
    }
  }

  /** Passes each change to `seen` until that returns true. Returns false if the time is over or the watch ends. */
  public watch(
    url: string,
    milliseconds: number,
    seen: (type: string, object: KubeObject) => boolean,
  ): Promise<boolean> {
    return new Promise((resolve) => {
      let rest = '',
        done = false;
      const finish = (met: boolean) => {
        if (!done) {
          done = true;
          clearTimeout(timer);
          request.destroy();
          resolve(met);
        }
      };
      const request = http.request({ socketPath: this.socket, path: url }, (response) => {
        response.setEncoding('utf8');
        response.on('data', (chunk: string) => {
          const lines = (rest + chunk).split('\n');
          rest = lines.pop()!;
          for (const line of lines) {
            if (done) {
              return;
            }
            const event = JSON.parse(line);
            if (event.type === 'ERROR' || event.object === undefined) {
              finish(false);
            } else if (seen(event.type, event.object)) {
              finish(true);
            }
          }
        });
        response.on('close', () => finish(false));
        response.on('error', () => finish(false));
      });
      const timer = setTimeout(() => finish(false), Math.max(1, milliseconds));
      request.on('error', () => setTimeout(() => finish(false), 200));
      request.end();
    });
  }

  private async resource(apiVersion: string, kind: string): Promise<Resource> {
    const group = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    const find = async () => {
      if (!this.resources.has(group)) {
        this.resources.set(
          group,
          this.request('GET', group).then((a) => (a.body.resources ?? []) as Resource[]),
        );
      }
      return (await this.resources.get(group)!).find((r) => r.kind === kind && !r.name.includes('/'));
    };
    let found = await find();
    if (!found) {
      this.resources.delete(group); // its CRD may be new
      found = await find();
    }
    if (!found) {
      throw new Error(`the API server knows no kind ${kind} in ${apiVersion}`);
    }
    return found;
  }

  private async pathOf(object: {
    apiVersion: string;
    kind: string;
    metadata: { name: string; namespace?: string };
  }): Promise<string> {
    return `${await this.collection(object.apiVersion, object.kind, object.metadata.namespace)}/${encodeURIComponent(object.metadata.name)}`;
  }

  private async listPath(selection: Selection): Promise<string> {
    const all = await this.collection(selection.apiVersion, selection.kind, selection.namespace);
    return selection.labels ? `${all}?labelSelector=${encodeURIComponent(selection.labels)}` : all;
  }

  private async collection(apiVersion: string, kind: string, namespace?: string): Promise<string> {
    const resource = await this.resource(apiVersion, kind);
    const root = apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
    return `${root}${resource.namespaced && namespace ? `/namespaces/${namespace}` : ''}/${resource.name}`;
  }
}

function serializeBody(body: unknown): string {
  if (body === undefined) return '';
  return typeof body === 'string' ? body : JSON.stringify(body);
}

function ok(answer: Answer, what: string): KubeObject {
  if (answer.status >= 300) {
    throw new Error(
      `${what}: the API server answered ${answer.status}: ${answer.body.message ?? JSON.stringify(answer.body)}`,
    );
  }
  return answer.body;
}

function warningsOf(headers: readonly string[]): string[] {
  const warnings: string[] = [];
  for (let i = 0; i < headers.length; i += 2) {
    if (headers[i].toLowerCase() === 'warning') {
      warnings.push(headers[i + 1].replace(/^299 - "(.*)"$/s, '$1'));
    }
  }
  return warnings;
}
