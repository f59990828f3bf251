// The checks before a member of an operator starts, as on built-in objects: it waits on a full volume, where Kafka
// deletes log segments, and on an empty one while no other member has the data.
import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, PodOptions, WorkloadPlan } from '../../../core/plan';
import { variableNames } from '../../../core/props/pod';
import { objectMetadata } from '../../../render/builtin/manifest';
import { START_CHECKS_FOLDER } from '../identity';
import { commonScript, script } from '../scripts';

const HOOK_SCRIPT = 'operator-hook.sh';

const configMapName = ({ name }: WorkloadPlan) => `${name}-start-checks`;

/**
 * Renders the ConfigMap with the scripts. No member starts without it.
 * @param functions the script that runs Kafka's tools in a member of this operator
 */
export function startChecks(plan: WorkloadPlan, functions: string): k8s.ConfigMap {
  const scripts = [
    ...['empty-volume.sh', 'free-space.sh', HOOK_SCRIPT, 'kafka-member.sh', functions].map(script),
    commonScript('member.sh'),
  ];
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: objectMetadata(plan, configMapName(plan)),
    data: Object.fromEntries(scripts.map(({ name, content }) => [name, content])),
  };
}

/**
 * Returns the options of a member's pod with the scripts, and with the ConfigMaps that they read.
 * @param brokers a host and a port at which members reach all brokers, Ready or not
 * @param functions the script that runs Kafka's tools in a member of this operator
 * @throws if the user's variables would turn the scripts off
 */
export function withStartChecks(
  path: string,
  plan: WorkloadPlan,
  { pod, configMaps = [] }: ComponentPlan,
  brokers: string,
  functions: string,
): PodOptions {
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
    environment: {
      ...pod?.environment,
      BASH_ENV: `${START_CHECKS_FOLDER}/${HOOK_SCRIPT}`,
      CDK8S_DATA_BROKERS: brokers,
      CDK8S_DATA_FUNCTIONS: functions,
    },
    mounts: [...(pod?.mounts ?? []), { path: START_CHECKS_FOLDER, configMapName: configMapName(plan) }],
    addedVolumes: [
      ...(pod?.addedVolumes ?? []),
      ...configMaps.map((map) => ({ name: map.name, configMap: { name: map.configMapName, optional: map.optional } })),
    ],
    addedVolumeMounts: [
      ...(pod?.addedVolumeMounts ?? []),
      ...configMaps.map((map) => ({ name: map.name, mountPath: map.path, readOnly: true })),
    ],
  };
}
