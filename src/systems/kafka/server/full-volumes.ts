// Kafka deletes log segments if it starts on a full volume. These additions make the members of an operator wait for
// space, as those on built-in objects do.
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { PodOptions, WorkloadPlan } from '../../../core/plan';
import { variableNames } from '../../../core/props/pod';
import { objectMetadata } from '../../../render/builtin/manifest';
import { script } from '../scripts';

/** Strimzi mounts files only below /mnt. */
const FOLDER = '/mnt/cdk8s-data/free-space';
const HOOK_SCRIPT = 'operator-hook.sh';

const configMapName = ({ name }: WorkloadPlan) => `${name}-free-space`;

/** Renders the ConfigMap with the scripts. No member starts without it. */
export function freeSpaceScripts(plan: WorkloadPlan): k8s.ConfigMap {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: objectMetadata(plan, configMapName(plan)),
    data: Object.fromEntries(['free-space.sh', HOOK_SCRIPT].map((name) => [name, script(name).content])),
  };
}

/** Adds the scripts to the options of a member's pod. @throws if the user's variables would turn them off */
export function withFreeSpaceScripts(path: string, plan: WorkloadPlan, pod: PodOptions | undefined): PodOptions {
  if (variableNames(pod).includes('BASH_ENV')) {
    refuse({
      path,
      what: 'pods.environment',
      problem: 'the library needs BASH_ENV to keep a member from starting on a full volume, where Kafka deletes data',
      change: 'remove BASH_ENV',
    });
  }
  return {
    ...pod,
    environment: { ...pod?.environment, BASH_ENV: `${FOLDER}/${HOOK_SCRIPT}` },
    mounts: [...(pod?.mounts ?? []), { path: FOLDER, configMapName: configMapName(plan) }],
  };
}
