import { ZOOKEEPER } from './model';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { OperatorDefinition } from '../../../support/model/definition';
import { podDemand, operatorPool, SpecField } from '../../../support/model/operator-pools';

/** Pravega's operator. Its default anti-affinity is a preference. */
export const ZOOKEEPER_OPERATOR: OperatorDefinition = {
  kinds: ['zookeeper.pravega.io/ZookeeperCluster'],
  sources: ['https://github.com/pravega/zookeeper-operator/blob/master/api/v1beta1/zookeepercluster_types.go'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const [type, maxUnavailable] = [spec.at('storageType'), spec.at('maxUnavailableReplicas').count(1)];
    const isEphemeral = type.text?.toLowerCase() === 'ephemeral';
    const servers = operatorPool({
      name: spec.resourceName,
      role: 'server',
      replicas: spec.at('replicas').count(3),
      labels: [
        spec.at('labels').value,
        spec.at('pod.labels').value,
        { app: spec.resourceName, release: spec.resourceName, kind: 'ZookeeperMember' },
      ],
      scheduling: spec.at('pod'),
      volume: isEphemeral ? type.ephemeralVolume() : spec.at('persistence.spec').claimVolume(),
      demand: podDemand(spec.at('pod.resources'), isEphemeral ? [] : [spec.at('persistence.spec').map]),
      budget: { allowedEvictions: maxUnavailable.value || 1, field: maxUnavailable.field },
    });
    return [{ system: ZOOKEEPER, pools: [servers], conditions: [quorumCondition([servers])] }];
  },
};
