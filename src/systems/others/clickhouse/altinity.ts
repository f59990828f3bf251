import { CLICKHOUSE_KEEPER } from './keeper';
import { CLICKHOUSE, tablesCondition } from './model';
import { Fields } from '../../../core/manifests/value';
import { ZONE_LABEL } from '../../../core/platform/site';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { OperatorDefinition } from '../../../support/model/definition';
import {
  withNodeAffinity,
  HOSTNAME_KEY,
  poolIndices,
  withAntiAffinity,
  operatorPool,
  SpecField,
  withSharedBudget,
} from '../../../support/model/operator-pools';
import { DataVolume } from '../../../support/model/read/storage';
import { SourcedValue, Pool } from '../../../support/model/system';
import { describeShards } from '../../../support/model/words';

/**
 * The operator creates a StatefulSet for each replica of each shard, and one budget for each cluster. Without a claim
 * template, data is in the pod.
 */
export const ALTINITY: OperatorDefinition = {
  kinds: [
    'clickhouse.altinity.com/ClickHouseInstallation',
    'clickhouse-keeper.altinity.com/ClickHouseKeeperInstallation',
  ],
  sources: ['https://github.com/Altinity/clickhouse-operator/blob/master/docs/custom_resource_explained.md'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const clusters = spec.at('configuration.clusters');
    const shards = (clusters.items.length > 0 ? clusters.items : [clusters]).flatMap((cluster) =>
      readShards(spec, cluster),
    );
    const pools = shards.flat();
    if (resource.kind === 'ClickHouseKeeperInstallation') {
      return [{ system: CLICKHOUSE_KEEPER, pools, conditions: [quorumCondition(pools)] }];
    }
    return [
      { system: CLICKHOUSE, form: describeShards(shards.length), pools, conditions: shards.map(tablesCondition) },
    ];
  },
};

function readShards(spec: SpecField, cluster: SpecField): Pool[][] {
  const layout = cluster.at('layout');
  const [shards, replicas] = [layout.at('shards').items, layout.at('replicas').items];
  const effectiveCount = (count: SpecField, listed: number) => ({
    field: count.field,
    value: Math.max(count.count(1).value, listed, 1),
  });
  const shardCount = effectiveCount(layout.at('shardsCount'), shards.length);
  const hosts = poolIndices(shardCount).map((s) => {
    const shard = shards[s] ?? layout.at('shards');
    const shardReplicas = shard.at('replicas').items;
    const count =
      shardReplicas.length > 0 && !shard.at('replicasCount').isSet
        ? { field: shard.at('replicas').field, value: shardReplicas.length }
        : effectiveCount(
            shard.at('replicasCount').or(layout.at('replicasCount')),
            Math.max(shardReplicas.length, replicas.length),
          );
    // a count that is invalid or too large makes the verdicts unknown
    const pods =
      poolIndices(count).length === count.value && poolIndices(shardCount).length === shardCount.value ? 1 : NaN;
    return poolIndices(count).map((r) =>
      hostPool(
        spec,
        [shardReplicas[r], shard, replicas[r], cluster, spec.at('defaults')].filter(Boolean),
        [cluster.at('name').text ?? 'cluster', s, r],
        { field: count.field, value: pods },
      ),
    );
  });
  const managed = !/^(false|no|off|0|disabled?)$/i.test(cluster.at('pdbManaged').text ?? '');
  const maxUnavailable = cluster.at('pdbMaxUnavailable').count(1);
  const pools = withSharedBudget(hosts.flat(), () =>
    managed ? { allowedEvictions: maxUnavailable.value, field: maxUnavailable.field } : undefined,
  );
  return hosts.map((shard) => pools.splice(0, shard.length));
}

/**
 * Returns the pool of one replica of one shard. `levels` are the fields that may name templates, the most specific
 * first.
 */
function hostPool(
  spec: SpecField,
  levels: readonly SpecField[],
  [cluster, shard, replica]: [string, number, number],
  replicas: SourcedValue<number>,
): Pool {
  const findTemplate = (list: string, ...keys: string[]) => {
    const name = levels.flatMap((level) => keys.flatMap((key) => level.at(`templates.${key}`).text ?? []))[0];
    return spec.at(`templates.${list}`).items.find((one) => name !== undefined && one.at('name').text === name);
  };
  const pod = findTemplate('podTemplates', 'podTemplate') ?? spec.at('templates.podTemplates');
  const prefix = spec.source.apiVersion.split('/')[0];
  const operatorLabels = {
    app: 'chop',
    [prefix.includes('keeper') ? 'chk' : 'chi']: spec.resourceName,
    cluster,
    shard,
    replica,
  };
  const labels = Object.fromEntries(Object.entries(operatorLabels).map(([key, value]) => [`${prefix}/${key}`, value]));
  const zoneRules = withNodeAffinity(
    pod.at('spec').map,
    pod.at('zone.key').text ?? ZONE_LABEL,
    pod.at('zone.values').texts,
  );
  const mountNames = pod
    .at('spec.containers')
    .items.flatMap((container) => container.at('volumeMounts').items)
    .map(({ map }) => map.name);
  const namedTemplates = [
    findTemplate('volumeClaimTemplates', 'dataVolumeClaimTemplate', 'volumeClaimTemplate'),
    findTemplate('volumeClaimTemplates', 'logVolumeClaimTemplate'),
  ];
  const claims = spec
    .at('templates.volumeClaimTemplates')
    .items.filter(({ map }) => [...mountNames, ...namedTemplates.map((one) => one?.map.name)].includes(map.name));
  return operatorPool({
    name: `${spec.resourceName}-${cluster}-${shard}-${replica}`,
    role: 'server',
    replicas,
    labels: [spec.source.metadata?.labels, pod.at('metadata.labels').value, labels],
    scheduling: pod.at('spec'),
    effectiveScheduling: pod
      .at('podDistribution')
      .items.reduce(
        (rules, one) => withPodDistribution(rules, one, prefix, labels),
        pod.at('distribution').text === 'OnePerHost' ? withAntiAffinity(zoneRules, HOSTNAME_KEY, {}) : zoneRules,
      ),
    advice: {
      node: 'add the podDistribution ShardAntiAffinity',
      zone: `add the podDistribution ShardAntiAffinity with topologyKey: ${ZONE_LABEL}`,
    },
    volume:
      findTemplate('volumeClaimTemplates', 'dataVolumeClaimTemplate', 'volumeClaimTemplate')
        ?.at('spec')
        .claimVolume() ?? mountedDataVolume(spec, pod),
    demand: { pod: pod.at('spec').map, claims: claims.map((claim) => claim.at('spec').map) },
  });
}

/** For each type of `podDistribution`, the label whose pods it keeps apart. */
const ANTI_AFFINITY_LABELS: Readonly<Record<string, string>> = {
  ClickHouseAntiAffinity: 'app',
  ShardAntiAffinity: 'shard',
  ReplicaAntiAffinity: 'replica',
  CircularReplication: 'shard',
};

function withPodDistribution(rules: Fields, distribution: SpecField, prefix: string, labels: Fields): Fields {
  const type = distribution.at('type').text ?? '';
  if (!Object.hasOwn(ANTI_AFFINITY_LABELS, type)) return rules;
  const scope = distribution.at('scope').text;
  const keys = [
    ANTI_AFFINITY_LABELS[type],
    ...(scope === 'Shard' || scope === 'Replica' ? [scope.toLowerCase()] : []),
  ].map((key) => `${prefix}/${key}`);
  return withAntiAffinity(
    rules,
    distribution.at('topologyKey').text ?? HOSTNAME_KEY,
    Object.fromEntries(keys.map((key) => [key, labels[key]])),
  );
}

/**
 * Returns the volume that a pod template mounts at ClickHouse's data folder. The mount may name a claim template or a
 * volume.
 */
function mountedDataVolume(spec: SpecField, pod: SpecField): DataVolume {
  const mount = pod
    .at('spec.containers')
    .items.flatMap((container) => container.at('volumeMounts').items)
    .find((one) => one.at('mountPath').text?.startsWith('/var/lib/clickhouse'));
  const findMounted = (list: SpecField) =>
    list.items.find((one) => mount !== undefined && one.at('name').text === mount.at('name').text);
  return (
    findMounted(spec.at('templates.volumeClaimTemplates'))?.at('spec').claimVolume() ??
    findMounted(pod.at('spec.volumes'))?.volume() ??
    spec.at('defaults.templates.dataVolumeClaimTemplate').ephemeralVolume()
  );
}
