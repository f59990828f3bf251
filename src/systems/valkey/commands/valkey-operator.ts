import { REDIS, redisClusterCondition, VALKEY } from './model';
import { Fields } from '../../../core/manifests/value';
import { ZONE_LABEL } from '../../../core/platform/site';
import { OperatorDefinition } from '../../../support/model/definition';
import {
  podDemand,
  exporterSidecar,
  HOSTNAME_KEY,
  poolIndices,
  withAntiAffinity,
  operatorPool,
  SpecField,
  withSpreadConstraint,
  findVersionTag,
  withSharedBudget,
} from '../../../support/model/operator-pools';
import { describeShards } from '../../../support/model/words';

/** The operator's default budget allows one eviction in the cluster. It spreads no pods by default. */
export const VALKEY_OPERATOR: OperatorDefinition = {
  kinds: ['valkey.io/ValkeyCluster'],
  sources: ['https://github.com/valkey-io/valkey-operator/blob/main/docs/valkeycluster.md'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const [shards, replicas, persistence, budget] = [
      spec.at('shards').count(1),
      spec.at('replicas').count(0),
      spec.at('persistence'),
      spec.at('podDisruptionBudget'),
    ];
    const scheduling = spec.at('scheduling').or(spec);
    const claims = persistence.isSet ? [persistence.at('size').sizedClaim(persistence.at('storageClassName'))] : [];
    const shardIndices = poolIndices(shards);
    const pools = withSharedBudget(
      shardIndices.map((shard) => {
        const selector = { 'valkey.io/cluster': spec.resourceName, 'valkey.io/shard-index': shard };
        return operatorPool({
          name: `${spec.resourceName}-${shard}`,
          role: 'server',
          replicas: { field: replicas.field, value: shardIndices.length === shards.value ? replicas.value + 1 : NaN },
          labels: [spec.at('podMetadata.labels').value, selector, { 'app.kubernetes.io/name': 'valkey' }],
          scheduling,
          effectiveScheduling: schedulingFields(scheduling, selector),
          volume: persistence.isSet ? persistence.claimVolume() : persistence.ephemeralVolume(),
          demand: podDemand(spec.at('resources'), claims, exporterSidecar(spec.at('exporter'), true)),
        });
      }),
      (pods) =>
        budget.at('mode').or(budget).text === 'Disabled' ? undefined : budget.budget(pods, { maxUnavailable: 1 }),
    );
    const conditions = [redisClusterCondition(pools, shardIndices.length, spec.at('config').settings)];
    return [
      {
        system: REDIS,
        ...VALKEY,
        version: findVersionTag(spec.at('image')),
        form: describeShards(shardIndices.length),
        pools,
        conditions,
      },
    ];
  },
};

/**
 * Returns the scheduling fields that the operator gives to the pods of a shard. Zone pinning assigns the zones to these
 * pods in turn, so it counts as a spread constraint.
 */
function schedulingFields(scheduling: SpecField, shard: Fields): Fields {
  const isRequired = (path: string) => scheduling.at(`${path}.mode`).text === 'Required';
  const cluster = { 'valkey.io/cluster': scheduling.resourceName };
  let rules = scheduling.map;
  if (isRequired('node.spread.shard')) rules = withAntiAffinity(rules, HOSTNAME_KEY, shard);
  if (isRequired('node.spread.pods')) rules = withSpreadConstraint(rules, HOSTNAME_KEY, cluster);
  if (isRequired('zone.spread.shard') || scheduling.at('zone.pinning.zones').texts.length > 2) {
    rules = withSpreadConstraint(rules, ZONE_LABEL, shard);
  }
  return isRequired('zone.spread.pods') ? withSpreadConstraint(rules, ZONE_LABEL, cluster) : rules;
}
