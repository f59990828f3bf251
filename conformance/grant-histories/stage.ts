// Runs servers and the scripts of pods as processes on loopback. It simulates the mounts and the Kubernetes API.
import { ChildProcess, execFile, spawn } from 'child_process';
import { once } from 'events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { IncomingMessage } from 'http';
import { createServer, Server } from 'https';
import { AddressInfo } from 'net';
import { tmpdir } from 'os';
import { basename, join } from 'path';
import { text } from 'stream/consumers';
import { Pki } from '../harness/cluster/pki';
import { KubeObject } from '../harness/kubernetes/api';
import { poll } from '../harness/poll';

export const LOOPBACK = '127.0.0.1';
const PATIENCE_SECONDS = 900;

export interface Outcome {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

type Texts = Record<string, string>;

interface SecretVolume {
  readonly secretName: string;
  readonly optional?: boolean;
  readonly items?: { readonly key: string; readonly path: string }[];
}

interface Volume {
  readonly name: string;
  readonly configMap?: { readonly name: string };
  readonly secret?: SecretVolume;
}

interface Variable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: { readonly secretKeyRef?: { readonly name: string; readonly key: string } };
}

export function run([program, ...args]: string[], variables: Texts = {}): Promise<Outcome> {
  const options = { env: { PATH: process.env.PATH, LANG: 'C.UTF-8', ...variables }, timeout: PATIENCE_SECONDS * 1000 };
  return new Promise((resolve) => {
    // Without a new session, psql would read passwords from the terminal.
    execFile('setsid', ['--wait', program, ...args], options, (error, out, err) =>
      resolve({ code: error ? Number(error.code ?? -1) : 0, out, err }),
    );
  });
}

function podOf({ spec }: KubeObject) {
  return (spec.jobTemplate?.spec ?? spec).template.spec;
}

export class Stage {
  public readonly folder = mkdtempSync(join(tmpdir(), 'grant-histories-'));
  /** It has the certificate `server` for localhost. */
  public readonly pki = new Pki(this.folder, '');
  public readonly secrets = new Map<string, Texts | undefined>();
  /** The ConfigMaps that Jobs have written. */
  public readonly configMaps = new Map<string, Texts>();
  /**
   * Is called after a Job has written a ConfigMap. If it returns true, the Job gets an error, and so ends at this
   * point.
   */
  public endsJob?: (data: Texts) => boolean;
  private readonly api: Server;
  private readonly servers: ChildProcess[] = [];
  private objects: KubeObject[] = [];

  public constructor() {
    this.pki.authority();
    this.pki.sign('server', '/CN=localhost', `subjectAltName=DNS:localhost,IP:${LOOPBACK}`);
    const tls = { key: this.pem('server.key'), cert: this.pem('server.crt') };
    this.api = createServer(tls, (request, response) => {
      void this.answer(request).then(([status, body]) => response.writeHead(status).end(JSON.stringify(body)));
    }).listen(0, LOOPBACK);
  }

  public pem(name: string): string {
    return readFileSync(this.pki.at(name), 'utf8');
  }

  /** Writes files into a subfolder, and returns its path. */
  public write(name: string, files: Texts = {}): string {
    const folder = join(this.folder, name);
    mkdirSync(folder, { recursive: true });
    for (const [file, content] of Object.entries(files)) writeFileSync(join(folder, file), content, { mode: 0o600 });
    return folder;
  }

  /** Starts a server, waits for a text in its log, and returns the id of its process. */
  public async start(command: string[], ready: string): Promise<number> {
    const server = spawn('setpriv', ['--pdeathsig', 'KILL', '--', ...command], { cwd: this.folder });
    this.servers.push(server);
    let log = '';
    for (const stream of [server.stdout, server.stderr]) stream.on('data', (chunk) => (log += chunk));
    await poll(ready, async () => log.includes(ready) || server.exitCode !== null, { seconds: PATIENCE_SECONDS });
    if (server.exitCode !== null) throw new Error(`the server has ended: ${log.slice(-4000)}`);
    return server.pid!;
  }

  /**
   * Writes the ConfigMaps and Secrets of a workload's first container below a folder, and returns that folder.
   * @throws if a required Secret or one of its keys is missing, because the pod would not start
   */
  public mount(objects: KubeObject[], workload: KubeObject, pod = 'pod'): string {
    this.objects = objects;
    const root = join(this.folder, pod);
    rmSync(root, { recursive: true, force: true });
    const { containers, volumes } = podOf(workload);
    for (const { name, mountPath } of containers[0].volumeMounts) {
      const { secret, configMap } = (volumes as Volume[]).find((volume) => volume.name === name) ?? {};
      this.write(join(pod, mountPath), secret ? this.filesOf(secret) : this.configMap(configMap?.name));
    }
    return root;
  }

  /** Runs one pod of the setup Job. `variables` gets the folder with its mounts, and must name the server. */
  public runSetup(objects: KubeObject[], variables: (root: string) => Texts): Promise<Outcome> {
    return this.runJob(objects, 'setup', variables);
  }

  /** Runs one pod of the Job or CronJob of a task. Pods of different tasks may run at the same time. */
  public runJob(objects: KubeObject[], task: string, variables: (root: string) => Texts): Promise<Outcome> {
    const { port } = this.api.address() as AddressInfo;
    const relocated: KubeObject[] = JSON.parse(
      JSON.stringify(objects)
        .replace(/(?<!"mountPath":")\/(etc\/(task|postgresql)|run\/task)\b/g, `${this.folder}/${task}$&`)
        .replace(/\$API_HOST:443/g, `localhost:${port}`)
        .replace(/\$\{KUBE_API#https:\/\/\}/g, 'localhost'),
    );
    const job = relocated.find(({ kind, metadata }) => /Job$/.test(kind) && `${metadata.name}-`.includes(`-${task}-`))!;
    const root = this.mount(relocated, job, task);
    const account = this.write('account', { 'ca.crt': this.pem('ca.crt'), 'namespace': 'shop', 'token': 'token' });
    const [{ command, env }] = podOf(job).containers;
    return run(command, {
      ...Object.fromEntries(env.map((variable: Variable) => [variable.name, this.valueOf(variable)])),
      CURRENT_TASK: job.metadata.name,
      KUBE_API: `https://${LOOPBACK}:${port}`,
      API_DIR: account,
      ACCOUNT_DIR: account,
      ...variables(root),
    });
  }

  public async close(): Promise<void> {
    this.api.close();
    for (const server of this.servers) {
      if (server.kill('SIGINT')) await once(server, 'exit');
    }
    rmSync(this.folder, { recursive: true });
  }

  /** Like the kubelet, it omits the missing keys of an optional Secret. */
  private filesOf({ secretName, optional, items }: SecretVolume): Texts {
    const data = this.secrets.get(secretName);
    if (!data && !optional) throw new Error(`the pod does not start without the Secret ${secretName}`);
    if (!data || !items) return data ?? {};

    const missing = items.find(({ key }) => !(key in data));
    if (missing && !optional) throw new Error(`the pod does not start without ${missing.key} in ${secretName}`);
    return Object.fromEntries(items.filter(({ key }) => key in data).map(({ key, path }) => [path, data[key]]));
  }

  private valueOf({ value, valueFrom }: Variable): string | undefined {
    const reference = valueFrom?.secretKeyRef;
    return reference ? this.secrets.get(reference.name)?.[reference.key] : value;
  }

  private configMap(name = ''): Texts | undefined {
    const declared = this.objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === name);
    return declared?.data ?? this.configMaps.get(name);
  }

  private writeConfigMap({ method, url }: IncomingMessage, body: string): number {
    const { metadata, data } = JSON.parse(body);
    const name = metadata?.name ?? basename(url!);
    if (method === 'POST' && this.configMaps.has(name)) return 409;
    this.configMaps.set(name, data);
    if (this.endsJob?.(data)) return 403;
    return method === 'POST' ? 201 : 200;
  }

  protected async answer(request: IncomingMessage): Promise<[status: number, body: object]> {
    const body = await text(request);
    if (body !== '' && request.url!.includes('/configmaps')) return [this.writeConfigMap(request, body), {}];
    if (request.method === 'POST') {
      const { metadata, stringData } = JSON.parse(body);
      if (this.secrets.get(metadata.name)) return [409, {}];
      this.secrets.set(metadata.name, stringData);
      return [201, {}];
    }
    if (request.url!.includes('/secrets/')) return [this.secrets.get(basename(request.url!)) ? 200 : 404, {}];
    if (request.url!.includes('/jobs?')) return [200, { items: [] }];
    const data = this.configMap(basename(request.url!));
    return [data ? 200 : 404, { data }];
  }
}
