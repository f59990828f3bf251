import { K8SSANDRA_LIVE } from './live';
import { KubeObject, labelOf } from '../../../../core/manifests/kube-object';
import { ZONE_LABEL } from '../../../../core/platform/site';
import { ManagedSystem, OperatorDefinition } from '../../../../support/model/definition';
import {
  podDemand,
  helperPods,
  HOSTNAME_KEY,
  withAntiAffinity,
  operatorPool,
  SpecField,
  withSharedBudget,
} from '../../../../support/model/operator-pools';
import { Pool } from '../../../../support/model/system';
import { CASSANDRA, keyspacesCondition, SCYLLA } from '../model';

const API_GROUP = 'cassandra.datastax.com';
const DATACENTER = `${API_GROUP}/CassandraDatacenter`;
const K8SSANDRA = 'k8ssandra.io/K8ssandraCluster';
const LOGGER = 'server-system-logger';

/**
 * The cass-operator, K8ssandra, which uses it, and ScyllaDB's operator. Each has one budget for one eviction in a
 * datacenter.
 */
export const CASSANDRA_OPERATORS: OperatorDefinition = {
  kinds: [DATACENTER, K8SSANDRA, 'scylla.scylladb.com/ScyllaCluster'],
  keptClaims: { label: `${API_GROUP}/cluster`, system: 'cassandra' },
  live: K8SSANDRA_LIVE,
  sources: [
    'https://github.com/k8ssandra/cass-operator/tree/master/pkg/reconciliation',
    'https://github.com/scylladb/scylla-operator/blob/master/pkg/naming/labels.go',
    'https://github.com/scylladb/scylla-operator/blob/master/pkg/controller/scylladbdatacenter/resource.go',
  ],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    if (resource.kind === 'ScyllaCluster') return [readScyllaCluster(spec)];
    if (
      resource.kind === 'CassandraDatacenter' &&
      inventory.findByName(K8SSANDRA, owningClusterName(resource), resource)
    ) {
      return [];
    }
    const otherResources =
      resource.kind === 'K8ssandraCluster' ? inventory.belongingTo(resource, DATACENTER, owningClusterName) : [];
    const shared = resource.kind === 'K8ssandraCluster' ? spec.at('cassandra') : spec;
    const datacenters = (shared === spec ? [spec] : shared.at('datacenters').items).map((datacenter) =>
      rackPools(datacenter, shared, spec.at('medusa')),
    );
    const conditions = datacenters.map((racks) =>
      keyspacesCondition(racks, 'pool', resource, shared.at('config.cassandraYaml').settings),
    );
    const [reaper, hasBackups] = [spec.at('reaper'), spec.at('medusa').isSet];
    const reapers = reaper.at('deploymentMode').text === 'SINGLE' ? 1 : datacenters.length;
    const helpers = helperPods(
      reaper,
      'reaper',
      reapers,
      reaper.at('storageType').text === 'local' ? [reaper.at('storageConfig').map] : [],
    );
    return [
      {
        system: CASSANDRA,
        version: shared.map.serverVersion,
        pools: datacenters.flat(),
        conditions,
        helpers,
        hasBackups,
        otherResources,
      },
    ];
  },
};

/** Returns the name of the K8ssandraCluster that a datacenter was created for. An export contains both resources. */
function owningClusterName(datacenter: KubeObject): string | undefined {
  return labelOf(datacenter, 'k8ssandra.io/cluster-name');
}

/**
 * Returns a pool for each rack. The Cassandra nodes are divided evenly among the racks, and require different
 * Kubernetes nodes by default.
 */
function rackPools(datacenter: SpecField, shared: SpecField, medusa: SpecField): Pool[] {
  const inherited = (path: string) => datacenter.at(path).or(shared.at(path));
  const [name, size, pod] = [
    datacenter.at('metadata.name').text ?? datacenter.resourceName,
    datacenter.at('size').count(1),
    datacenter.at('podTemplateSpec'),
  ];
  const racks = inherited('racks').items.length > 0 ? inherited('racks').items : [datacenter.at('racks')];
  const selector = {
    [`${API_GROUP}/cluster`]: datacenter.at('clusterName').text ?? datacenter.resourceName,
    [`${API_GROUP}/datacenter`]: name,
  };
  const mayShare = inherited('allowMultipleNodesPerWorker').or(inherited('softPodAntiAffinity')).value === true;
  const logger =
    inherited('containers')
      .items.find(({ map }) => map.name === LOGGER)
      ?.at('resources') ?? datacenter.at('systemLoggerResources');
  const sidecars = { [LOGGER]: logger.value, ...(medusa.isSet && { medusa: medusa.map.containerResources }) };
  const pools = racks.map((rack, i) => {
    const rackName = rack.at('name').text ?? 'default';
    const nodeSelector = {
      ...datacenter.at('nodeSelector').map,
      ...datacenter.at('nodeAffinityLabels').map,
      ...rack.at('nodeAffinityLabels').map,
      ...(rack.at('zone').isSet && { [ZONE_LABEL]: rack.map.zone }),
    };
    const rules = {
      ...pod.at('spec').map,
      nodeSelector,
      ...(rack.at('affinity').isSet && { affinity: rack.map.affinity }),
    };
    return operatorPool({
      name: `${name}-${rackName}`,
      role: 'server',
      replicas: { ...size, value: Math.floor(size.value / racks.length) + Number(i < size.value % racks.length) },
      labels: [
        pod.at('metadata.labels').value,
        selector,
        { [`${API_GROUP}/rack`]: rackName, 'app.kubernetes.io/name': 'cassandra' },
      ],
      scheduling: rack,
      effectiveScheduling: mayShare ? rules : withAntiAffinity(rules, HOSTNAME_KEY, selector),
      advice: {
        node: "keep the operator's anti-affinity",
        zone: 'define three racks, each with nodeAffinityLabels for another zone',
      },
      volume: inherited('storageConfig.cassandraDataVolumeClaimSpec').claimVolume(),
      demand: podDemand(
        inherited('resources'),
        [inherited('storageConfig.cassandraDataVolumeClaimSpec').map],
        sidecars,
      ),
    });
  });
  return withSharedBudget(pools, (pods) => datacenter.budget(pods, { maxUnavailable: 1 }));
}

function readScyllaCluster(spec: SpecField): ManagedSystem {
  const datacenter = spec.at('datacenter.name').text;
  const racks = withSharedBudget(
    spec.at('datacenter.racks').items.map((rack) =>
      operatorPool({
        name: `${spec.resourceName}-${datacenter}-${rack.at('name').text}`,
        role: 'server',
        replicas: rack.at('members').count(0),
        labels: [
          {
            'app': 'scylla',
            'app.kubernetes.io/name': 'scylla',
            'scylla/cluster': spec.resourceName,
            'scylla/datacenter': datacenter,
            'scylla/rack': rack.map.name,
          },
        ],
        scheduling: rack.at('placement'),
        effectiveScheduling: { affinity: rack.map.placement },
        advice: { zone: 'define three racks, each with a node affinity for another zone' },
        volume: rack.at('storage.storageClassName').volumeOfClass(),
        demand: {
          ...podDemand(rack.at('resources'), [
            rack.at('storage.capacity').sizedClaim(rack.at('storage.storageClassName')),
          ]),
          hasSidecars: true,
        },
      }),
    ),
    (pods) => spec.budget(pods, { maxUnavailable: 1 }),
  );
  return {
    system: CASSANDRA,
    ...SCYLLA,
    version: spec.map.version,
    pools: racks,
    conditions: [keyspacesCondition(racks, 'pool')],
  };
}
