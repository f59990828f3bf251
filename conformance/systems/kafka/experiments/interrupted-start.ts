// Deletes the pod of a broker that is starting, as a drain or an uninstall may do.
// On an idle node each script ends within a second, so the experiment pauses it, as a busy node would.
import { readFileSync } from 'fs';
import { setTimeout as sleep } from 'timers/promises';
import { Figures, underLoad } from './experiment';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { KubeObject } from '../../../harness/kubernetes/api';
import { KafkaWorld } from '../world';

/** The start script, and Kafka's launcher. */
const SCRIPTS = ['/start.sh', '/kafka-run-class.sh'];

/** Long enough for the kubelet to run the preStop hook and send SIGTERM. */
const PAUSE_SECONDS = 15;

/** A broker that misses SIGTERM keeps its pod for the whole grace period of 600 s. */
const REPLACEMENT_SECONDS = 120;

/** A script may end between two looks at the processes. */
const MOST_STARTS = 4;

export function deleteWhileStarting(cluster: LocalCluster, world: KafkaWorld): Promise<Figures> {
  return underLoad(world, { copiesSuffice: true }, async () => {
    for (const script of SCRIPTS) {
      const { pod, pid } = await restartUntil(cluster, world, script);
      process.kill(pid, 'SIGSTOP');
      await world.api.delete(pod);
      await sleep(PAUSE_SECONDS * 1000);
      process.kill(pid, 'SIGCONT');
      await successorOf(world, pod, `that was deleted in ${script}`);
      await world.allReady();
    }
  });
}

/** Restarts a broker, and returns while its process 1 runs the script. */
async function restartUntil(cluster: LocalCluster, world: KafkaWorld, script: string) {
  let pod = await world.member('broker', 1);
  for (let start = 0; start < MOST_STARTS; start++) {
    await world.api.delete(pod);
    pod = await successorOf(world, pod, 'that was running');
    const find = (text: string) => cluster.processesOf(pod).find((pid) => isFirstProcessWith(pid, text));
    const end = Date.now() + REPLACEMENT_SECONDS * 1000;
    while (Date.now() < end && find('java\0') === undefined) {
      const pid = find(script);
      if (pid !== undefined) return { pod, pid };
      await sleep(5);
    }
  }
  throw new Error(`${world.namespace}: ${script} was not seen in ${MOST_STARTS} starts of a broker`);
}

/** Returns whether a process is process 1 of its container, and has the text in its command line. */
function isFirstProcessWith(pid: number, text: string): boolean {
  const read = (file: string) => readFileSync(`/proc/${pid}/${file}`, 'utf8');
  try {
    return /^NSpid:.*\t1$/m.test(read('status')) && read('cmdline').includes(text);
  } catch {
    return false; // it has ended
  }
}

/** Returns the next pod with the same name as soon as it has a node. */
async function successorOf(world: KafkaWorld, pod: KubeObject, which: string): Promise<KubeObject> {
  const isSuccessor = ({ metadata, spec }: KubeObject) =>
    metadata.name === pod.metadata.name && metadata.uid !== pod.metadata.uid && spec.nodeName !== undefined;
  const pods = await world.api.until(
    `${world.namespace}: the broker ${which} is replaced`,
    world.pods('broker'),
    (all) => all.some(isSuccessor),
    REPLACEMENT_SECONDS,
  );
  return { ...pods.find(isSuccessor)!, apiVersion: 'v1', kind: 'Pod' };
}
