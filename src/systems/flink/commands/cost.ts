/*
 * The pods of a FlinkDeployment. Source:
 * https://nightlies.apache.org/flink/flink-kubernetes-operator-docs-stable/docs/custom-resource/reference/
 */

import { PodUsage } from '../../../support/cost/model';
import {
  AUTOSCALER_GAP,
  monthlyUsage,
  parseJavaBytes,
  readPodUsage,
  uncountedPods,
  UsageReader,
  withRequests,
} from '../../../support/cost/pods';
import { SpecField } from '../../../support/model/operator-pools';

export const FLINK_USAGE: readonly UsageReader[] = [
  [
    /^flink\.apache\.org\/FlinkDeployment$/,
    (object, inventory) => monthlyUsage(...flinkPods(SpecField.of(object, inventory))),
  ],
];

function flinkPods(spec: SpecField): PodUsage[] {
  if (spec.at('job.state').text === 'suspended') return [];
  const settings = spec.at('flinkConfiguration').settings;
  const [jobManager, taskManager] = [spec.at('jobManager'), spec.at('taskManager')];
  const slots = settings.findNumber('taskmanager.numberOfTaskSlots')?.value || 1;
  const neededTaskManagers = Math.ceil(
    spec.at('job.parallelism').count(settings.findNumber('parallelism.default')?.value ?? 1).value / slots,
  );
  return [
    managerPods(jobManager, jobManager.at('replicas').count(1).value),
    spec.at('job').isSet || taskManager.at('replicas').isSet
      ? managerPods(taskManager, taskManager.at('replicas').count(neededTaskManagers).value)
      : uncountedPods({
          what: 'the TaskManagers of a session cluster',
          next: 'add the parallelism of its jobs yourself',
        }),
    ...(settings.findEnabled('job.autoscaler.enabled') ? [uncountedPods(AUTOSCALER_GAP)] : []),
  ];
}

function managerPods(spec: SpecField, replicas: number): PodUsage {
  const template = { ...spec.root.at('podTemplate.spec').map, ...spec.at('podTemplate.spec').map };
  const legacyRequests = {
    cpu: spec.at('resource.cpu').value,
    memory: parseJavaBytes(spec.at('resource.memory').value, 1),
  };
  const requests = { ...legacyRequests, ...spec.at('resources.limits').map, ...spec.at('resources.requests').map };
  return readPodUsage(replicas, { pod: withRequests(template, requests, 'flink-main-container'), claims: [] });
}
