// The experiments with a stream processor. Each returns its measurements, or throws an error.
import { PATIENCE_SECONDS, Processor } from './processor';
import { FlinkWorld } from './world';
import { BROKEN, CHANGED, OVERWRITTEN, RELEASE, ROLL_BACK, STOPPED } from './worlds';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { removeNamespace } from '../../harness/kubernetes/namespace';
import { loseObjects } from '../../harness/lost-cluster';
import { Figures, secondsSince } from '../../harness/record';

/** The kubelet waits up to five minutes before it restarts a container, and then the job needs time to start. */
const LONGEST_BACK_OFF_SECONDS = 420;

/** Installs the processor in an empty namespace, and checks that its job writes records. */
export async function install(world: FlinkWorld, leaders = 2): Promise<Figures> {
  const began = Date.now();
  await world.apply();
  await world.running();
  const running = secondsSince(began);
  await world.allReady(leaders);
  await world.goesOn();
  return { running, records: (await world.exactlyOnce()).records };
}

/** Kills the process of a worker with SIGKILL. */
export async function killWorker(world: Processor): Promise<Figures> {
  const [worker] = await world.members('worker');
  return recovers(
    world,
    async () => world.cluster.killContainer(worker, 'worker'),
    () => lessThanWhole(world),
  );
}

/** Kills the process of the leader with SIGKILL. The standby becomes the leader. */
export async function killLeader(world: Processor): Promise<Figures> {
  const leader = await leads(world);
  let takeover = 0;
  const figures = await recovers(
    world,
    async () => world.cluster.killContainer(leader, 'leader'),
    async (began) => {
      await standbyTakesOver(world, leader);
      takeover = secondsSince(began);
    },
  );
  await world.ready('leader', 2);
  return { takeover, ...figures };
}

/** Kills the process of the only leader with SIGKILL. It restarts in its pod. */
export async function killOnlyLeader(world: FlinkWorld): Promise<Figures> {
  const [leader] = await world.members('leader');
  return recovers(
    world,
    async () => world.cluster.killContainer(leader, 'leader'),
    () => silence(world),
  );
}

/**
 * Kills the process of a worker with SIGKILL. Fails if the job does not store its state, because it then can't start
 * from a checkpoint.
 */
export async function killWorkerOfNothing(world: FlinkWorld): Promise<Figures> {
  await world.apply();
  await world.running();
  const [worker] = await world.members('worker');
  world.cluster.killContainer(worker, 'worker');
  await lessThanWhole(world);
  await world.running();
  const began = await world.beganWith();
  expected(began === 'checkpoint', `after the failure: the job started from ${began}, expected a checkpoint`);
  return {};
}

/** Simulates a power failure in the zone of the leader. All other pods in that zone are lost too. */
export async function loseLeadersNode(world: FlinkWorld): Promise<Figures> {
  const leader = await leads(world);
  const zone = world.cluster.zoneOfNode(leader.spec.nodeName);
  let takeover = 0;
  const figures = await recovers(
    world,
    () => world.cluster.loseZone(zone),
    async (began) => {
      await world.leadsAnother(leader);
      takeover = secondsSince(began);
    },
  );
  await world.cluster.regainZone(zone);
  await world.ready('leader', 2);
  return { takeover, ...figures };
}

/**
 * Requests the evictions of the leader and the standby at the same time, as a node drain does. Only the first is
 * granted, and the evicted leader releases its lease.
 */
export async function evictLeaders(world: FlinkWorld): Promise<Figures> {
  const leader = await leads(world);
  const other = (await world.members('leader')).find((pod) => pod.metadata.name !== leader.metadata.name)!;
  const answers: number[] = [];
  let takeover = 0;
  const figures = await recovers(
    world,
    async () => {
      for (const pod of [leader, other]) {
        answers.push((await world.api.evict(pod)).status);
      }
    },
    async (began) => {
      await world.leadsAnother(leader);
      takeover = secondsSince(began);
    },
  );
  expected(answers.join() === '201,429', `evictions of both leaders: got ${answers}, expected 201,429`);
  await world.ready('leader', 2);
  return { takeover, ...figures };
}

/**
 * Changes the image and the arguments under the same release. The API server rejects the change of the leaders, and new
 * workers refuse to start. After the change is reverted, the job continues.
 */
export async function editInPlace(world: FlinkWorld): Promise<Figures> {
  const before = world.declaration;
  const refused = await world.apply({ ...before, code: 2, graph: 'b' }).then(
    () => 'accepted',
    (failed: Error) => failed.message,
  );
  expected(
    /^ConfigMap counting-leader-\S+: .*immutable/.test(refused),
    `another image under the same release: got ${refused}, expected an error because the ConfigMap of the leaders is immutable`,
  );
  // A tool that continues after an error also applies the Deployment of the workers.
  const worker = world.objects.find((o) => o.kind === 'Deployment')!;
  await world.api.apply(worker);
  const said = await world.until('a worker refuses to start', async () => {
    for (const {
      metadata: { name },
    } of await world.api.list(world.pods('worker'))) {
      const log = await world.api.logs(world.namespace, name, 'worker').catch(() => '');
      const line = log.split('\n').find((one) => /^refused: /.test(one));
      if (line) {
        return line;
      }
    }
    return undefined;
  });
  expected(
    /this worker has the image registry.example.com\/counting:2, but the leaders have registry.example.com\/counting:1/.test(
      said,
    ),
    `the log of the worker: got '${said}', expected the images of the worker and the leaders`,
  );
  const job = world.objects.find((o) => o.kind === 'Job')!;
  const template = await world.api.apply(job).then(
    () => 'accepted',
    (failed: Error) => failed.message,
  );
  expected(
    /spec\.template: Invalid value: .*field is immutable/.test(template),
    `other arguments in the Job of the leaders: got ${template.slice(0, 300)}, expected an error because its template is immutable`,
  );
  const began = Date.now();
  await world.apply(before);
  await world.goesOn();
  const { records, codes } = await world.exactlyOnce();
  expected(codes[2] === undefined, `lines written by jar 2: got ${codes[2]}, expected none`);
  return { again: secondsSince(began), records };
}

/**
 * Applies a job whose main() fails until both leaders have exited. The job must then start, although Flink stores the
 * result of the first failure.
 */
export async function failedStart(world: FlinkWorld): Promise<Figures> {
  await world.apply();
  await world.api.until(
    'both leaders failed',
    world.pods('leader'),
    (pods) => pods.length === 2 && pods.every((pod) => restarts(pod) > 0),
    PATIENCE_SECONDS,
  );
  await world.give(world.declaration.needs!);
  const began = Date.now();
  await world.running(LONGEST_BACK_OFF_SECONDS);
  const running = secondsSince(began);
  await world.goesOn();
  return { running, records: (await world.exactlyOnce()).records };
}

/** Applies a changed program without a savepoint. The job starts from the last checkpoint. */
export async function release(world: FlinkWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply({ ...world.declaration, ...RELEASE, upgrade: undefined });
  await world.running();
  const running = secondsSince(began);
  expected((await world.beganWith()) !== 'nothing', 'the job started without state, expected the last checkpoint');
  await world.goesOn();
  const { records, codes, graphs } = await world.exactlyOnce();
  expected(
    codes[2] > 0 && graphs.b > 0,
    `lines with the new jar and with the new arguments: got ${codes[2]} and ${graphs.b}, expected more than 0 of both`,
  );
  return { running, records };
}

/**
 * Applies the second commit of a release as soon as the Job of the first one has started, without waiting for its
 * savepoint.
 */
export async function bothCommits(world: FlinkWorld): Promise<Figures> {
  await world.apply({ ...world.declaration, upgrade: 'stop' });
  await world.api.until(
    'the Job that makes the savepoint has started',
    world.pods('savepoint'),
    (pods) => pods.some(({ status }) => status.phase !== 'Pending'),
    PATIENCE_SECONDS,
  );
  return release(world);
}

/** Releases a program whose main() always fails, and deletes its namespace. Nothing may block the deletion. */
export async function deleteBroken(world: FlinkWorld): Promise<Figures> {
  await world.apply({ ...world.declaration, ...BROKEN });
  await world.api.until(
    'a leader failed',
    { ...world.pods('leader'), labels: `job-name=${world.leaderJob}` },
    (pods) => pods.some((pod) => restarts(pod) > 0),
    PATIENCE_SECONDS,
  );
  const began = Date.now();
  await removeNamespace(world.api, world.namespace, PATIENCE_SECONDS);
  return { gone: secondsSince(began) };
}

/**
 * Restores the previous program and the state from which the last run started. The records of the last run are written
 * again.
 */
export async function rollBack(world: FlinkWorld): Promise<Figures> {
  const {
    graphs: { b: again },
  } = await world.counted();
  const began = Date.now();
  await world.apply({ ...world.declaration, ...ROLL_BACK });
  await world.running();
  const running = secondsSince(began);
  await world.until(
    'the records of the last run are written again',
    async () => (await world.counted()).twice >= again || undefined,
  );
  const { records, missing, graphs } = await world.counted();
  expected(
    missing === 0 && graphs.c > 0,
    `after the rollback: got ${missing} missing records and ${graphs.c} lines of the new run, expected 0 and more than 0`,
  );
  return { running, records };
}

/**
 * Installs a job from the manifests of a released version, and applies those of the world's release. The job continues
 * from its last checkpoint. `beforeRelease` runs between the two.
 */
export async function takeOver(
  world: FlinkWorld,
  released: KubeObject[],
  beforeRelease?: () => Promise<void>,
): Promise<Figures> {
  await world.apply(world.declaration, released);
  await world.goesOn();
  const job = await world.running();
  await beforeRelease?.();
  const began = Date.now();
  await world.applyWithoutPruning(world.declaration);
  await world.running();
  const running = secondsSince(began);
  const path = await world.restoredPath();
  expected(path?.includes(`/${job}/chk-`) === true, `the release started from ${path}, expected job ${job}`);
  await world.goesOn();
  const jobs = await world.api.list({ apiVersion: 'batch/v1', kind: 'Job', namespace: world.namespace });
  expected(jobs.length === 1, `${jobs.length} Jobs are left, expected only that of the release`);
  return { running, records: (await world.exactlyOnce()).records };
}

/** Deletes all objects except the volumes, and applies the same manifests. The job continues from its last checkpoint. */
export async function continueAfterLoss(world: FlinkWorld): Promise<Figures> {
  await loseObjects(world.api, world.namespace, world.objects);
  const began = Date.now();
  await world.apply();
  await world.running();
  const running = secondsSince(began);
  expected((await world.beganWith()) !== 'nothing', 'the job started without state, expected the last checkpoint');
  await world.goesOn();
  return { running, records: (await world.exactlyOnce()).records };
}

/** Stops the job with a savepoint. Its leaders exit. */
export async function stop(world: FlinkWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply(STOPPED);
  expected((await world.through('counting-savepoint')) === 'Complete', 'the Job that makes the savepoint has failed');
  const saved = secondsSince(began);
  expected((await world.through('counting-leader')) === 'Complete', 'the Job of the leaders has failed');
  const leadersEnded = secondsSince(began);
  const kept = await world.kept();
  expected(kept.length === 0, `ConfigMaps of Flink after the end of the job: got ${kept}, expected none`);
  return { saved, ended: leadersEnded, records: (await world.exactlyOnce()).records };
}

/**
 * Deletes the Job of the stopped leaders, and applies the manifests again, as a GitOps tool does every few minutes. The
 * job must not run again.
 */
export async function stoppedStays(world: FlinkWorld): Promise<Figures> {
  const before = (await world.counted()).records;
  const job = world.objects.find((o) => o.kind === 'Job' && o.metadata.name === world.leaderJob)!;
  await world.api.delete(job);
  await world.api.until('the leaders are gone', world.pods('leader'), (pods) => pods.length === 0, 120);
  await world.apply();
  expected(
    (await world.through('counting-leader')) === 'Complete',
    'the Job of the leaders was applied again after the stop, and has failed',
  );
  const { records } = await world.exactlyOnce();
  expected(records === before, `records after the stopped job was applied again: got ${records}, expected ${before}`);
  return { records };
}

/** Applies another jar, other arguments and another parallelism. The job starts from the savepoint. */
export async function restore(world: FlinkWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply(CHANGED);
  await world.running();
  const running = secondsSince(began);
  expected((await world.beganWith()) === 'savepoint', 'the new run did not start from the savepoint');
  await world.goesOn();
  const { records, codes, graphs } = await world.exactlyOnce();
  expected(
    codes[2] > 0 && graphs.b > 0,
    `lines with the new jar and with the new arguments: got ${codes[2]} and ${graphs.b}, expected more than 0 of both`,
  );
  const tasks = (await world.rest('GET', `/jobs/${(await world.job())!.id}`)).vertices as { parallelism: number }[];
  expected(
    tasks.some(({ parallelism }) => parallelism === CHANGED.parallelism),
    `parallelism: got ${tasks.map((t) => t.parallelism)}, expected ${CHANGED.parallelism}`,
  );
  await world.ready('leader', 2);
  return { running, records };
}

/**
 * Kills the leader after the change. The job continues from a checkpoint of the new run, and does not start from the
 * savepoint again.
 */
export async function killLeaderAfterChange(world: FlinkWorld): Promise<Figures> {
  const figures = await killLeader(world);
  expected((await world.beganWith()) === 'checkpoint', 'the changed job did not continue from a checkpoint');
  return figures;
}

/** Applies a changed program with an HA ID that is in use. Fails if the old program continues. */
export async function changeOverOldId(world: FlinkWorld): Promise<Figures> {
  await world.goesOn();
  await world.withoutProcesses();
  expected((await world.kept()).length > 0, 'Flink kept no ConfigMap of the job after its processes ended');
  const before = (await world.counted()).records;
  await world.apply({ ...OVERWRITTEN, namespace: world.namespace });
  await world.goesOn();
  const { records, graphs, codes } = await world.exactlyOnce();
  if (records <= before) {
    throw new Error(`a changed program with a used HA ID: got ${records} records, expected more than ${before}`);
  }
  expected(
    codes[2] > 0 && graphs.b > 0,
    `a changed program with a used HA ID: got ${codes[2] ?? 0} lines of the new jar and ${graphs.b ?? 0} of the new arguments, expected both`,
  );
  return {};
}

/**
 * Stops the job through Flink's REST API, as the Job that makes the savepoint does. Fails if the standby runs the job
 * again.
 */
export async function stopByHand(world: FlinkWorld): Promise<Figures> {
  const job = await world.running();
  const { 'request-id': request } = await world.rest('POST', `/jobs/${job}/stop`, { drain: false });
  await world.until(
    'the savepoint is complete',
    async () =>
      (await world.rest('GET', `/jobs/${job}/savepoints/${request}`))?.status?.id === 'COMPLETED' || undefined,
  );
  const before = (await world.counted()).records;
  await world.until(
    'the standby ends, or runs the job again',
    async () => (await ended(world)) || (await beganAnew(world)) || undefined,
  );
  if (await beganAnew(world)) {
    await world.goesOn();
  }
  const { records, twice } = await world.counted();
  expected(
    twice === 0 && records === before,
    `stopped: got ${twice} records twice and ${records} records in total, expected 0 and ${before}`,
  );
  return { records };
}

async function ended(world: FlinkWorld): Promise<boolean> {
  const pods = await world.api.list(world.pods('leader'));
  return pods.length > 0 && pods.every(({ status }) => status.phase === 'Succeeded');
}

const restarts = ({ status }: KubeObject): number => status?.containerStatuses?.[0]?.restartCount ?? 0;
const beganAnew = async (world: FlinkWorld) => (await world.job())?.whole ?? false;

/**
 * Causes a failure with `done`, and waits with `noticed` until it has an effect. Then all tasks must run again from a
 * checkpoint, and each record must be counted once.
 */
export async function recovers(
  world: Processor,
  done: () => Promise<void>,
  noticed: (began: number) => Promise<unknown>,
): Promise<Figures> {
  await world.goesOn();
  const began = Date.now();
  await done();
  await noticed(began);
  await world.running();
  const running = secondsSince(began);
  expected((await world.beganWith()) === 'checkpoint', 'after the failure, the job did not continue from a checkpoint');
  await world.goesOn();
  return { running, records: (await world.exactlyOnce()).records };
}

const lessThanWhole = (world: Processor) =>
  world.until('a task stops', async () => ((await world.job())?.whole ? undefined : true), 120);
const silence = (world: Processor) =>
  world.until('the REST API stops responding', async () => ((await world.job()) ? undefined : true), 60);

/**
 * Waits until the standby leads. The killed leader restarts in its pod, and may get the lease first, so each of its new
 * processes is killed too.
 */
async function standbyTakesOver(world: Processor, killed: KubeObject): Promise<void> {
  const isKilled = (pod: KubeObject) => pod.metadata.name === killed.metadata.name;
  const containerOf = (pod: KubeObject) =>
    pod.status.containerStatuses.find(({ name }: { name: string }) => name === 'leader');
  let lastKilled = containerOf(killed).containerID;
  await world.until(`the standby of ${killed.metadata.name} is the leader`, async () => {
    const leader = await world.leader();
    if (leader && !isKilled(leader)) {
      return true;
    }
    for (const pod of (await world.members('leader')).filter(isKilled)) {
      const { containerID, state } = containerOf(pod);
      if (state.running && containerID !== lastKilled) {
        world.cluster.killContainer(pod, 'leader');
        lastKilled = containerID;
      }
    }
    return undefined;
  });
}

async function leads(world: Processor): Promise<KubeObject> {
  return world.until('a pod is the leader', () => world.leader());
}
