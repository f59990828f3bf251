import { STRIMZI_LIVE } from './live';
import { KubeObject, labelOf } from '../../../../core/manifests/kube-object';
import { memoize } from '../../../../core/manifests/lookups';
import { Fields, asMaps } from '../../../../core/manifests/value';
import { quorumCondition } from '../../../../support/model/conditions/quorum';
import { ManagedSystem, OperatorDefinition } from '../../../../support/model/definition';
import {
  podDemand,
  helperPods,
  operatorPool,
  SpecField,
  withSharedBudget,
} from '../../../../support/model/operator-pools';
import { Inventory } from '../../../../support/model/read/inventory';
import { isZoneKey } from '../../../../support/model/read/selectors';
import { DataVolume } from '../../../../support/model/read/storage';
import { podSpecOf } from '../../../../support/model/read/workload';
import { DisruptionBudget, HelperPods, Pool, poolsWithRole } from '../../../../support/model/system';
import { ZOOKEEPER } from '../../../others/zookeeper';
import { COMBINED_ROLE, KAFKA, kafkaDesign, kafkaRole, Topic } from '../model';

/**
 * The operator restarts one pod at a time, and waits for in-sync replicas. Evictions only wait for Ready, which a
 * broker is before its replicas are in sync, unless the Drain Cleaner hands them to the operator. `rack` places no
 * pods.
 */
export const STRIMZI: OperatorDefinition = {
  kinds: ['kafka.strimzi.io/Kafka'],
  relatedKinds: ['kafka.strimzi.io/KafkaNodePool', 'kafka.strimzi.io/KafkaTopic'],
  keptClaims: { label: 'strimzi.io/cluster', system: 'kafka' },
  live: STRIMZI_LIVE,
  sources: ['https://strimzi.io/docs/operators/latest/deploying', 'https://github.com/strimzi/drain-cleaner'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const related = (kind: string) =>
      inventory
        .belongingTo(resource, `kafka.strimzi.io/${kind}`, owningClusterName)
        .map((one) => SpecField.of(one, inventory));
    const usesDrainCleaner = hasDrainCleaner(inventory);
    const nodePools = related('KafkaNodePool');
    const sets = nodePools.length > 0 || !spec.at('kafka.replicas').isSet ? nodePools : [spec.at('kafka')];
    const pools = withSharedBudget(
      sets.map((set) => nodePool(spec, set, usesDrainCleaner)),
      (pods) => operatorBudget(spec.at('kafka'), pods, usesDrainCleaner),
    );
    const topics = related('KafkaTopic').map((topic): Topic => ({
      replicas: topic.at('replicas').isSet ? topic.at('replicas').count(1) : undefined,
      minInSync: topic.at('config').settings.findNumber('min.insync.replicas'),
    }));
    const racksAreZones = isZoneKey(spec.at('kafka.rack.topologyKey').value);
    const design = kafkaDesign(
      poolsWithRole(pools, 'broker', COMBINED_ROLE),
      poolsWithRole(pools, 'controller', COMBINED_ROLE),
      spec.at('kafka.config').settings,
      { racksAreZones, topics },
    );
    const usesZooKeeper = spec.at('zookeeper').isSet && pools.every(({ role }) => role === 'broker');
    const managed = {
      system: KAFKA,
      version: spec.at('kafka.version').value,
      pools,
      helpers: readHelpers(spec),
      ...design,
    };
    return [managed, ...(usesZooKeeper ? [readZooKeeper(spec.at('zookeeper'), usesDrainCleaner)] : [])];
  },
};

const owningClusterName = (object: KubeObject) => labelOf(object, 'strimzi.io/cluster');

const hasDrainCleaner = memoize((inventory: Inventory) =>
  inventory
    .ofKind('apps/Deployment')
    .some((one) =>
      asMaps(podSpecOf(one).containers).some(
        ({ image }) => typeof image === 'string' && image.includes('drain-cleaner'),
      ),
    ),
);

function operatorLabels(cluster: string, component: string): Record<string, string> {
  return {
    'strimzi.io/cluster': cluster,
    'strimzi.io/kind': 'Kafka',
    'strimzi.io/name': `${cluster}-${component}`,
    'strimzi.io/component-type': component,
    'app.kubernetes.io/name': component,
    'app.kubernetes.io/instance': cluster,
    'app.kubernetes.io/part-of': `strimzi-${cluster}`,
    'app.kubernetes.io/managed-by': 'strimzi-cluster-operator',
  };
}

function nodePool(cluster: SpecField, set: SpecField, usesDrainCleaner: boolean): Pool {
  const roles = set.at('roles').isSet ? set.at('roles').texts : ['broker'];
  const [broker, controller] = ['broker', 'controller'].map((role) => roles.includes(role));
  const name = set.source === cluster.source ? 'kafka' : set.resourceName;
  const pod = set.at('template.pod').or(cluster.at('kafka.template.pod'));
  const poolLabels = {
    'strimzi.io/pool-name': name,
    'strimzi.io/broker-role': broker,
    'strimzi.io/controller-role': controller,
  };
  return operatorPool({
    name: `${cluster.resourceName}-${name}`,
    role: kafkaRole({ broker, controller }),
    replicas: set.at('replicas').count(1),
    labels: [
      set.source.metadata?.labels,
      pod.at('metadata.labels').value,
      operatorLabels(cluster.resourceName, 'kafka'),
      poolLabels,
    ],
    scheduling: pod,
    volume: readDataVolume(set.at('storage')),
    readiness: usesDrainCleaner ? 'member' : 'port',
    demand: podDemand(set.at('resources').or(cluster.at('kafka.resources')), claimSpecs(set.at('storage'))),
    memberNames: set.source.status?.nodeIds?.map((id: number) => `${cluster.resourceName}-${name}-${id}`),
  });
}

function readHelpers(spec: SpecField): HelperPods[] {
  return [
    ...helperPods(spec.at('entityOperator.topicOperator'), 'topic-operator'),
    ...helperPods(spec.at('entityOperator.userOperator'), 'user-operator'),
    ...helperPods(spec.at('cruiseControl'), 'cruise-control'),
    ...helperPods(spec.at('kafkaExporter'), 'kafka-exporter'),
  ];
}

function volumesIn(storage: SpecField): SpecField[] {
  return storage.at('type').text === 'jbod' ? storage.at('volumes').items : [storage];
}

function claimSpecs(storage: SpecField): Fields[] {
  return volumesIn(storage)
    .filter((volume) => volume.at('type').text !== 'ephemeral')
    .map((volume) => volume.at('size').sizedClaim(volume.at('class')));
}

function readDataVolume(storage: SpecField): DataVolume {
  const volumes = volumesIn(storage);
  const ephemeral = volumes.find((volume) => volume.at('type').text === 'ephemeral');
  return ephemeral ? ephemeral.at('type').ephemeralVolume() : (volumes[0] ?? storage).at('class').volumeOfClass();
}

/** Returns the one PDB that the operator creates for all pools of Kafka, or for ZooKeeper. */
function operatorBudget(component: SpecField, pods: number, usesDrainCleaner: boolean): DisruptionBudget {
  const budget = component.at('template.podDisruptionBudget').budget(pods, { maxUnavailable: 1 });
  return usesDrainCleaner
    ? { ...budget, allowedEvictions: 1 }
    : { ...budget, change: 'add the Strimzi Drain Cleaner to the input, or set maxUnavailable: 1' };
}

function readZooKeeper(spec: SpecField, usesDrainCleaner: boolean): ManagedSystem {
  const [name, pod] = [`${spec.resourceName}-zookeeper`, spec.at('template.pod')];
  const labels = [pod.at('metadata.labels').value, operatorLabels(spec.resourceName, 'zookeeper')];
  const [volume, demand] = [
    readDataVolume(spec.at('storage')),
    podDemand(spec.at('resources'), claimSpecs(spec.at('storage'))),
  ];
  const servers = operatorPool({
    name,
    role: 'server',
    replicas: spec.at('replicas').count(1),
    labels,
    scheduling: pod,
    volume,
    demand,
  });
  const pools = withSharedBudget([servers], (pods) => operatorBudget(spec, pods, usesDrainCleaner));
  return { system: ZOOKEEPER, name, pools, conditions: [quorumCondition(pools)] };
}
