import { queuesDesign, RABBITMQ } from './model';
import { OperatorDefinition } from '../../../support/model/definition';
import { podDemand, operatorPool, SpecField, findVersionTag, ZONE_KEY } from '../../../support/model/operator-pools';
import { findVersionNumber } from '../../../support/versions/feature';

/**
 * The operator creates no budget. A pod that stops waits until the quorum queues can spare it, which has the effect of
 * a readiness probe.
 */
export const RABBITMQ_OPERATOR: OperatorDefinition = {
  kinds: ['rabbitmq.com/RabbitmqCluster'],
  sources: ['https://www.rabbitmq.com/kubernetes/operator/using-operator'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const [template, size] = [spec.at('override.statefulSet.spec.template'), spec.at('persistence.storage')];
    const isEphemeral = /^0\D*$/.test(size.text ?? '');
    const nodes = operatorPool({
      name: `${spec.resourceName}-server`,
      role: 'server',
      replicas: spec.at('replicas').count(1),
      labels: [
        {
          'app.kubernetes.io/name': spec.resourceName,
          'app.kubernetes.io/component': 'rabbitmq',
          'app.kubernetes.io/part-of': 'rabbitmq',
        },
        template.at('metadata.labels').value,
      ],
      scheduling: spec,
      effectiveScheduling: { affinity: spec.map.affinity, ...template.at('spec').map },
      advice: {
        zone: `spread the servers by ${ZONE_KEY}, with DoNotSchedule, in override.statefulSet.spec.template.spec`,
      },
      volume: isEphemeral ? size.ephemeralVolume() : spec.at('persistence.storageClassName').volumeOfClass(),
      demand: podDemand(
        spec.at('resources'),
        isEphemeral ? [] : [size.sizedClaim(spec.at('persistence.storageClassName'))],
      ),
    });
    const [version, { settings }] = [findVersionTag(spec.at('image')), spec.at('rabbitmq.additionalConfig')];
    return [
      {
        system: RABBITMQ,
        version,
        settings,
        pools: [nodes],
        ...queuesDesign([nodes], settings, findVersionNumber(version)),
      },
    ];
  },
};
