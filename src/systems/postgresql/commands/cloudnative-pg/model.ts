import { CLOUDNATIVE_PG_LIVE } from './live';
import { isReplica } from './sites';
import { at, Fields, asMaps } from '../../../../core/manifests/value';
import { ZONE_LABEL } from '../../../../core/platform/site';
import { failoverCondition } from '../../../../support/model/conditions/primary';
import { statelessCondition } from '../../../../support/model/conditions/stateless';
import { OperatorDefinition } from '../../../../support/model/definition';
import {
  findVersionTag,
  HOSTNAME_KEY,
  operatorPool,
  podDemand,
  SpecField,
  withAntiAffinity,
  withoutEmptyPools,
} from '../../../../support/model/operator-pools';
import { Inventory } from '../../../../support/model/read/inventory';
import { DisruptionBudget, HelperPods, PodDemand, Pool, ServingCondition } from '../../../../support/model/system';
import { Judgement } from '../../../../support/model/verdict';
import { commitsLocally, POSTGRESQL, manualFailoverCondition, synchronousReplicationAdvice } from '../model';

export const CLOUDNATIVE_PG: OperatorDefinition = {
  kinds: ['postgresql.cnpg.io/Cluster'],
  relatedKinds: ['postgresql.cnpg.io/Pooler'],
  keptClaims: { label: 'cnpg.io/cluster', system: 'postgresql' },
  live: CLOUDNATIVE_PG_LIVE,
  sources: ['replication', 'failover', 'kubernetes_upgrade', 'rolling_update', 'scheduling'].map(
    (page) => `https://github.com/cloudnative-pg/cloudnative-pg/blob/v1.30.0/docs/src/${page}.md`,
  ),

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const selector = { 'cnpg.io/cluster': spec.resourceName, 'cnpg.io/podRole': 'instance' };
    const replicas = spec.at('instances').count(1);
    const instances = operatorPool({
      name: spec.resourceName,
      role: 'instance',
      replicas,
      labels: [
        spec.at('inheritedMetadata.labels').value,
        selector,
        {
          'app.kubernetes.io/name': 'postgresql',
          'app.kubernetes.io/instance': spec.resourceName,
          'app.kubernetes.io/component': 'database',
        },
      ],
      scheduling: spec,
      effectiveScheduling: schedulingFields(spec, selector),
      advice: {
        node: 'set affinity.podAntiAffinityType: required',
        zone: `set affinity.podAntiAffinityType: required and affinity.topologyKey: ${ZONE_LABEL}`,
      },
      volume: spec.at('storage').claimVolume({
        ...spec.at('storage.pvcTemplate').map,
        ...(spec.at('storage.storageClass').isSet && { storageClassName: spec.at('storage.storageClass').value }),
      }),
      budget: operatorBudget(spec, replicas.value),
      demand: instanceDemand(spec, inventory),
      memberNames: resource.status?.instanceNames,
    });
    const allPoolers = inventory.belongingTo(resource, 'postgresql.cnpg.io/Pooler', (pooler) =>
      at(pooler, 'spec', 'cluster', 'name'),
    );
    const otherResources = allPoolers.filter((pooler) => (at(pooler, 'spec', 'type') ?? 'rw') === 'rw');
    const helpers = allPoolers
      .filter((pooler) => !otherResources.includes(pooler))
      .map((reader) => poolerPool(SpecField.of(reader, inventory), spec.resourceName));
    const hasBackups =
      spec.at('backup').isSet || asMaps(spec.map.plugins).some(({ isWALArchiver }) => isWALArchiver === true);
    const poolers = withoutEmptyPools(
      otherResources.map((other) => poolerPool(SpecField.of(other, inventory), spec.resourceName)),
    );
    const version = findVersionTag(spec.at('imageName')) ?? spec.at('imageCatalogRef.major').value;
    const conditions = [replicationCondition(spec, instances), ...poolers.map((pool) => statelessCondition([pool]))];
    return [
      {
        system: POSTGRESQL,
        version,
        otherResources,
        pools: [instances, ...poolers],
        conditions,
        helpers,
        hasBackups,
        siteLoss: judgeSiteLoss(spec),
      },
    ];
  },
};

/**
 * Returns the scheduling fields that the operator gives to the instances. Its own anti-affinity is a preference by
 * default.
 */
function schedulingFields(spec: SpecField, selector: Fields): Fields {
  const affinity = spec.at('affinity').map;
  const rules = {
    nodeSelector: affinity.nodeSelector,
    topologySpreadConstraints: asMaps(spec.map.topologySpreadConstraints),
    affinity: { nodeAffinity: affinity.nodeAffinity, podAntiAffinity: affinity.additionalPodAntiAffinity },
  };
  return affinity.enablePodAntiAffinity !== false && affinity.podAntiAffinityType === 'required'
    ? withAntiAffinity(rules, affinity.topologyKey || HOSTNAME_KEY, selector)
    : rules;
}

/**
 * Returns the operator's two PDBs as one budget. One protects the primary until the operator has switched over; the
 * other allows the eviction of one replica at a time.
 */
function operatorBudget(spec: SpecField, instances: number): DisruptionBudget | undefined {
  const enabled = spec.at('enablePDB');
  return enabled.value === false
    ? undefined
    : {
        allowedEvictions: instances > 1 ? 1 : 0,
        field: enabled.field,
        change: 'run more instances, or set enablePDB: false',
      };
}

const SYNCHRONOUS_ADVICE = 'set postgresql.synchronous to method: any, number: 1, failoverQuorum: true';
const SWITCHOVER_ADVICE = 'set primaryUpdateMethod: switchover';

function replicationCondition(spec: SpecField, instances: Pool): ServingCondition {
  const { settings } = spec.at('postgresql.parameters');
  const change = synchronousReplicationAdvice([instances], settings, SYNCHRONOUS_ADVICE);
  const method = spec.at('primaryUpdateMethod');
  if (instances.replicas < 2) {
    const switchover = method.text === 'switchover' ? '' : `; ${SWITCHOVER_ADVICE}`;
    return manualFailoverCondition([instances], settings, change + switchover);
  }
  const synchronousSpec = spec.at('postgresql.synchronous');
  const number = synchronousSpec.at('number').or(spec.at('maxSyncReplicas'));
  const synchronousReplicas = commitsLocally(settings)
    ? 0
    : Math.min(number.count(0).value || 0, instances.replicas - 1);
  const requiredReplicas = requiredStandbys(spec, synchronousReplicas);
  const quorum = synchronousSpec.at('failoverQuorum');
  const hasFailoverQuorum =
    quorum.value === true || at(spec.source, 'metadata', 'annotations', 'alpha.cnpg.io/failoverQuorum') === 'true';
  return failoverCondition([instances], {
    synchronousReplicas,
    requiredReplicas,
    safePromotion: hasFailoverQuorum ? true : { change: 'set postgresql.synchronous.failoverQuorum: true' },
    restartsInPlace: method.text === 'switchover' ? undefined : { change: SWITCHOVER_ADVICE, fields: [method.field] },
    change,
    fields: [number.field, ...(synchronousReplicas > 0 ? [quorum.field] : [])],
  });
}

function requiredStandbys(spec: SpecField, synchronous: number): number {
  const synchronousSpec = spec.at('postgresql.synchronous');
  if (!synchronousSpec.isSet) return Math.min(synchronous, spec.at('minSyncReplicas').count(0).value || 0);
  return synchronousSpec.at('dataDurability').text === 'preferred' ? 0 : synchronous;
}

function poolerPool(spec: SpecField, cluster: string): Pool & HelperPods {
  const labels = [
    spec.at('template.metadata.labels').value,
    { 'cnpg.io/poolerName': spec.resourceName, 'cnpg.io/cluster': cluster, 'cnpg.io/podRole': 'pooler' },
  ];
  const demand = { pod: spec.at('template.spec').map, claims: [] };
  const pool = operatorPool({
    name: spec.resourceName,
    role: 'proxy',
    replicas: spec.at('instances').count(1),
    labels,
    scheduling: spec.at('template.spec'),
    demand,
  });
  const strategy = spec.at('deploymentStrategy.type');
  return {
    ...pool,
    demand,
    restartBatchSize: { value: strategy.text === 'Recreate' ? pool.replicas : 0, field: strategy.field },
  };
}

const PLUGIN = 'barman-cloud.cloudnative-pg.io';

/**
 * Returns the requests of an instance: the server, the sidecar of the backup plugin, and the claims for data, the log
 * and tablespaces.
 */
function instanceDemand(spec: SpecField, inventory: Inventory): PodDemand {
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

/**
 * Judges the loss of the whole Kubernetes cluster, for a Cluster with a second site.
 * https://cloudnative-pg.io/docs/1.30/replica_cluster
 */
function judgeSiteLoss(spec: SpecField): Judgement | undefined {
  const replica = spec.at('replica');
  if (!replica.isSet || replica.at('enabled').value === false) return undefined;
  const primary = replica.at('primary').or(replica.at('source'));
  if (isReplica(spec.source)) {
    return {
      verdict: 'serves',
      reason: `this site is a replica of ${primary.text}, which does not wait for it`,
      fields: [primary.field],
    };
  }
  const isArchived =
    spec.at('backup.barmanObjectStore').isSet ||
    asMaps(spec.map.plugins).some(({ isWALArchiver }) => isWALArchiver === true);
  const timeout = spec.at('postgresql.parameters.archive_timeout');
  const lost = isArchived
    ? `the writes that are not archived yet, about the last ${withUnit(timeout.text ?? '5min')}`
    : 'the writes that it has not received';
  return {
    verdict: 'loses-data',
    reason: `the other site serves after a person promotes it, without ${lost}`,
    fields: [primary.field, ...(isArchived ? [timeout.field] : [])],
  };
}

function withUnit(duration: string): string {
  return /^\d+$/.test(duration) ? `${duration}s` : duration;
}
