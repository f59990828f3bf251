import { stringifyJson } from '../../../../core/manifests/json-text';
import { objectNameOf } from '../../../../core/manifests/kube-object';
import { quorumCondition } from '../../../../support/model/conditions/quorum';
import { OperatorDefinition } from '../../../../support/model/definition';
import {
  podDemand,
  HOSTNAME_KEY,
  withAntiAffinity,
  operatorPool,
  SpecField,
} from '../../../../support/model/operator-pools';
import { isZoneKey } from '../../../../support/model/read/selectors';
import { Pool } from '../../../../support/model/system';
import { ZOOKEEPER } from '../../../others/zookeeper';
import { KAFKA, kafkaDesign } from '../model';

const UNKNOWN_REPLICATION_FACTOR = {
  missingInformation: 'the operator chooses the replication factor',
  change: 'set default.replication.factor in configOverrides.server',
};

/**
 * Confluent for Kubernetes. Its source is not public, so these are assumptions: a broker is Ready before its replicas
 * are in sync, the operator restarts one pod at a time, and its default budget allows one eviction.
 */
export const CONFLUENT: OperatorDefinition = {
  kinds: ['platform.confluent.io/Kafka', 'platform.confluent.io/Zookeeper'],
  relatedKinds: ['platform.confluent.io/KRaftController'],
  sources: [
    'https://docs.confluent.io/operator/current/co-schedule-workloads.html',
    'https://github.com/confluentinc/confluent-kubernetes-examples/tree/master/networking/external-access-static-host-based',
  ],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    if (resource.kind === 'Zookeeper') {
      const servers = componentPool(spec, 'server');
      return [{ system: ZOOKEEPER, pools: [servers], conditions: [quorumCondition([servers])] }];
    }
    const controller = inventory.findByName(
      'platform.confluent.io/KRaftController',
      spec.at('dependencies.kRaftController.clusterRef.name').value,
      resource,
    );
    const otherResources = controller ? [controller] : [];
    const [brokers, controllers] = [
      [componentPool(spec, 'broker')],
      otherResources.map((other) => componentPool(SpecField.of(other, inventory), 'controller')),
    ];
    const racksAreZones = spec.at('rackAssignment.nodeLabels').texts.some(isZoneKey);
    return [
      {
        system: KAFKA,
        otherResources,
        pools: [...brokers, ...controllers],
        ...kafkaDesign(brokers, controllers, spec.at('configOverrides.server').settings, {
          racksAreZones,
          unknownFactor: UNKNOWN_REPLICATION_FACTOR,
        }),
      },
    ];
  },
};

function componentPool(spec: SpecField, role: string): Pool {
  const [pod, replicas, type] = [spec.at('podTemplate'), spec.at('replicas').count(1), spec.source.kind.toLowerCase()];
  // the label's value is the namespace; if the manifest has none, the value in its own selectors is assumed
  const clusterId = objectNameOf(spec.source).namespace ?? /"clusterId":"([^"]*)"/.exec(stringifyJson(pod.map))?.[1];
  const capacities = [spec.at('dataVolumeCapacity'), spec.at('logVolumeCapacity')].filter(({ isSet }) => isSet);
  return operatorPool({
    name: spec.resourceName,
    role,
    replicas,
    labels: [
      pod.at('labels').value,
      { 'app': spec.resourceName, type, clusterId, 'platform.confluent.io/type': type, 'confluent-platform': 'true' },
    ],
    scheduling: pod,
    effectiveScheduling:
      spec.map.oneReplicaPerNode === true
        ? withAntiAffinity(pod.map, HOSTNAME_KEY, { app: spec.resourceName })
        : pod.map,
    volume: spec.at('storageClass.name').volumeOfClass(),
    readiness: 'port',
    demand: podDemand(
      pod.at('resources'),
      capacities.map((capacity) => capacity.sizedClaim(spec.at('storageClass.name'))),
    ),
    budget:
      spec.at('pdb.enabled').value === false ? undefined : spec.at('pdb').budget(replicas.value, { maxUnavailable: 1 }),
  });
}
