import { ELASTICSEARCH, nodeRole, readNodeRoles, searchClusterDesign } from './model';
import { ZONE_LABEL } from '../../../core/platform/site';
import { OperatorDefinition } from '../../../support/model/definition';
import {
  withNodeAffinity,
  operatorPool,
  SpecField,
  withSpreadConstraint,
  withSharedBudget,
} from '../../../support/model/operator-pools';
import { DisruptionBudget, Pool, totalReplicas, poolsWithRole } from '../../../support/model/system';

const API_GROUP = 'elasticsearch.k8s.elastic.co';
const DATA_VOLUME_NAME = 'elasticsearch-data';

/** Elastic Cloud on Kubernetes. Its default anti-affinity is a preference. */
export const ECK: OperatorDefinition = {
  kinds: [`${API_GROUP}/Elasticsearch`],
  sources: ['pod-disruption-budget', 'advanced-elasticsearch-node-scheduling'].map(
    (page) => `https://www.elastic.co/docs/deploy-manage/deploy/cloud-on-k8s/${page}`,
  ),

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const sets = spec.at('nodeSets').items.filter((set) => set.at('count').count(0).value !== 0);
    const poolsWithoutBudget = sets.map(nodeSetPool);
    const pools = withSharedBudget(poolsWithoutBudget, () =>
      operatorBudget(spec.at('podDisruptionBudget'), poolsWithoutBudget),
    );
    const isZoneAware = sets.some(
      (set) =>
        set.at('zoneAwareness').isSet ||
        /zone/.test(set.at('config').settings.get('cluster.routing.allocation.awareness.attributes')?.value ?? ''),
    );
    return [
      {
        system: ELASTICSEARCH,
        version: spec.map.version,
        pools,
        ...searchClusterDesign(
          pools.map((pool, i) => ({ pool, roles: readNodeRoles(sets[i].at('config').settings) })),
          isZoneAware,
        ),
      },
    ];
  },
};

function nodeSetPool(set: SpecField): Pool {
  const [name, pod, zones] = [
    `${set.resourceName}-es-${set.at('name').text}`,
    set.at('podTemplate.spec'),
    set.at('zoneAwareness'),
  ];
  const roles = readNodeRoles(set.at('config').settings);
  const role = nodeRole(roles);
  const selector = { [`${API_GROUP}/cluster-name`]: set.resourceName, [`${API_GROUP}/statefulset-name`]: name };
  const roleLabels = Object.fromEntries(
    ['master', 'data'].map((one) => [`${API_GROUP}/node-${one}`, roles.includes(one)]),
  );
  const claim = set.at('volumeClaimTemplates').items.find((one) => one.at('metadata.name').text === DATA_VOLUME_NAME);
  const volume =
    claim?.at('spec').claimVolume() ??
    pod
      .at('volumes')
      .items.find((one) => one.at('name').text === DATA_VOLUME_NAME)
      ?.volume() ??
    set.at('volumeClaimTemplates').claimVolume({});
  const hasDefaultClaim =
    !set.at('volumeClaimTemplates').isSet &&
    !pod.at('volumes').items.some((one) => one.at('name').text === DATA_VOLUME_NAME);
  const key = zones.at('topologyKey').text ?? ZONE_LABEL;
  return operatorPool({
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
    effectiveScheduling:
      zones.isSet && !pod.at('topologySpreadConstraints').isSet
        ? withNodeAffinity(withSpreadConstraint(pod.map, key, selector), key, zones.at('zones').texts)
        : pod.map,
    volume: ELASTICSEARCH.statelessRoles?.includes(role) ? undefined : volume,
    demand: {
      pod: pod.map,
      claims: [
        ...set.at('volumeClaimTemplates').items.map((one) => one.at('spec').map),
        ...(hasDefaultClaim ? [{}] : []),
      ],
    },
  });
}

/**
 * Returns the PDB that the operator creates. The default allows one eviction while the cluster is green, and none if it
 * would stop the only master or data node of several nodes.
 */
function operatorBudget(spec: SpecField, pools: readonly Pool[]): DisruptionBudget | undefined {
  if (spec.isSet) return spec.at('spec').isSet ? spec.at('spec').budget(totalReplicas(pools)) : undefined;
  const single =
    totalReplicas(pools) > 1 &&
    ['master', 'data node'].some((role) => totalReplicas(poolsWithRole(pools, 'server', role)) === 1);
  return { allowedEvictions: single ? 0 : 1, field: spec.field, change: 'run three masters and two data nodes' };
}
