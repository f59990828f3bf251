import {
  demandOf,
  exporterOf,
  HOSTNAME,
  indices,
  keptApart,
  poolOf,
  Spec,
  spread,
  tagOf,
  underBudget,
  ZONE,
} from './pools';
import { Fields } from '../../../core/manifests/value';
import { OperatorDefinition } from '../definition';
import { REDIS, sharded, VALKEY } from '../systems/redis';
import { inShards } from '../words';

/** The operator's default budget allows one eviction in the cluster. It spreads no pods by default. */
export const VALKEY_OPERATOR: OperatorDefinition = {
  kinds: ['valkey.io/ValkeyCluster'],
  sources: ['https://github.com/valkey-io/valkey-operator/blob/main/docs/valkeycluster.md'],

  read(resource, inventory) {
    const spec = Spec.of(resource, inventory);
    const [shards, replicas, persistence, budget] = [
      spec.at('shards').count(1),
      spec.at('replicas').count(0),
      spec.at('persistence'),
      spec.at('podDisruptionBudget'),
    ];
    const scheduling = spec.at('scheduling').or(spec);
    const claims = persistence.isSet ? [persistence.at('size').sizedClaim(persistence.at('storageClassName'))] : [];
    const all = indices(shards);
    const pools = underBudget(
      all.map((shard) => {
        const selector = { 'valkey.io/cluster': spec.name, 'valkey.io/shard-index': shard };
        return poolOf({
          name: `${spec.name}-${shard}`,
          role: 'server',
          replicas: { field: replicas.field, value: all.length === shards.value ? replicas.value + 1 : NaN },
          labels: [spec.at('podMetadata.labels').value, selector, { 'app.kubernetes.io/name': 'valkey' }],
          scheduling,
          rules: rulesOf(scheduling, selector),
          volume: persistence.isSet ? persistence.claim() : persistence.ephemeral(),
          demand: demandOf(spec.at('resources'), claims, exporterOf(spec.at('exporter'), true)),
        });
      }),
      (pods) =>
        budget.at('mode').or(budget).text === 'Disabled' ? undefined : budget.budget(pods, { maxUnavailable: 1 }),
    );
    const parts = [sharded(pools, all.length, spec.at('config').settings)];
    return [{ system: REDIS, ...VALKEY, version: tagOf(spec.at('image')), form: inShards(all.length), pools, parts }];
  },
};

/** Pinning gives the members of a shard the zones in turn, which spreads them. */
function rulesOf(scheduling: Spec, shard: Fields): Fields {
  const required = (path: string) => scheduling.at(`${path}.mode`).text === 'Required';
  const cluster = { 'valkey.io/cluster': scheduling.name };
  let rules = scheduling.map;
  if (required('node.spread.shard')) rules = keptApart(rules, HOSTNAME, shard);
  if (required('node.spread.pods')) rules = spread(rules, HOSTNAME, cluster);
  if (required('zone.spread.shard') || scheduling.at('zone.pinning.zones').texts.length > 2) {
    rules = spread(rules, ZONE, shard);
  }
  return required('zone.spread.pods') ? spread(rules, ZONE, cluster) : rules;
}
