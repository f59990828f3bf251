import { confined, poolOf, Spec, spread, underBudget, ZONE } from './pools';
import { OperatorDefinition } from '../definition';
import { Budget, Pool, sizeOf, withRole } from '../model';
import { ELASTICSEARCH, nodeRole, rolesIn, searchCluster } from '../systems/elasticsearch';

const LABEL = 'elasticsearch.k8s.elastic.co';
const DATA = 'elasticsearch-data';

/** Elastic Cloud on Kubernetes. Its default anti-affinity is a preference. */
export const ECK: OperatorDefinition = {
  kinds: [`${LABEL}/Elasticsearch`],
  sources: ['pod-disruption-budget', 'advanced-elasticsearch-node-scheduling'].map(
    (page) => `https://www.elastic.co/docs/deploy-manage/deploy/cloud-on-k8s/${page}`,
  ),

  read(resource, inventory) {
    const spec = Spec.of(resource, inventory);
    const sets = spec.at('nodeSets').items.filter((set) => set.at('count').count(0).value !== 0);
    const plain = sets.map(nodeSet);
    const pools = underBudget(plain, () => budgetOf(spec.at('podDisruptionBudget'), plain));
    const zoned = sets.some(
      (set) =>
        set.at('zoneAwareness').isSet ||
        /zone/.test(set.at('config').settings.get('cluster.routing.allocation.awareness.attributes')?.value ?? ''),
    );
    return [
      {
        system: ELASTICSEARCH,
        version: spec.map.version,
        pools,
        ...searchCluster(
          pools.map((pool, i) => ({ pool, roles: rolesIn(sets[i].at('config').settings) })),
          zoned,
        ),
      },
    ];
  },
};

function nodeSet(set: Spec): Pool {
  const [name, pod, zones] = [
    `${set.name}-es-${set.at('name').text}`,
    set.at('podTemplate.spec'),
    set.at('zoneAwareness'),
  ];
  const roles = rolesIn(set.at('config').settings);
  const role = nodeRole(roles);
  const selector = { [`${LABEL}/cluster-name`]: set.name, [`${LABEL}/statefulset-name`]: name };
  const roleLabels = Object.fromEntries(['master', 'data'].map((one) => [`${LABEL}/node-${one}`, roles.includes(one)]));
  const claim = set.at('volumeClaimTemplates').items.find((one) => one.at('metadata.name').text === DATA);
  const volume =
    claim?.at('spec').claim() ??
    pod
      .at('volumes')
      .items.find((one) => one.at('name').text === DATA)
      ?.volume() ??
    set.at('volumeClaimTemplates').claim({});
  const hasDefaultClaim =
    !set.at('volumeClaimTemplates').isSet && !pod.at('volumes').items.some((one) => one.at('name').text === DATA);
  const key = zones.at('topologyKey').text ?? ZONE;
  return poolOf({
    name,
    role,
    replicas: set.at('count').count(0),
    labels: [
      set.at('podTemplate.metadata.labels').value,
      selector,
      roleLabels,
      { 'common.k8s.elastic.co/type': 'elasticsearch' },
    ],
    scheduling: pod,
    rules:
      zones.isSet && !pod.at('topologySpreadConstraints').isSet
        ? confined(spread(pod.map, key, selector), key, zones.at('zones').texts)
        : pod.map,
    volume: ELASTICSEARCH.stateless?.includes(role) ? undefined : volume,
    demand: {
      pod: pod.map,
      claims: [
        ...set.at('volumeClaimTemplates').items.map((one) => one.at('spec').map),
        ...(hasDefaultClaim ? [{}] : []),
      ],
    },
  });
}

/** The default allows one eviction while the cluster is green, and none if it would stop the only master or data node of several nodes. */
function budgetOf(spec: Spec, pools: readonly Pool[]): Budget | undefined {
  if (spec.isSet) return spec.at('spec').isSet ? spec.at('spec').budget(sizeOf(pools)) : undefined;
  const single =
    sizeOf(pools) > 1 && ['master', 'data node'].some((role) => sizeOf(withRole(pools, 'server', role)) === 1);
  return { allowed: single ? 0 : 1, field: spec.field, change: 'run three masters and two data nodes' };
}
