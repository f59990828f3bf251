import { instanceDemand } from './cloudnative-pg-demand';
import { CLOUDNATIVE_PG_LIVE } from './cloudnative-pg-live';
import { judgeSiteLoss } from './cloudnative-pg-sites';
import {
  withAntiAffinity,
  HOSTNAME_KEY,
  operatorPool,
  withoutEmptyPools,
  SpecField,
  findVersionTag,
  ZONE_KEY,
} from './pools';
import { at, Fields, asMaps } from '../../../core/manifests/value';
import { OperatorDefinition } from '../definition';
import { failoverPart } from '../parts/primary';
import { statelessPart } from '../parts/stateless';
import { DisruptionBudget, HelperPods, Part, Pool } from '../system';
import { commitsLocally, POSTGRESQL, manualFailoverPart } from '../systems/postgresql';

export const CLOUDNATIVE_PG: OperatorDefinition = {
  kinds: ['postgresql.cnpg.io/Cluster'],
  related: ['postgresql.cnpg.io/Pooler'],
  live: CLOUDNATIVE_PG_LIVE,
  sources: ['replication', 'failover', 'kubernetes_upgrade', 'rolling_update', 'scheduling'].map(
    (page) => `https://github.com/cloudnative-pg/cloudnative-pg/blob/v1.30.0/docs/src/${page}.md`,
  ),

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const selector = { 'cnpg.io/cluster': spec.name, 'cnpg.io/podRole': 'instance' };
    const replicas = spec.at('instances').count(1);
    const instances = operatorPool({
      name: spec.name,
      role: 'instance',
      replicas,
      labels: [
        spec.at('inheritedMetadata.labels').value,
        selector,
        {
          'app.kubernetes.io/name': 'postgresql',
          'app.kubernetes.io/instance': spec.name,
          'app.kubernetes.io/component': 'database',
        },
      ],
      scheduling: spec,
      rules: schedulingFields(spec, selector),
      advice: {
        node: 'set affinity.podAntiAffinityType: required',
        zone: `set affinity.podAntiAffinityType: required and affinity.topologyKey: ${ZONE_KEY}`,
      },
      volume: spec.at('storage').claim({
        ...spec.at('storage.pvcTemplate').map,
        ...(spec.at('storage.storageClass').isSet && { storageClassName: spec.at('storage.storageClass').value }),
      }),
      budget: operatorBudget(spec, replicas.value),
      demand: instanceDemand(spec, inventory),
    });
    const allPoolers = inventory.belongingTo(resource, 'postgresql.cnpg.io/Pooler', (pooler) =>
      at(pooler, 'spec', 'cluster', 'name'),
    );
    const others = allPoolers.filter((pooler) => (at(pooler, 'spec', 'type') ?? 'rw') === 'rw');
    const helpers = allPoolers
      .filter((pooler) => !others.includes(pooler))
      .map((reader) => poolerPool(SpecField.of(reader, inventory), spec.name));
    const hasBackups =
      spec.at('backup').isSet || asMaps(spec.map.plugins).some(({ isWALArchiver }) => isWALArchiver === true);
    const poolers = withoutEmptyPools(others.map((other) => poolerPool(SpecField.of(other, inventory), spec.name)));
    const version = findVersionTag(spec.at('imageName')) ?? spec.at('imageCatalogRef.major').value;
    const parts = [replicationPart(spec, instances), ...poolers.map((pool) => statelessPart([pool]))];
    return [
      {
        system: POSTGRESQL,
        version,
        others,
        pools: [instances, ...poolers],
        parts,
        helpers,
        hasBackups,
        siteLoss: judgeSiteLoss(spec),
      },
    ];
  },
};

/** The operator's own anti-affinity is a preference by default. */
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

/** One budget keeps the primary until the operator has switched over; another lets one replica go at a time. */
function operatorBudget(spec: SpecField, instances: number): DisruptionBudget | undefined {
  const enabled = spec.at('enablePDB');
  return enabled.value === false
    ? undefined
    : { allowed: instances > 1 ? 1 : 0, field: enabled.field, change: 'run more instances, or set enablePDB: false' };
}

function replicationPart(spec: SpecField, instances: Pool): Part {
  if (instances.replicas < 2) return manualFailoverPart([instances], spec.at('postgresql.parameters').settings);
  const [synchronousSpec, method] = [spec.at('postgresql.synchronous'), spec.at('primaryUpdateMethod')];
  const number = synchronousSpec.at('number').or(spec.at('maxSyncReplicas'));
  const synchronous = commitsLocally(spec.at('postgresql.parameters').settings)
    ? 0
    : Math.min(number.count(0).value || 0, instances.replicas - 1);
  const required = requiredStandbys(spec, synchronous);
  const quorum = synchronousSpec.at('failoverQuorum');
  const hasFailoverQuorum =
    quorum.value === true || at(spec.source, 'metadata', 'annotations', 'alpha.cnpg.io/failoverQuorum') === 'true';
  return failoverPart([instances], {
    synchronous,
    required,
    checked: hasFailoverQuorum ? true : { change: 'set postgresql.synchronous.failoverQuorum: true' },
    restartsInPlace:
      method.text === 'switchover'
        ? undefined
        : { change: 'set primaryUpdateMethod: switchover', fields: [method.field] },
    change: 'set postgresql.synchronous to method: any, number: 1, failoverQuorum: true, with three instances',
    fields: [number.field, ...(synchronous > 0 ? [quorum.field] : [])],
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
    { 'cnpg.io/poolerName': spec.name, 'cnpg.io/cluster': cluster, 'cnpg.io/podRole': 'pooler' },
  ];
  const demand = { pod: spec.at('template.spec').map, claims: [] };
  const pool = operatorPool({
    name: spec.name,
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
    restart: { value: strategy.text === 'Recreate' ? pool.replicas : 0, field: strategy.field },
  };
}
