import { confined, HOSTNAME, indices, keptApart, poolOf, Spec, underBudget, ZONE } from './pools';
import { Fields } from '../../../core/manifests/value';
import { OperatorDefinition } from '../definition';
import { Fact, Pool } from '../model';
import { quorum } from '../parts/quorum';
import { Volume } from '../read/storage';
import { CLICKHOUSE, tables } from '../systems/clickhouse';
import { CLICKHOUSE_KEEPER } from '../systems/clickhouse-keeper';
import { inShards } from '../words';

/** The operator creates a StatefulSet for each replica of each shard, and one budget for each cluster. Without a claim template, data is in the pod. */
export const ALTINITY: OperatorDefinition = {
  kinds: [
    'clickhouse.altinity.com/ClickHouseInstallation',
    'clickhouse-keeper.altinity.com/ClickHouseKeeperInstallation',
  ],
  sources: ['https://github.com/Altinity/clickhouse-operator/blob/master/docs/custom_resource_explained.md'],

  read(resource, inventory) {
    const spec = Spec.of(resource, inventory);
    const clusters = spec.at('configuration.clusters');
    const shards = (clusters.items.length > 0 ? clusters.items : [clusters]).flatMap((cluster) =>
      shardsOf(spec, cluster),
    );
    const pools = shards.flat();
    if (resource.kind === 'ClickHouseKeeperInstallation') {
      return [{ system: CLICKHOUSE_KEEPER, pools, parts: [quorum(pools)] }];
    }
    return [{ system: CLICKHOUSE, form: inShards(shards.length), pools, parts: shards.map(tables) }];
  },
};

function shardsOf(spec: Spec, cluster: Spec): Pool[][] {
  const layout = cluster.at('layout');
  const [shards, replicas] = [layout.at('shards').items, layout.at('replicas').items];
  const counted = (count: Spec, listed: number) => ({
    field: count.field,
    value: Math.max(count.count(1).value, listed, 1),
  });
  const shardCount = counted(layout.at('shardsCount'), shards.length);
  const hosts = indices(shardCount).map((s) => {
    const shard = shards[s] ?? layout.at('shards');
    const own = shard.at('replicas').items;
    const count =
      own.length > 0 && !shard.at('replicasCount').isSet
        ? { field: shard.at('replicas').field, value: own.length }
        : counted(shard.at('replicasCount').or(layout.at('replicasCount')), Math.max(own.length, replicas.length));
    // a count that is invalid or too large makes the verdicts unknown
    const pods = indices(count).length === count.value && indices(shardCount).length === shardCount.value ? 1 : NaN;
    return indices(count).map((r) =>
      hostOf(
        spec,
        [own[r], shard, replicas[r], cluster, spec.at('defaults')].filter(Boolean),
        [cluster.at('name').text ?? 'cluster', s, r],
        { field: count.field, value: pods },
      ),
    );
  });
  const managed = !/^(false|no|off|0|disabled?)$/i.test(cluster.at('pdbManaged').text ?? '');
  const most = cluster.at('pdbMaxUnavailable').count(1);
  const all = underBudget(hosts.flat(), () => (managed ? { allowed: most.value, field: most.field } : undefined));
  return hosts.map((shard) => all.splice(0, shard.length));
}

/** `levels` are the fields that may name templates, the most specific first. */
function hostOf(
  spec: Spec,
  levels: readonly Spec[],
  [cluster, shard, replica]: [string, number, number],
  replicas: Fact<number>,
): Pool {
  const template = (list: string, ...keys: string[]) => {
    const name = levels.flatMap((level) => keys.flatMap((key) => level.at(`templates.${key}`).text ?? []))[0];
    return spec.at(`templates.${list}`).items.find((one) => name !== undefined && one.at('name').text === name);
  };
  const pod = template('podTemplates', 'podTemplate') ?? spec.at('templates.podTemplates');
  const prefix = spec.source.apiVersion.split('/')[0];
  const own = { app: 'chop', [prefix.includes('keeper') ? 'chk' : 'chi']: spec.name, cluster, shard, replica };
  const labels = Object.fromEntries(Object.entries(own).map(([key, value]) => [`${prefix}/${key}`, value]));
  const zoned = confined(pod.at('spec').map, pod.at('zone.key').text ?? ZONE, pod.at('zone.values').texts);
  const mounted = pod
    .at('spec.containers')
    .items.flatMap((container) => container.at('volumeMounts').items)
    .map(({ map }) => map.name);
  const named = [
    template('volumeClaimTemplates', 'dataVolumeClaimTemplate', 'volumeClaimTemplate'),
    template('volumeClaimTemplates', 'logVolumeClaimTemplate'),
  ];
  const claims = spec
    .at('templates.volumeClaimTemplates')
    .items.filter(({ map }) => [...mounted, ...named.map((one) => one?.map.name)].includes(map.name));
  return poolOf({
    name: `${spec.name}-${cluster}-${shard}-${replica}`,
    role: 'server',
    replicas,
    labels: [spec.source.metadata?.labels, pod.at('metadata.labels').value, labels],
    scheduling: pod.at('spec'),
    rules: pod
      .at('podDistribution')
      .items.reduce(
        (rules, one) => distributed(rules, one, prefix, labels),
        pod.at('distribution').text === 'OnePerHost' ? keptApart(zoned, HOSTNAME, {}) : zoned,
      ),
    advice: {
      node: 'add the podDistribution ShardAntiAffinity',
      zone: `add the podDistribution ShardAntiAffinity with topologyKey: ${ZONE}`,
    },
    volume:
      template('volumeClaimTemplates', 'dataVolumeClaimTemplate', 'volumeClaimTemplate')?.at('spec').claim() ??
      mountedData(spec, pod),
    demand: { pod: pod.at('spec').map, claims: claims.map((claim) => claim.at('spec').map) },
  });
}

/** The label that pods share if a type of distribution keeps them apart. */
const APART_BY: Readonly<Record<string, string>> = {
  ClickHouseAntiAffinity: 'app',
  ShardAntiAffinity: 'shard',
  ReplicaAntiAffinity: 'replica',
  CircularReplication: 'shard',
};

function distributed(rules: Fields, distribution: Spec, prefix: string, labels: Fields): Fields {
  const type = distribution.at('type').text ?? '';
  if (!Object.hasOwn(APART_BY, type)) return rules;
  const scope = distribution.at('scope').text;
  const keys = [APART_BY[type], ...(scope === 'Shard' || scope === 'Replica' ? [scope.toLowerCase()] : [])].map(
    (key) => `${prefix}/${key}`,
  );
  return keptApart(
    rules,
    distribution.at('topologyKey').text ?? HOSTNAME,
    Object.fromEntries(keys.map((key) => [key, labels[key]])),
  );
}

/** A pod template may mount a claim template or a volume by its name. */
function mountedData(spec: Spec, pod: Spec): Volume {
  const mount = pod
    .at('spec.containers')
    .items.flatMap((container) => container.at('volumeMounts').items)
    .find((one) => one.at('mountPath').text?.startsWith('/var/lib/clickhouse'));
  const named = (list: Spec) =>
    list.items.find((one) => mount !== undefined && one.at('name').text === mount.at('name').text);
  return (
    named(spec.at('templates.volumeClaimTemplates'))?.at('spec').claim() ??
    named(pod.at('spec.volumes'))?.volume() ??
    spec.at('defaults.templates.dataVolumeClaimTemplate').ephemeral()
  );
}
