// The cluster for the tests, with functions to break nodes and disks.
import { execFileSync } from 'child_process';
import * as fs from 'fs';
import * as path from 'path';
import { argoCdArgv, INSTALLED } from './argo-cd';
import { nodeCgroup, processesIn } from './cgroups';
import {
  apiServerArgv,
  ApiServerOptions,
  controllerManagerArgv,
  Gates,
  NODE_GRACE_SECONDS,
  schedulerArgv,
  signServer,
  startDns,
  startEtcd,
  startProxy,
} from './control-plane';
import { FAKE } from './fake-nodes';
import { fluxArgv, SOURCES } from './flux';
import { imageStore } from './image-store';
import { HOST, raise } from './network';
import { enforcePolicies } from './network-policies';
import { kubeletRuns, startNode } from './node';
import { Parts, readParts } from './parts';
import { Pki } from './pki';
import { Processes } from './processes';
import { holdFile, provision, STORAGE_CLASS, volumeFolder } from './volumes';
import { zoneOf } from './zones';
import { Api, KubeObject } from '../kubernetes/api';
import { condition } from '../kubernetes/status';

export class LocalCluster {
  /** Returns the cluster of this run. The process must run in the cluster's namespaces. */
  public static async join(folder: string): Promise<LocalCluster> {
    const cluster = new LocalCluster(readParts(folder));
    cluster.opened = await Api.open(cluster.kubectl, cluster.admin, path.join(folder, `api-${process.pid}.sock`));
    return cluster;
  }

  public readonly processes: Processes;
  public readonly pki: Pki;
  private opened?: Api;

  public constructor(public readonly parts: Parts) {
    this.processes = new Processes(parts.folder, parts.env);
    this.pki = new Pki(parts.folder, `https://${HOST}:6443`);
  }

  public get api(): Api {
    if (!this.opened) {
      throw new Error('the cluster has not been started yet');
    }
    return this.opened;
  }

  public get kubectl(): string {
    return path.join(this.parts.kube, 'kubectl');
  }
  public get admin(): string {
    return path.join(this.parts.folder, 'admin.kubeconfig');
  }

  /** Starts the cluster and waits until it is Ready. Reports the duration of each step. */
  public async up(nodes: number, gates: Gates, said: (what: string) => void = () => {}): Promise<void> {
    raise(this.processEnv());
    this.pki.authority();
    signServer(this.pki);
    this.pki.kubeconfig('admin', '/O=system:masters/CN=admin');
    startEtcd(this.parts, this.processes);
    this.processes.start('apiserver', apiServerArgv(this.pki, this.ownApiServer(gates)));
    const storing = imageStore(this.parts, this.processes);
    this.opened = await this.answering('apiserver', () =>
      Api.open(this.kubectl, this.admin, path.join(this.parts.folder, `api-${process.pid}.sock`)),
    );
    await this.untilReady(); // the controllers exit if this takes more than 10 s after their start
    said('API server responds');
    this.processes.start('controllers', controllerManagerArgv(this.parts, this.pki, this.admin, gates));
    this.processes.start('scheduler', schedulerArgv(this.parts, this.pki, this.admin, gates));
    startProxy(this.parts, this.processes, this.admin);
    startDns(this.parts, this.processes, this.admin);
    const store = await storing;
    said('images unpacked');
    await this.api.apply(STORAGE_CLASS);
    await this.addNodes(store, nodes, gates);
    said(`${nodes} nodes Ready`);
  }

  private untilReady(): Promise<void> {
    return this.until(
      'the API server is ready',
      async () => (await this.api.request('GET', '/readyz')).status === 200,
      60,
    );
  }

  /** Applies the CRDs of cert-manager's release. */
  public async installCertManagerDefinitions(api: Api): Promise<void> {
    await install(api, this.parts.certManager.crds);
  }

  /** Applies the CRDs of the operators that the library supports. */
  public async installDefinitions(api: Api): Promise<void> {
    for (const folder of this.parts.definitions) {
      await install(api, folder);
    }
  }

  /** Starts cert-manager, with its CRDs and controllers. */
  public async startCertManager(): Promise<void> {
    await this.installCertManagerDefinitions(this.api);
    await this.api.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'cert-manager' } });
    this.processes.start('cert-manager', [this.parts.certManager.program, `--kubeconfig=${this.admin}`]);
  }

  /** Starts Flux's kustomize-controller, with the CRDs that it needs. */
  public async startFlux(flags: readonly string[] = []): Promise<void> {
    const { flux } = this.parts;
    if (!flux) {
      throw new Error('this run has no Flux, because none of its suites needs it');
    }
    await install(this.api, flux.crds);
    await this.api.applyAll(SOURCES);
    this.processes.start('flux', [...fluxArgv(flux.program, this.admin, this.parts.folder), ...flags]);
  }

  public async stopFlux(): Promise<void> {
    await this.processes.stop('flux');
  }

  /** Starts Argo CD in its namespace, which must exist and contain the settings. */
  public async startArgoCd(): Promise<void> {
    const { argoCd } = this.parts;
    if (!argoCd) {
      throw new Error('this run has no Argo CD, because none of its suites needs it');
    }
    await install(this.api, argoCd.crds);
    await this.api.applyAll(INSTALLED);
    for (const [name, argv] of Object.entries(argoCdArgv(argoCd.bin, this.admin, this.parts.folder))) {
      this.processes.start(name, argv);
    }
  }

  public async stopArgoCd(): Promise<void> {
    for (const name of this.processes.names().filter((each) => each.startsWith('argocd-'))) {
      await this.processes.stop(name);
    }
  }

  /** Restarts the API server, the controllers and the scheduler with these feature gates. Pods are not affected. */
  public async restartControlPlane(gates: Gates): Promise<void> {
    await this.processes.restart('apiserver', apiServerArgv(this.pki, this.ownApiServer(gates)));
    await this.answering('apiserver', () => this.untilReady());
    await this.processes.restart('controllers', controllerManagerArgv(this.parts, this.pki, this.admin, gates));
    await this.processes.restart('scheduler', schedulerArgv(this.parts, this.pki, this.admin, gates));
  }

  /** Adds nodes up to a total number, one zone after the other. */
  public async growTo(nodes: number, gates: Gates): Promise<void> {
    await this.addNodes(await imageStore(this.parts, this.processes), nodes, gates);
  }

  /** Simulates the loss of a zone: kills the kubelets, containerds and containers of its nodes at once. */
  public async loseZone(zone: string): Promise<void> {
    const lost = this.nodes().filter((n) => zoneOf(n) === zone);
    for (const index of lost) {
      await this.processes.stop(`kubelet-${index}`, 'SIGKILL');
      await this.processes.stop(`containerd-${index}`, 'SIGKILL');
    }
    const killed = lost.flatMap((index) => [...processesIn(nodeCgroup(this.parts.run, index)), ...this.shims(index)]);
    if (lost.length === 0) {
      throw new Error(`${zone} has no node`);
    }
    killed.forEach((pid) => send(pid, 'SIGKILL'));
    const names = lost.map((n) => `node-${n}`);
    await this.api.until(
      `${names.join(', ')} marked as lost`,
      { apiVersion: 'v1', kind: 'Node' },
      (nodes) => !nodes.some((n) => names.includes(n.metadata.name) && condition(n, 'Ready')),
      90,
    );
  }

  /** Restarts the nodes of that zone. */
  public async regainZone(zone: string): Promise<void> {
    const back = this.nodes().filter((n) => zoneOf(n) === zone);
    for (const index of back) {
      this.processes.start(`containerd-${index}`, this.processes.argvOf(`containerd-${index}`));
      this.processes.start(`kubelet-${index}`, this.processes.argvOf(`kubelet-${index}`));
    }
    await Promise.all(back.map((index) => kubeletRuns(this.processes, index)));
    const names = back.map((n) => `node-${n}`);
    await this.api.until(
      `${names.join(', ')} back`,
      { apiVersion: 'v1', kind: 'Node' },
      (nodes) => nodes.filter((n) => names.includes(n.metadata.name) && condition(n, 'Ready')).length === names.length,
      90,
    );
  }

  /**
   * Prevents pods from starting on the existing nodes until the returned function is called. The objects are still
   * accepted and scheduled.
   */
  public async closeNodes(): Promise<() => void> {
    const names = (await this.api.list({ apiVersion: 'v1', kind: 'Node' })).map(({ metadata: { name } }) => name);
    const tell = (verb: 'cordon' | 'uncordon') => {
      if (names.length === 0) {
        return;
      }
      const { code, err } = this.api.run(verb, ...names);
      if (code !== 0) {
        throw new Error(`${verb} ${names}: ${err}`);
      }
    };
    tell('cordon');
    return () => tell('uncordon');
  }

  public zoneOfNode(node: string): string {
    return zoneOf(Number(/^node-(\d+)$/.exec(node)![1]));
  }

  /** Kills all processes of a container with SIGKILL. */
  public killContainer(pod: KubeObject, container: string): void {
    if (!this.signalContainer(pod, container, 'SIGKILL')) {
      throw new Error(`${pod.metadata.name}: no process of container ${container} to kill`);
    }
  }

  /** Sends a signal to all processes of the container that the pod's status names. Returns whether it has any. */
  public signalContainer(pod: KubeObject, container: string, signal: NodeJS.Signals): boolean {
    const statuses: { name: string; containerID?: string }[] = [
      ...(pod.status.containerStatuses ?? []),
      ...(pod.status.initContainerStatuses ?? []),
    ];
    const id = statuses.find(({ name }) => name === container)?.containerID?.replace(/^.*:\/\//, '');
    if (!id) {
      return false;
    }
    const pids = this.processesOf(pod, id);
    pids.forEach((pid) => send(pid, signal));
    return pids.length > 0;
  }

  /** Returns the processes of a pod, or of its container with this id. */
  public processesOf(pod: KubeObject, id = pod.metadata.uid): number[] {
    const index = Number(/^node-(\d+)$/.exec(pod.spec.nodeName)![1]);
    return processesIn(nodeCgroup(this.parts.run, index), id);
  }

  /** Empties the disk of a claim, to simulate a lost disk. */
  public async emptyVolume(namespace: string, claim: string): Promise<void> {
    const found = await this.api.get('v1', 'PersistentVolumeClaim', claim, namespace);
    if (!found) {
      throw new Error(`there is no claim ${namespace}/${claim}`);
    }
    const folder = volumeFolder(this.parts.folder, found);
    const entries = fs.readdirSync(folder);
    if (entries.length === 0) {
      throw new Error(`the disk of ${namespace}/${claim} is already empty`);
    }
    for (const entry of entries) {
      // A running server may create a file meanwhile.
      fs.rmSync(path.join(folder, entry), { recursive: true, force: true, maxRetries: 5 });
    }
  }

  /** Starts kwok for fake nodes only. It only renews leases if a duration is set, four times in that duration. */
  public startKwok(): void {
    if (!this.parts.kwok) {
      throw new Error('this run has no kwok, because none of its suites needs it');
    }
    this.processes.start('kwok', [
      this.parts.kwok.program,
      `--kubeconfig=${this.admin}`,
      `--config=${this.parts.kwok.stages}`,
      '--manage-all-nodes=false',
      `--manage-nodes-with-annotation-selector=${FAKE}`,
      `--node-lease-duration-seconds=${NODE_GRACE_SECONDS}`,
    ]);
  }

  /** Delays the volume of a claim, which may not exist yet, until releaseVolume() is called. */
  public holdVolume(namespace: string, claim: string): void {
    fs.writeFileSync(holdFile(this.parts.folder, namespace, claim), '');
  }

  public async releaseVolume(namespace: string, claim: string): Promise<void> {
    fs.rmSync(holdFile(this.parts.folder, namespace, claim));
    const found = await this.api.get('v1', 'PersistentVolumeClaim', claim, namespace);
    if (found) {
      await provision(this.api, this.parts.folder, found);
    }
  }

  /** Starts another API server with a separate etcd for acceptance tests, without controllers and nodes. */
  public async apiServer(version: string, port: number): Promise<Api> {
    const name = `apiserver-${version}`;
    startEtcd(this.parts, this.processes, `etcd-${version}`, port + 1000);
    this.processes.start(
      name,
      apiServerArgv(this.pki, { program: this.parts.apiServers[version], port, etcdPort: port + 1000 }),
    );
    const kubeconfig = path.join(this.parts.folder, `${name}.kubeconfig`);
    fs.writeFileSync(kubeconfig, fs.readFileSync(this.admin, 'utf8').replace(':6443', `:${port}`), { mode: 0o600 });
    return this.answering(name, async () => {
      const api = await Api.open(this.kubectl, kubeconfig, path.join(this.parts.folder, `${name}.sock`));
      await this.until(
        `API server ${version} is ready`,
        async () => (await api.request('GET', '/readyz')).status === 200,
        60,
      );
      return api;
    });
  }

  /** Waits for a condition that can't be watched. */
  public async until(what: string, holds: () => Promise<boolean>, seconds: number): Promise<void> {
    for (const end = Date.now() + seconds * 1000; !(await holds().catch(() => false));) {
      if (Date.now() > end) {
        throw new Error(`not in ${seconds} s: ${what}`);
      }
      await new Promise((go) => setTimeout(go, 100));
    }
  }

  private async addNodes(store: string, count: number, gates: Gates): Promise<void> {
    const from = this.nodes().length;
    for (let index = from; index < count; index++) {
      await startNode(this.parts, this.processes, this.pki, store, index, gates);
    }
    for (let index = from; index < count; index++) {
      await kubeletRuns(this.processes, index);
    }
    await this.nodesReady(count);
    if (from === 0 && count > 0) {
      await enforcePolicies(this.parts, this.processes, this.admin);
    }
  }

  private async nodesReady(count: number): Promise<void> {
    await this.api.until(
      `${count} nodes are Ready`,
      { apiVersion: 'v1', kind: 'Node' },
      (nodes) => nodes.filter((n) => condition(n, 'Ready')).length === count,
      90,
      (nodes) => `${nodes.map((n) => n.metadata.name)}; kubelet-0: ${this.processes.tail('kubelet-0', 3)}`,
    );
  }

  public processEnv(): NodeJS.ProcessEnv {
    return { ...process.env, ...this.parts.env };
  }

  private ownApiServer(gates: Gates): ApiServerOptions {
    return { program: path.join(this.parts.kube, 'kube-apiserver'), gates };
  }

  private async answering<T>(name: string, ask: () => Promise<T>): Promise<T> {
    for (const end = Date.now() + 120_000; ;) {
      try {
        return await ask();
      } catch (failed) {
        if (Date.now() > end || !this.processes.running(name)) {
          throw new Error(`${name}: ${failed}\n${this.processes.tail(name)}`);
        }
        await new Promise((go) => setTimeout(go, 200));
      }
    }
  }

  private shims(index: number): number[] {
    const sock = path.join(this.parts.folder, `node-${index}`, 'containerd.sock');
    return execFileSync('ps', ['-eo', 'pid,args'], { encoding: 'utf8' })
      .split('\n')
      .filter((l) => l.includes('containerd-shim') && l.includes(sock))
      .map((l) => Number(l.trim().split(' ')[0]));
  }

  private nodes(): number[] {
    return this.processes
      .names()
      .map((n) => /^kubelet-(\d+)$/.exec(n)?.[1])
      .filter((n) => n !== undefined)
      .map(Number)
      .sort();
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    /* it has already ended */
  }
}

/** Applies the CRDs of a file or folder, and waits until the API server serves them. */
async function install(api: Api, at: string): Promise<void> {
  // an earlier suite may have used CRDs with the same names
  const applied = api.run('apply', '--server-side', '--force-conflicts', '--validate=false', '-f', at);
  if (applied.code !== 0) {
    throw new Error(`CRDs in ${at}: ${applied.err}`);
  }
  for (const definition of await api.list({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
  })) {
    await api.served(definition);
  }
}
