import { at, Fields } from '../../../../core/manifests/value';
import { podDemand, SpecField } from '../../../../support/model/operator-pools';
import { Inventory } from '../../../../support/model/read/inventory';
import { PodDemand } from '../../../../support/model/system';

const PLUGIN = 'barman-cloud.cloudnative-pg.io';

/**
 * Returns the requests of an instance: the server, the sidecar of the backup plugin, and the claims for data, the log
 * and tablespaces.
 */
export function instanceDemand(spec: SpecField, inventory: Inventory): PodDemand {
  const storages = [
    spec.at('storage'),
    spec.at('walStorage'),
    ...spec.at('tablespaces').items.map((tablespace) => tablespace.at('storage')),
  ];
  const claims = storages.filter(({ isSet }) => isSet).map(claimSpec);
  const name = findObjectStoreName(spec);
  const store = inventory.findByName('barmancloud.cnpg.io/ObjectStore', name, spec.source);
  const sidecars =
    name === undefined ? {} : { 'plugin-barman-cloud': at(store, 'spec', 'instanceSidecarConfiguration', 'resources') };
  return podDemand(spec.at('resources'), claims, sidecars);
}

function claimSpec(storage: SpecField): Fields {
  const size = storage.at('size').or(storage.at('pvcTemplate.resources.requests.storage'));
  return size.sizedClaim(storage.at('storageClass').or(storage.at('pvcTemplate.storageClassName')));
}

/**
 * Returns the name of the ObjectStore that sizes the sidecar: the cluster's own, or the one that a replica cluster
 * follows.
 * Source:
 * https://github.com/cloudnative-pg/plugin-barman-cloud/blob/v0.15.0/internal/cnpgi/operator/lifecycle_resources.go
 */
function findObjectStoreName(spec: SpecField): string | undefined {
  const source = spec.at('externalClusters').items.filter(({ map }) => map.name === spec.at('replica.source').value);
  return [...spec.at('plugins').items, ...source.map((cluster) => cluster.at('plugin'))]
    .find(({ map }) => map.name === PLUGIN && map.enabled !== false)
    ?.at('parameters.barmanObjectName').text;
}
