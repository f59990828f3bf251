// The accidents that all systems can have, each with the first line that `status` must print.
import { rmSync, readdirSync } from 'fs';
import { join } from 'path';
import { FaultName, FAULTS, findDisk, Victim } from '../../gray-failures/faults';
import { Reported } from '../../gray-failures/status';
import { Target } from '../../gray-failures/target';
import { runCommands } from '../../harness/documented';
import { KubeObject } from '../../harness/kubernetes/api';
import { poll } from '../../harness/poll';

/** The place of an accident: the first member of the first role, such as the primary. */
export interface Scene extends Victim {
  /** The applied manifests. */
  readonly objects: readonly KubeObject[];
  /** Waits until `status` prints this among its problems. */
  reports(problem: RegExp): Promise<unknown>;
}

/** Ends an accident. It gets the answer that has named the cause, so that it can follow the next step. */
export type Repair = (named: Reported) => Promise<unknown>;

export interface Accident {
  /** Its row in the proof. */
  readonly event: string;
  /** The first problem, with its next step after `->`. */
  readonly cause: RegExp;
  /** A problem that is reported to a user who may not run `kubectl exec`, if the servers log the cause. */
  readonly logged?: RegExp;
  /** Whether it ends at once. Its cause must then still be the first line when the system has recovered. */
  readonly isPast?: boolean;
  /** Whether the servers no longer react to it when its cause is named, so that later answers would be the same. */
  readonly isSettled?: boolean;
  begin(scene: Scene): Promise<Repair>;
}

export interface AccidentTarget extends Target {
  /** The time that the servers themselves need to notice a fault or its end. */
  readonly noticeSeconds: number;
  readonly accidents: Readonly<Record<string, Accident>>;
}

/** Returns a fault of the gray failures as an accident. */
export function faultAccident(fault: FaultName, event: string, cause: RegExp): Accident {
  return { event, begin: FAULTS[fault], cause };
}

export const CRASH: Accident = {
  ...faultAccident('crash', 'a server is killed', /has crashed \d+ \w+ ago \(.*137\) -> read its log: kubectl logs/),
  isPast: true,
};

/** `runbook`: the page and heading of the system's alert. */
export function volumeAccidents(runbook: string): Record<'filling-volume' | 'full-volume', Accident> {
  return {
    'filling-volume': {
      event: 'a tenth of a volume is free',
      async begin(scene) {
        const disk = await findDisk(scene);
        await disk.fillUpTo(0.9);
        return () => disk.free();
      },
      cause: new RegExp(`has only \\d+ % of its volume free.* -> see ${runbook}$`),
      isSettled: true,
    },
    'full-volume': faultAccident(
      'full-disk',
      'a volume is full',
      new RegExp(`(has a full volume|its volume is full) -> see ${runbook}$`),
    ),
  };
}

/** Only for a system with replicas, from which the member fills a new disk. */
export const DELETED_FILES: Accident = {
  event: 'the files of a running primary are deleted',
  async begin(scene) {
    const { folder } = await findDisk(scene);
    for (const name of readdirSync(folder)) rmSync(join(folder, name), { recursive: true, force: true });
    return async () => {
      await runCommands(scene.cluster, `kubectl delete pvc -n ${scene.namespace} ${scene.member.claim} --wait=false`);
      await deletePod(scene);
    };
  },
  cause: /has lost the files on its volume/,
};

function deletePod({ cluster, namespace, member }: Scene): Promise<void> {
  return runCommands(cluster, `kubectl delete pod -n ${namespace} ${member.pod}`);
}

/** Runs the command in the next step of the first problem. */
export function runNextStep({ cluster }: Scene, { firstProblem }: Reported): Promise<void> {
  return runCommands(cluster, /run (kubectl .*)$/.exec(firstProblem)![1]);
}

/**
 * A held change reaches a replaced pod, and is then reverted. `spoil` changes the server's container, because synthesis
 * refuses most settings that stop a server.
 */
export function heldSetting(spoil: (container: KubeObject['spec']) => void): Accident {
  return {
    event: 'a held change keeps a server from starting, and is reverted',
    async begin(scene) {
      const { api } = scene.cluster;
      const name = scene.member.pod.replace(/-\d+$/, '');
      const declared = scene.objects.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === name)!;
      const held = { ...declared, spec: { ...declared.spec, updateStrategy: { type: 'OnDelete' } } };
      const spoiled = structuredClone(held);
      spoil(spoiled.spec.template.spec.containers[0]);
      await api.patch(declared, { spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null } } });
      await api.apply(spoiled);
      await scene.reports(/waits for a restart/);
      await deletePod(scene);
      await scene.reports(/has started with a held change/);
      await api.apply(held);
      return async (named) => {
        await runNextStep(scene, named);
        await api.apply(declared);
      };
    },
    cause: /keeps its former template until it is deleted -> run kubectl delete .* pod \S+$/,
  };
}

/** The kinds of a cluster's objects that `kubectl apply --prune` deletes by default. */
const PRUNED_KINDS = ['ConfigMap', 'CronJob', 'Job', 'Secret', 'Service', 'StatefulSet'];

/** Deletes the objects of a cluster, and waits until the member is gone. */
export async function prune(scene: Scene, clusterName: string, ...otherKinds: string[]): Promise<void> {
  const { cluster, namespace, member, objects } = scene;
  const own = objects.filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/instance'] === clusterName);
  for (const object of own.filter(({ kind }) => [...PRUNED_KINDS, ...otherKinds].includes(kind))) {
    await cluster.api.delete(object);
  }
  const isGone = async () => !(await cluster.api.get('v1', 'Pod', member.pod, namespace));
  await poll(`${member.pod} is gone`, isGone, { seconds: 300 });
}

/** The printed command deletes the rest, except the data, and the same manifests bring that back. */
export function pruned(clusterName: string): Accident {
  return {
    event: 'kubectl prunes the cluster',
    async begin(scene) {
      await prune(scene, clusterName);
      return async (named) => {
        await runNextStep(scene, named);
        await scene.cluster.api.applyAll(scene.objects);
      };
    },
    cause: /^leftovers -> run kubectl delete .*networkpolicy\//,
    isSettled: true,
  };
}

/** Keeps a JVM from starting. */
export function addUnknownJvmOption(container: KubeObject['spec']): void {
  container.env.push({ name: 'JAVA_TOOL_OPTIONS', value: '-XX:+NoSuchOption' });
}
