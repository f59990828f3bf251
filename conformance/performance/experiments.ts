// The measurements that all systems have. They have no limits, because times depend on the machine.
import { setTimeout as sleep } from 'timers/promises';
import { Share, usageOf } from './usage';
import { LocalCluster } from '../harness/cluster/cluster';
import { KubeObject } from '../harness/kubernetes/api';
import { Figures, secondsSince } from '../harness/record';

/** A multiple of the periods of all probes. */
const IDLE_SECONDS = 60;
const CALM_SECONDS = 10;
const PATIENCE_SECONDS = 120;
const WITNESS = 'witness';

/** A cluster with a client that has a grant, or a stream processor. */
export interface Subject {
  readonly cluster: LocalCluster;
  readonly namespace: string;
  /** Applies the manifests to an empty namespace. */
  apply(): Promise<unknown>;
  /** Waits for writes, and returns the time of the first acknowledged one. */
  firstWrite(): Promise<number>;
  /** Waits until all members are Ready and the Jobs have ended. Returns the members. */
  settled(): Promise<KubeObject[]>;
}

const total = (shares: Share[], part: keyof Share) => shares.reduce((sum, share) => sum + share[part], 0);

export async function install(subject: Subject): Promise<Figures> {
  const began = Date.now();
  await subject.apply();
  const [written, ready] = await Promise.all([subject.firstWrite(), subject.settled().then(() => secondsSince(began))]);
  const used = (await subject.settled()).map((pod) => usageOf(subject.cluster, pod).cpuSeconds);
  return {
    firstWrite: (written - began) / 1000,
    ready,
    startCpuSeconds: total(used, 'all'),
    startScriptCpuSeconds: total(used, 'scripts'),
  };
}

/** Stops the client, and measures the members. */
export async function idle(subject: Subject): Promise<Figures> {
  await stopWitness(subject);
  const pods = await subject.settled();
  await sleep(CALM_SECONDS * 1000);
  const measure = () => pods.map((pod) => usageOf(subject.cluster, pod));
  const began = Date.now(),
    before = measure();
  await sleep(IDLE_SECONDS * 1000);
  const seconds = secondsSince(began),
    after = measure();
  // The kernel counts the time of a process in ticks, so a difference can be slightly negative.
  const rate = (pod: number, part: keyof Share) =>
    (Math.max(0, after[pod].cpuSeconds[part] - before[pod].cpuSeconds[part]) / seconds) * 1000;
  const millicores = pods.map((_, pod) => ({ all: rate(pod, 'all'), scripts: rate(pod, 'scripts') }));
  const mebibytes = after.map((usage) => usage.mebibytes);
  return {
    pods: pods.length,
    idleMillicores: total(millicores, 'all'),
    idleScriptMillicores: total(millicores, 'scripts'),
    podScriptMillicores: Math.max(...millicores.map(({ scripts }) => scripts)),
    idleMebibytes: total(mebibytes, 'all'),
    idleScriptMebibytes: total(mebibytes, 'scripts'),
  };
}

/**
 * Valkey has no such Deployment, because its client runs in the test's process. The programs of Flink and Spark
 * generate their input.
 */
async function stopWitness({ cluster: { api }, namespace }: Subject): Promise<void> {
  const witness = await api.get('apps/v1', 'Deployment', WITNESS, namespace);
  if (!witness) {
    return;
  }
  await api.patch(witness, { spec: { replicas: 0 } });
  await api.until(
    'the witness is gone',
    { apiVersion: 'v1', kind: 'Pod', namespace },
    (pods) => !pods.some(({ metadata }) => metadata.name.startsWith(`${WITNESS}-`)),
    PATIENCE_SECONDS,
  );
}
