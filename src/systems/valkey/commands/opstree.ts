import { REDIS, redisClusterCondition, redisFixedPrimaryCondition, redisFailoverCondition } from './model';
import { majorityOf } from '../../../core/guarantees/arithmetic';
import { at } from '../../../core/manifests/value';
import { ManagedSystem, OperatorDefinition } from '../../../support/model/definition';
import {
  podDemand,
  exporterSidecar,
  operatorPool,
  withoutEmptyPools,
  SpecField,
  findVersionTag,
} from '../../../support/model/operator-pools';
import { Settings } from '../../../support/model/read/settings';
import { DataVolume } from '../../../support/model/read/storage';
import { SourcedValue, Pool } from '../../../support/model/system';
import { describeShards } from '../../../support/model/words';

const GROUP = 'redis.redis.opstreelabs.in';

/** The Redis operator by Opstree. Kubernetes restarts its StatefulSets, and each has a budget only if it is enabled. */
export const OPSTREE: OperatorDefinition = {
  kinds: ['Redis', 'RedisReplication', 'RedisCluster'].map((kind) => `${GROUP}/${kind}`),
  relatedKinds: [`${GROUP}/RedisSentinel`],
  sources: ['https://github.com/OT-CONTAINER-KIT/redis-operator/tree/main/internal/k8sutils'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const settings = spec.at('redisConfig.dynamicConfig').settings;
    const common = { system: REDIS, version: findVersionTag(spec.at('kubernetesConfig.image')) };
    if (resource.kind === 'RedisCluster') return [{ ...common, ...readRedisCluster(spec, settings) }];
    const type = resource.kind === 'Redis' ? 'standalone' : 'replication';
    const servers = statefulSetPool(
      spec,
      spec.resourceName,
      type,
      type,
      spec.at('clusterSize').count(1),
      readDataVolume(spec),
    );
    if (servers.replicas < 2) {
      return [{ ...common, pools: [servers], conditions: [redisFixedPrimaryCondition([servers], settings, false)] }];
    }
    const otherResources = inventory.belongingTo(resource, `${GROUP}/RedisSentinel`, (one) =>
      at(one, 'spec', 'redisSentinelConfig', 'redisReplicationName'),
    );
    const sentinelSpecs = [
      ...otherResources.map((other) => SpecField.of(other, inventory)),
      ...(spec.at('sentinel').isSet ? [spec.at('sentinel')] : []),
    ];
    const sentinels = withoutEmptyPools(
      sentinelSpecs.map((one) =>
        statefulSetPool(
          one,
          `${one.resourceName}-sentinel`,
          'sentinel',
          'sentinel',
          one.at('size').or(one.at('clusterSize')).count(3),
        ),
      ),
    );
    const needs = sentinelSpecs[0]?.at('quorum').or(sentinelSpecs[0].at('redisSentinelConfig.quorum')).count(2).value;
    // without Sentinels, the operator promotes a replica
    const voters = sentinels.length > 0 ? { pools: sentinels, needs } : undefined;
    return [
      {
        ...common,
        otherResources,
        pools: [servers, ...sentinels],
        conditions: [redisFailoverCondition([servers], settings, voters)],
      },
    ];
  },
};

function readRedisCluster(spec: SpecField, settings: Settings): Pick<ManagedSystem, 'form' | 'pools' | 'conditions'> {
  const [leaders, followers] = [
    ['redisLeader', 'leader'],
    ['redisFollower', 'follower'],
  ].map(([key, role]) =>
    statefulSetPool(
      spec.at(key),
      `${spec.resourceName}-${role}`,
      'cluster',
      role,
      spec.at(`${key}.replicas`).or(spec.at('clusterSize')).count(3),
      readDataVolume(spec),
    ),
  );
  const pools = withoutEmptyPools([leaders, followers]);
  return {
    form: describeShards(leaders.replicas),
    pools,
    conditions: [redisClusterCondition(pools, leaders.replicas || 1, settings)],
  };
}

function readDataVolume(spec: SpecField): DataVolume {
  const [claim, enabled] = [spec.at('storage.volumeClaimTemplate'), spec.at('persistenceEnabled')];
  if (!claim.isSet) return claim.ephemeralVolume();
  return enabled.value === false ? enabled.ephemeralVolume() : claim.at('spec').claimVolume();
}

function statefulSetPool(
  spec: SpecField,
  name: string,
  type: string,
  role: string,
  replicas: SourcedValue<number>,
  volume?: DataVolume,
): Pool {
  // the leaders and followers of a cluster inherit these fields
  const shared = type === 'cluster' ? spec.root : spec;
  const claims = volume && volume.storage.value !== 'pod' ? [shared.at('storage.volumeClaimTemplate.spec').map] : [];
  return operatorPool({
    name,
    role: volume ? 'server' : 'Sentinel',
    replicas,
    labels: [spec.source.metadata?.labels, { app: name, redis_setup_type: type, role }],
    scheduling: spec,
    volume,
    demand: podDemand(
      spec.at('resources').or(shared.at('kubernetesConfig.resources')),
      claims,
      exporterSidecar(shared.at('redisExporter')),
    ),
    restartsIndependently: shared.at('kubernetesConfig.updateStrategy.type').text !== 'OnDelete',
    budget:
      spec.at('pdb.enabled').value === true
        ? spec.at('pdb').budget(replicas.value, { minAvailable: majorityOf(replicas.value) })
        : undefined,
  });
}
