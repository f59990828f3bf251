// The experiments of the suite `training-files`.
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { declareReporter, Reporter } from './declared';
import { example } from '../../../api/examples';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken, expected } from '../../../harness/guarantees/broken';
import { Api, KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../../harness/kubernetes/namespace';
import { condition } from '../../../harness/kubernetes/status';
import { poll } from '../../../harness/poll';
import { Figures, seconds, secondsSince } from '../../../harness/record';

const PATIENCE_SECONDS = 300;
const EXAMPLE_NAMESPACE = 'research';
/** The loss of a network that has learned nothing is about 0.25. */
const MAX_FINAL_LOSS = 0.001;
const VERSION = /^version (.*)/m;

/** A namespace with the runs of one job. */
export class FilesWorld {
  private readonly api: Api;
  private applied: KubeObject[] = [];
  /** The pods whose logs no longer count. */
  private readonly earlierPods = new Set<string>();

  constructor(
    private readonly cluster: LocalCluster,
    public readonly namespace: string,
  ) {
    this.api = cluster.api;
  }

  /**
   * Prunes the objects that the manifests lack, and applies the others, also after an error. Returns the kinds of those
   * that the API server refuses as immutable.
   */
  public async sync(objects: KubeObject[]): Promise<string[]> {
    await this.api.apply(namespaceOf(this.namespace));
    const isDeclared = ({ kind, metadata }: KubeObject) =>
      objects.some((object) => object.kind === kind && object.metadata.name === metadata.name);
    for (const object of this.applied.filter((each) => !isDeclared(each))) await this.api.delete(object);
    this.applied = objects;
    const refused: string[] = [];
    for (const object of objects) {
      await this.api.apply(object).catch((error: Error) => {
        if (!/immutable/.test(error.message)) throw error;
        refused.push(object.kind);
      });
    }
    return refused;
  }

  /** Deletes the ConfigMap, and creates the one that was synced last. */
  public async replaceConfigMap(): Promise<void> {
    const configMap = this.applied.find(({ metadata }) => metadata.name.endsWith('-files'))!;
    await this.api.delete(configMap);
    await this.api.apply(configMap);
  }

  /** Creates a Job from the template of the CronJob. */
  public startByHand(): void {
    const { name } = this.applied.find(({ kind }) => kind === 'CronJob')!.metadata;
    const { code, err } = this.api.run('create', 'job', '-n', this.namespace, `--from=cronjob/${name}`, `${name}-1`);
    expected(code === 0, err);
  }

  /** Waits for a line in the log of a container, by default the trainer. Returns its pod and the first group. */
  public logged(line: RegExp, container = 'node'): Promise<{ pod: KubeObject; value: string }> {
    const lastLines = new Map<string, string>();
    const findLine = async () => {
      for (const pod of await this.pods()) {
        if (this.earlierPods.has(pod.metadata.name)) continue;
        // The container may not have started yet.
        const log = await this.api.logs(this.namespace, pod.metadata.name, container).catch(String);
        lastLines.set(pod.metadata.name, log.slice(-500));
        const match = line.exec(log);
        if (match) return { pod, value: match[1] };
      }
      return false;
    };
    const explain = async (message: string) => new Broken(`${message}; ${[...lastLines].join('; ')}`);
    return poll(`a pod logs ${line}`, findLine, { seconds: PATIENCE_SECONDS, pauseMs: 500, explain });
  }

  /** Ignores the logs of the current pods from now on. */
  public async forgetPods(): Promise<void> {
    for (const { metadata } of await this.pods()) this.earlierPods.add(metadata.name);
  }

  /** Kills the trainer of a pod with SIGKILL. */
  public async kill(pod: KubeObject): Promise<void> {
    await this.forgetPods();
    const isRunning = (each: KubeObject) => each.metadata.name === pod.metadata.name && each.status.phase === 'Running';
    const selection = { apiVersion: 'v1', kind: 'Pod', namespace: this.namespace };
    const pods = await this.api.until('the pod runs', selection, (all) => all.some(isRunning), PATIENCE_SECONDS);
    this.cluster.killContainer(pods.find(isRunning)!, 'node');
  }

  public async ended(type: 'Complete' | 'Failed'): Promise<void> {
    const selection = { apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace };
    await this.api.until(`the Job is ${type}`, selection, ([job]) => condition(job, type), PATIENCE_SECONDS);
  }

  public remove(): Promise<void> {
    return removeAtOnce(this.api, this.namespace, [], PATIENCE_SECONDS);
  }

  private pods(): Promise<KubeObject[]> {
    return this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: this.namespace });
  }
}

/** Applies examples/pytorch-script in the namespace of the world. */
async function applyExample(world: FilesWorld): Promise<void> {
  const scratch = mkdtempSync(join(tmpdir(), 'pytorch-script-'));
  try {
    const manifests = JSON.stringify(example('pytorch-script', scratch).objects);
    await world.sync(JSON.parse(manifests.replaceAll(`"${EXAMPLE_NAMESPACE}"`, `"${world.namespace}"`)));
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

async function finalLoss(world: FilesWorld): Promise<number> {
  const { value } = await world.logged(/^final loss (.*)/m);
  await world.ended('Complete');
  return Number(value);
}

/** Runs the example without a failure, and returns its final loss with the measurements. */
export async function trainExample(world: FilesWorld): Promise<{ loss: number; figures: Figures }> {
  await applyExample(world);
  const began = Date.now();
  const trains = await seconds(() => world.logged(/^rank 1 of 2 starts at step 0$/m));
  const loss = await finalLoss(world);
  expected(loss < MAX_FINAL_LOSS, `got the final loss ${loss}, expected less than ${MAX_FINAL_LOSS}`);
  return { loss, figures: { trains, done: secondsSince(began) } };
}

/** Kills the second node of the example after a checkpoint. */
export async function killExample(world: FilesWorld, undisturbedLoss: number): Promise<Figures> {
  await applyExample(world);
  const { pod } = await world.logged(/^rank 1 of 2/m);
  const checkpoint = Number((await world.logged(/^checkpoint of step (\d+)/m)).value);
  await world.kill(pod);
  const killed = Date.now();
  const begun = Number((await world.logged(/^rank 0 of 2 starts at step (\d+)/m)).value);
  const resumed = secondsSince(killed);
  expected(begun >= checkpoint, `the run resumed at step ${begun}, although it had a checkpoint of step ${checkpoint}`);
  // If the run had ended before the kill, it would write no further checkpoint.
  await world.logged(/^checkpoint of step/m);
  const loss = await finalLoss(world);
  expected(loss === undisturbedLoss, `got the final loss ${loss}, expected ${undisturbedLoss}`);
  return { resumed, begun };
}

/** Waits for the next pod that reports, and returns it. */
async function expectVersion(world: FilesWorld, version: number): Promise<KubeObject> {
  const { pod, value } = await world.logged(VERSION);
  expected(value === String(version), `${pod.metadata.name} has version ${value} of the code, expected ${version}`);
  return pod;
}

/** Applies the second version of the code to the first run. */
async function expectRefused(world: FilesWorld, reporter: Reporter, kinds: string[]): Promise<Figures> {
  const refused = await world.sync(declareReporter(reporter, 'r1', 2));
  expected(refused.join() === kinds.join(), `the API server refused [${refused}], expected [${kinds}]`);
  return { refused: refused.length };
}

/** Starts a run, and waits until it has found its files. */
export async function startRun(world: FilesWorld, reporter: Reporter, run: string, version: number): Promise<Figures> {
  await world.forgetPods();
  await world.sync(declareReporter(reporter, run, version));
  return { trains: await seconds(() => expectVersion(world, version)) };
}

export async function changeAndRetry(world: FilesWorld, reporter: Reporter): Promise<Figures> {
  await startRun(world, reporter, 'r1', 1);
  const figures = await expectRefused(world, reporter, ['ConfigMap', 'Job']);
  await world.kill(await expectVersion(world, 1));
  await expectVersion(world, 1);
  return figures;
}

/** Follows `changeAndRetry`, and does by force what the API server has refused. */
export async function replaceAndRetry(world: FilesWorld): Promise<Figures> {
  await world.replaceConfigMap();
  await world.kill(await expectVersion(world, 1));
  await world.logged(/has other files than this run began with/, 'working-files');
  return { refused: 1 };
}

export async function changeSchedule(world: FilesWorld, reporter: Reporter): Promise<Figures> {
  await world.sync(declareReporter(reporter, 'r1', 1));
  const figures = await expectRefused(world, reporter, ['ConfigMap']);
  world.startByHand();
  await expectVersion(world, 1);
  return figures;
}
