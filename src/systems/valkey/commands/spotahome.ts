import { REDIS, redisFixedPrimaryCondition, redisFailoverCondition } from './model';
import { OperatorDefinition } from '../../../support/model/definition';
import {
  podDemand,
  exporterSidecar,
  operatorPool,
  SpecField,
  findVersionTag,
} from '../../../support/model/operator-pools';
import { DataVolume } from '../../../support/model/read/storage';

/**
 * The operator's budgets keep two servers and two Sentinels, or one of each with fewer than three servers. Data is in
 * an emptyDir by default.
 */
export const SPOTAHOME: OperatorDefinition = {
  kinds: ['databases.spotahome.com/RedisFailover'],
  sources: ['https://github.com/spotahome/redis-operator/tree/master/operator/redisfailover/service'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const claim = spec.at('redis.storage.persistentVolumeClaim');
    const minAvailable = spec.at('redis.replicas').count(3).value <= 2 ? 1 : 2;
    const [servers, sentinels] = ['redis', 'sentinel'].map((component) => {
      const [section, isServer] = [spec.at(component), component === 'redis'];
      const replicas = section.at('replicas').count(3);
      return operatorPool({
        name: `${isServer ? 'rfr' : 'rfs'}-${spec.resourceName}`,
        role: isServer ? 'server' : 'Sentinel',
        replicas,
        labels: [
          resource.metadata?.labels,
          {
            'app.kubernetes.io/name': spec.resourceName,
            'app.kubernetes.io/component': component,
            'app.kubernetes.io/part-of': 'redis-failover',
            'redisfailovers.databases.spotahome.com/name': spec.resourceName,
          },
        ],
        scheduling: section,
        volume: isServer ? serverVolume(claim) : undefined,
        demand: podDemand(
          section.at('resources'),
          isServer && claim.isSet ? [claim.at('spec').map] : [],
          exporterSidecar(section.at('exporter')),
        ),
        budget: {
          ...section.budget(replicas.value, { minAvailable }),
          change: 'run three servers and three Sentinels',
        },
      });
    });
    const { settings } = spec.at('redis.customConfig');
    const condition =
      servers.replicas > 1
        ? redisFailoverCondition([servers], settings, { pools: [sentinels] })
        : redisFixedPrimaryCondition([servers], settings, false);
    return [
      {
        system: REDIS,
        version: findVersionTag(spec.at('redis.image')),
        pools: [servers, sentinels],
        conditions: [condition],
      },
    ];
  },
};

function serverVolume(claim: SpecField): DataVolume {
  return claim.isSet ? claim.at('spec').claimVolume() : claim.ephemeralVolume();
}
