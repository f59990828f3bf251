import { ETCD } from './model';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { OperatorDefinition } from '../../../support/model/definition';
import { operatorPool, SpecField } from '../../../support/model/operator-pools';

/** The operator creates no budget and no readiness probe. Without `storageSpec`, data is in the pod. */
export const ETCD_OPERATOR: OperatorDefinition = {
  kinds: ['operator.etcd.io/EtcdCluster'],
  sources: ['https://github.com/etcd-io/etcd-operator/blob/v0.2.0/internal/controller/utils.go'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const storage = spec.at('storageSpec');
    const members = operatorPool({
      name: spec.resourceName,
      role: 'member',
      replicas: spec.at('size').count(1),
      labels: [spec.at('podTemplate.metadata.labels').value, { app: spec.resourceName, controller: spec.resourceName }],
      scheduling: spec.at('podTemplate.spec'),
      volume: storage.isSet ? storage.at('storageClassName').volumeOfClass() : storage.ephemeralVolume(),
      demand: {
        pod: {},
        claims: storage.isSet ? [storage.at('volumeSizeRequest').sizedClaim(storage.at('storageClassName'))] : [],
      },
      readiness: 'started',
      restartsIndependently: true,
    });
    return [{ system: ETCD, version: spec.map.version, pools: [members], conditions: [quorumCondition([members])] }];
  },
};
