import { PodUsage } from '../../../support/cost/model';
import { monthlyUsage, readPodUsage, UsageReader } from '../../../support/cost/pods';
import { podDemand, SpecField } from '../../../support/model/operator-pools';

export const KAFKA_USAGE: readonly UsageReader[] = [
  [
    /^kafka\.strimzi\.io\/Kafka(Connect|MirrorMaker2|Bridge)$/,
    (object, inventory) =>
      monthlyUsage(workerPods(SpecField.of(object, inventory), 'resources', object.kind === 'KafkaBridge' ? 1 : 3)),
  ],
  [
    /^platform\.confluent\.io\/(Connect|SchemaRegistry|KsqlDB|ControlCenter)$/,
    (object, inventory) => monthlyUsage(workerPods(SpecField.of(object, inventory), 'podTemplate.resources', 1)),
  ],
];

function workerPods(spec: SpecField, resourcesPath: string, defaultReplicas: number): PodUsage {
  return readPodUsage(spec.at('replicas').count(defaultReplicas).value, podDemand(spec.at(resourcesPath)));
}
