import { cpSync, existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { FlinkPod } from '../scripts/flink';

/*
 * A Kubernetes cluster and a store for one processor. Its worker runs the scripts of the applied manifests, with their
 * arguments. The API server and Flink 2.3.0 are simulated. The state of a job is a text, to which each checkpoint adds
 * a word.
 */

const SOURCES = join(__dirname, '../../../../src');
const MOUNT = 'file:///var/lib/flink/state';

/**
 * The API server, with a file for each ConfigMap and for each Job of JobManagers. Pods end with their Job, except those
 * in the file `pods`.
 */
const API_SERVER = `
  url=\${!#} status=200
  while (($# > 0)); do
    case $1 in
      --output) output=$2 ;;
      --data) data=$2 ;;
      fieldSelector=metadata.name=*) listed=\${1##*=} ;;
      labelSelector=job-name=*) job=\${1##*=} ;;
      labelSelector=*) selected=\${1##*=} ;;
    esac
    shift
  done
  if [[ $url = */pods && -n $listed ]]; then
    cat "$API/../worker" >"$output"
  elif [[ $url = */pods && -n $job ]]; then
    cat "$API/../jobs/$job" >"$output"
  elif [[ $url = */pods ]]; then
    cat "$API/../pods" >"$output"
    ls "$API/../jobs" | grep -vx "$selected" | sed 's/.*/{"name":"&"}/' >>"$output"
  elif [[ $url = */jobs ]]; then
    cat "$API/../jobs"/\${listed:-*} >"$output"
  elif [[ $url =~ /jobs/(.*)\\?propagationPolicy=Background ]]; then
    rm "$API/../jobs/\${BASH_REMATCH[1]}"
  elif [ -n "$listed" ]; then
    cat "$API/$listed" >"$output" 2>/dev/null
  elif [ -n "$selected" ]; then
    grep -rh "release-of\\":\\"$selected" "$API" >"$output"
  elif [[ $url = */configmaps && -z $data ]]; then
    ls "$API" | sed 's/.*/{"name":"&"}/' >"$output"
  elif [[ $data =~ \\"name\\":\\"([^\\"]+) ]]; then
    status=409
    [ -e "$API/\${BASH_REMATCH[1]}" ] || { status=201; echo "$data" >"$API/\${BASH_REMATCH[1]}"; }
  else
    cat "$API/\${url##*/}" >"$output" 2>/dev/null || status=404
  fi
  printf $status`;

/** Returns the spec of a workload's pods. The API server writes the name and the image of a container first. */
function podSpecOf({ spec }: any): object {
  const [{ name, image, env }] = spec.template.spec.containers;
  return { containers: [{ name, image, env }] };
}

/** The result of an apply. */
interface Outcome {
  readonly workerStarted: boolean;
  /** The state with which the job has started. Undefined if it does not run. */
  readonly restored?: string;
  readonly log: string;
}

export class Cluster {
  private readonly pod = new FlinkPod();
  private objects: any[] = [];
  private clock = 1000;
  /** The state of the running job. */
  private state = '';
  private isStoreBroken = false;

  public constructor() {
    const { pod } = this;
    Object.assign(pod.environment, { SERVICE_ACCOUNT_DIR: pod.path('account'), API: pod.path('api') });
    pod.write('account/token', 'the-token');
    pod.write('account/namespace', 'streams');
    pod.write('pods', '{"items":[]}');
    pod.folder('api');
    pod.folder('jobs');
    pod.folder('store');
    pod.command('bin/curl', { run: API_SERVER });
    pod.command('bin/timeout', { code: 0 });
    // nothing changes while a script waits, so it would wait for ever
    pod.command('bin/sleep', { run: 'kill $PPID' });
  }

  /** The releases whose Jobs exist. */
  public get releases(): string[] {
    return this.jobs.flatMap((job) => this.environment({ spec: { template: job } }).PROCESSOR_RELEASE ?? []);
  }

  public get hasNamedRun(): boolean {
    return this.jobs.length > this.releases.length;
  }

  /** Applies the manifests, and restarts all pods. */
  public apply(objects: any[], prunes = true): Outcome {
    this.objects = objects;
    if (prunes) this.clear('jobs');
    const { metadata } = this.leaders;
    const job = { metadata: { labels: { 'job-name': metadata.name } }, spec: podSpecOf(this.leaders) };
    this.pod.write(`jobs/${metadata.name}`, JSON.stringify(job, undefined, 2));
    this.pod.write('worker', JSON.stringify({ spec: podSpecOf(this.workers) }));
    const { IMAGE: image, PROCESSOR_RELEASE: release } = this.environment(this.workers);
    if (this.workers.spec.replicas === 0 || image.includes(':missing')) return { workerStarted: false, log: '' };
    const kept = this.runInWorker(release === undefined ? 'keep-run.sh' : 'start-release.sh');
    const restored = image.includes(':failing') || this.leaders.spec.suspend ? undefined : this.startLeader();
    const log = this.pod.has('started') ? kept : kept + this.runInWorker(basename(this.command[1]));
    const workerStarted = this.pod.has('started');
    this.state = restored ?? '';
    return { workerStarted, restored: workerStarted ? restored : undefined, log };
  }

  /** Changes only the fields `image`, as an image updater does. The API server refuses that for the Job. */
  public updateImage(image: string): Outcome {
    const objects = structuredClone(this.objects);
    objects.find(({ kind }) => kind === 'Deployment').spec.template.spec.containers[0].image = image;
    return this.apply(objects, false);
  }

  /** Completes a checkpoint of the running job, which replaces its previous one. Returns the state. */
  public checkpoint(): string {
    const { counter } = this.pointers()!;
    const path = `${this.folder}/checkpoints/${this.jobId}/chk-${counter}`;
    this.deleteCheckpoint();
    this.save(path);
    this.writeConfigMap(this.pointersName, { 'counter': String(Number(counter) + 1), path, 'checkpointID-1': 'own' });
    return this.state;
  }

  /** Stops the running job as the Job of `upgrade` does. Returns the state. */
  public stop(name: string): string {
    const path = `${this.folder}/savepoints/${name}/savepoint-${this.clock}`;
    this.save(path);
    this.finish();
    this.writeConfigMap(`fraud-savepoint-${name}`, { path: this.local(path) });
    return this.state;
  }

  /** Ends the running job, as the end of its sources does. */
  public finish(): void {
    this.deleteCheckpoint();
    this.pod.write(this.inStore(this.result), '{"result":{"application-status":"SUCCEEDED"}}');
    rmSync(this.pod.path(`api/${this.pointersName}`));
  }

  /** Loses the Kubernetes cluster. The store remains. */
  public lose(): void {
    this.clear('api');
    this.clear('jobs');
  }

  /** Runs commits in a second Kubernetes cluster with the same store. */
  public elsewhere(commits: () => void): void {
    const folders = ['api', 'jobs'].map((folder) => this.pod.path(folder));
    folders.forEach((folder) => cpSync(folder, `${folder}.own`, { recursive: true }));
    this.lose();
    commits();
    for (const folder of folders) {
      rmSync(folder, { recursive: true });
      renameSync(`${folder}.own`, folder);
    }
  }

  /** Returns a function that restores the ConfigMaps that exist now, as a backup tool does. */
  public backUpConfigMaps(): () => void {
    cpSync(this.pod.path('api'), this.pod.path('backup'), { recursive: true });
    return () => cpSync(this.pod.path('backup'), this.pod.path('api'), { recursive: true });
  }

  /** Returns the path of a file in the folder `runs` of the store. */
  public runsFile(name: string): string {
    return this.pod.path(`store/${this.files().find((file) => file.endsWith(`runs/${name}`))}`);
  }

  public emptyStore(): void {
    this.clear('store');
  }

  /** Lets all requests to the store fail. Scripts then get several attempts before they count as waiting. */
  public breakStore(): void {
    this.isStoreBroken = true;
    this.pod.environment.ENABLE_BUILT_IN_PLUGINS = 'flink-s3-fs-hadoop-2.3.0.jar';
    this.pod.command('bin/java', { code: 1, err: 'ls: AccessDenied' });
    const pauses = `'${this.pod.path('pauses')}'.$PPID`;
    this.pod.command('bin/sleep', { run: `echo >>${pauses}; (($(wc -l <${pauses}) < 4)) || kill $PPID` });
  }

  /** Adds the pod of a JobManager that doesn't end with its Job. */
  public keepPod(name: string): void {
    this.pod.write('pods', JSON.stringify({ items: [{ metadata: { name } }] }));
  }

  public stateAt(path: string): string {
    const metadata = this.pod.read(`${this.inStore(path)}/_metadata`);
    return metadata.startsWith('\x49\x60\x67\x2d') ? '' : metadata;
  }

  /** Returns the checkpoints and savepoints of earlier runs, with their state. */
  public earlierStates(): { path: string; state: string }[] {
    return this.files()
      .filter((file) => /(chk|savepoint)-\d+\/_metadata$/.test(file) && !file.includes(this.jobId))
      .map((file) => ({ path: `${MOUNT}/${file.replace('/_metadata', '')}`, state: this.pod.read(`store/${file}`) }));
  }

  public remove(): void {
    this.pod.remove();
  }

  /**
   * Returns the state that the leader restores. A checkpoint in its ConfigMap comes before the path that it is given.
   */
  private startLeader(): string | undefined {
    const record = this.leaders.spec.template.spec.volumes.find(({ name }: any) => name.includes('savepoint'))
      ?.configMap.name;
    if (this.pod.has(this.inStore(this.result)) || (record !== undefined && !this.configMap(record))) return undefined;
    if (!this.pointers()) {
      const given = record === undefined ? this.environment(this.leaders).SAVEPOINT : this.configMap(record)!.path;
      const [, number = 0] = /chk-(\d+)$/.exec(given ?? '') ?? [];
      this.writeConfigMap(this.pointersName, { counter: String(Number(number) + 1), path: given });
    }
    const { path } = this.pointers()!;
    if (path === undefined) return '';
    return this.pod.has(`${this.inStore(path)}/_metadata`) ? this.stateAt(path) : undefined;
  }

  private clear(folder: string): void {
    rmSync(this.pod.path(folder), { recursive: true });
    this.pod.folder(folder);
  }

  private runInWorker(script: string): string {
    const { pod } = this;
    const files = this.objects.find(
      ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === 'fraud-worker',
    ).data;
    for (const [name, text] of Object.entries<string>(files)) pod.write(`member/files/${name}`, text);
    rmSync(pod.path('started'), { force: true });
    const variables = Object.entries(this.environment(this.workers))
      .filter(([name]) => /^(SAVEPOINT|PROCESSOR_RELEASE|RESTORE_.*)$/.test(name))
      .map(([name, value]) => [name, this.local(value)]);
    const { out } = pod.run(
      relative(SOURCES, pod.path(`member/files/${script}`)),
      Object.fromEntries(variables),
      this.words.map((word) => (this.isStoreBroken ? word.replace(MOUNT, 's3://bucket') : this.local(word))),
    );
    this.stamp();
    return out;
  }

  private save(path: string): void {
    this.state = `${this.state} ${this.leaders.metadata.name}@${this.clock}`.trim();
    this.pod.write(`${this.inStore(path)}/_metadata`, this.state);
    this.stamp();
  }

  /** Flink never deletes the state that a job was given. */
  private deleteCheckpoint(): void {
    const { 'checkpointID-1': own, path } = this.pointers()!;
    if (own) rmSync(this.pod.path(this.inStore(path)), { recursive: true });
  }

  /** Gives new files the next second of the simulated time. */
  private stamp(): void {
    this.clock++;
    for (const file of this.files().map((name) => this.pod.path(`store/${name}`))) {
      if (statSync(file).mtimeMs > 1000 * this.clock) utimesSync(file, this.clock, this.clock);
    }
  }

  private files(): string[] {
    return readdirSync(this.pod.path('store'), { recursive: true, encoding: 'utf8' }).sort();
  }

  private configMap(name: string): Record<string, string> | undefined {
    const file = this.pod.path(`api/${name}`);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).data : undefined;
  }

  private writeConfigMap(name: string, data: Record<string, string | undefined>): void {
    this.pod.write(`api/${name}`, JSON.stringify({ data }));
  }

  private pointers(): Record<string, string> | undefined {
    return this.configMap(this.pointersName);
  }

  private local(text: string): string {
    return text.replace(MOUNT, `file://${this.pod.path('store')}`);
  }

  private inStore(path: string): string {
    return relative(this.pod.root, this.local(path).slice('file://'.length));
  }

  private environment(owner: any): Record<string, string> {
    return Object.fromEntries(owner.spec.template.spec.containers[0].env.map(({ name, value }: any) => [name, value]));
  }

  private get leaders(): any {
    return this.objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('fraud-leader'));
  }

  private get jobs(): any[] {
    return readdirSync(this.pod.path('jobs'))
      .sort()
      .map((name) => JSON.parse(this.pod.read(`jobs/${name}`)));
  }

  private get command(): string[] {
    return this.workers.spec.template.spec.containers[0].command;
  }

  private get workers(): any {
    return this.objects.find(({ kind }) => kind === 'Deployment');
  }

  /** The arguments of the worker: the folder, the HA id, the id of the job, and more. */
  private get words(): string[] {
    return this.command.slice(2);
  }

  private get folder(): string {
    return this.words[0];
  }

  private get jobId(): string {
    return this.words[2];
  }

  private get pointersName(): string {
    return `${this.words[1].split('/').pop()}-${this.jobId}-config-map`;
  }

  private get result(): string {
    return `${this.folder}/ha/job-result-store${this.words[1]}/${this.jobId}.json`;
  }
}
