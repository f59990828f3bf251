/*
 * The pods of a FlinkDeployment. Source: https://nightlies.apache.org/flink/flink-kubernetes-operator-docs-stable/docs/custom-resource/reference/
 */

import { AUTOSCALED, javaBytes, podsOf, uncounted, withRequests } from './pods';
import { Spec } from '../../survives/operators/pools';
import { Pods } from '../model';

export function flinkPods(spec: Spec): Pods[] {
  if (spec.at('job.state').text === 'suspended') return [];
  const settings = spec.at('flinkConfiguration').settings;
  const [leaders, workers] = [spec.at('jobManager'), spec.at('taskManager')];
  const slots = settings.number('taskmanager.numberOfTaskSlots')?.value || 1;
  const needed = Math.ceil(
    spec.at('job.parallelism').count(settings.number('parallelism.default')?.value ?? 1).value / slots,
  );
  return [
    managers(leaders, leaders.at('replicas').count(1).value),
    spec.at('job').isSet || workers.at('replicas').isSet
      ? managers(workers, workers.at('replicas').count(needed).value)
      : uncounted({ what: 'the TaskManagers of a session cluster', next: 'add the parallelism of its jobs yourself' }),
    ...(settings.enabled('job.autoscaler.enabled') ? [uncounted(AUTOSCALED)] : []),
  ];
}

function managers(spec: Spec, replicas: number): Pods {
  const template = { ...spec.root.at('podTemplate.spec').map, ...spec.at('podTemplate.spec').map };
  const older = { cpu: spec.at('resource.cpu').value, memory: javaBytes(spec.at('resource.memory').value, 1) };
  const requests = { ...older, ...spec.at('resources.limits').map, ...spec.at('resources.requests').map };
  return podsOf(replicas, { pod: withRequests(template, requests, 'flink-main-container'), claims: [] });
}
