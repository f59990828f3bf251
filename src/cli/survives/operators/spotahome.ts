import { demandOf, exporterOf, poolOf, Spec, tagOf } from './pools';
import { OperatorDefinition } from '../definition';
import { Volume } from '../read/storage';
import { REDIS, unwatched, watched } from '../systems/redis';

/** The operator's budgets keep two servers and two Sentinels, or one of each with fewer than three servers. Data is in an emptyDir by default. */
export const SPOTAHOME: OperatorDefinition = {
  kinds: ['databases.spotahome.com/RedisFailover'],
  sources: ['https://github.com/spotahome/redis-operator/tree/master/operator/redisfailover/service'],

  read(resource, inventory) {
    const spec = Spec.of(resource, inventory);
    const claim = spec.at('redis.storage.persistentVolumeClaim');
    const minAvailable = spec.at('redis.replicas').count(3).value <= 2 ? 1 : 2;
    const [servers, sentinels] = ['redis', 'sentinel'].map((component) => {
      const [own, isServer] = [spec.at(component), component === 'redis'];
      const replicas = own.at('replicas').count(3);
      return poolOf({
        name: `${isServer ? 'rfr' : 'rfs'}-${spec.name}`,
        role: isServer ? 'server' : 'Sentinel',
        replicas,
        labels: [
          resource.metadata?.labels,
          {
            'app.kubernetes.io/name': spec.name,
            'app.kubernetes.io/component': component,
            'app.kubernetes.io/part-of': 'redis-failover',
            'redisfailovers.databases.spotahome.com/name': spec.name,
          },
        ],
        scheduling: own,
        volume: isServer ? serverVolume(claim) : undefined,
        demand: demandOf(
          own.at('resources'),
          isServer && claim.isSet ? [claim.at('spec').map] : [],
          exporterOf(own.at('exporter')),
        ),
        budget: { ...own.budget(replicas.value, { minAvailable }), change: 'run three servers and three Sentinels' },
      });
    });
    const { settings } = spec.at('redis.customConfig');
    const part =
      servers.replicas > 1
        ? watched([servers], settings, { pools: [sentinels] })
        : unwatched([servers], settings, false);
    return [{ system: REDIS, version: tagOf(spec.at('redis.image')), pools: [servers, sentinels], parts: [part] }];
  },
};

function serverVolume(claim: Spec): Volume {
  return claim.isSet ? claim.at('spec').claim() : claim.ephemeral();
}
