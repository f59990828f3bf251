import { MONGODB, replicaSetCondition } from './mongodb';
import { GALERA_QUORUM, MYSQL } from './mysql/model';
import { Fields, asMaps } from '../../core/manifests/value';
import { ZONE_LABEL } from '../../core/platform/site';
import { failoverCondition } from '../../support/model/conditions/primary';
import { QuorumOptions, quorumCondition } from '../../support/model/conditions/quorum';
import { statelessCondition } from '../../support/model/conditions/stateless';
import { ManagedSystem, OperatorDefinition } from '../../support/model/definition';
import {
  podDemand,
  HOSTNAME_KEY,
  withAntiAffinity,
  operatorPool,
  withoutEmptyPools,
  SpecField,
  findVersionTag,
} from '../../support/model/operator-pools';
import { DataVolume } from '../../support/model/read/storage';
import { Pool, poolsWithRole } from '../../support/model/system';
import { SystemSupport } from '../../support/system-support';

/**
 * Percona's operators for MongoDB and MySQL. By default a component has a required anti-affinity by node, and a budget
 * for one eviction.
 */
const PERCONA: OperatorDefinition = {
  kinds: [
    'psmdb.percona.com/PerconaServerMongoDB',
    'pxc.percona.com/PerconaXtraDBCluster',
    'ps.percona.com/PerconaServerMySQL',
  ],
  sources: [
    'https://github.com/percona/percona-server-mongodb-operator/blob/main/pkg/apis/psmdb/v1/psmdb_defaults.go',
    'https://github.com/percona/percona-server-mongodb-operator/blob/main/pkg/controller/perconaservermongodb/mgo.go',
    'https://github.com/percona/percona-xtradb-cluster-operator/blob/main/pkg/apis/pxc/v1/pxc_types.go',
    'https://github.com/percona/percona-server-mysql-operator/blob/main/api/v1/perconaservermysql_types.go',
    'https://github.com/percona/percona-server-mysql-operator/blob/main/pkg/controller/ps/crash_recovery.go',
  ],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const managed = readCluster(resource.kind, spec);
    return [{ ...managed, hasBackups: spec.at('backup').isSet && spec.at('backup.enabled').value !== false }];
  },
};

function readCluster(kind: string, spec: SpecField): ManagedSystem {
  if (kind === 'PerconaServerMongoDB') return readMongoDbCluster(spec);
  return kind === 'PerconaXtraDBCluster' ? readXtraDbCluster(spec) : readMySqlCluster(spec);
}

function readMongoDbCluster(spec: SpecField): ManagedSystem {
  const sharded = spec.at('sharding.enabled').value === true;
  const component = (set: SpecField, name: string, role: string, kind: string, replset?: string) =>
    componentPool(set, name, role, {
      'app.kubernetes.io/name': 'percona-server-mongodb',
      'app.kubernetes.io/component': kind,
      ...(replset && { 'app.kubernetes.io/replset': replset }),
    });
  const sets = [...spec.at('replsets').items, ...(sharded ? [spec.at('sharding.configsvrReplSet')] : [])].map((set) => {
    const name = set.at('name').text ?? 'cfg';
    const optional = (key: string, role: string) =>
      set.at(`${key}.enabled`).value === true ? [component(set.at(key), `${name}-${key}`, role, key, name)] : [];
    return withoutEmptyPools([
      component(set, name, name === 'cfg' ? 'config server' : 'member', name === 'cfg' ? 'cfg' : 'mongod', name),
      ...optional('hidden', 'member'),
      ...optional('arbiter', 'arbiter'),
    ]);
  });
  const routers = withoutEmptyPools(
    sharded ? [component(spec.at('sharding.mongos'), 'mongos', 'router', 'mongos')] : [],
  );
  const version = findVersionTag(spec.at('image'));
  // the operator sets the default write concern for shards and for a set with an arbiter
  const defaultWriteConcern = (pools: readonly Pool[]) =>
    spec.at('defaultRWConcern.writeConcern').text ??
    (sharded || poolsWithRole(pools, 'arbiter').length > 0 ? 'majority' : undefined);
  const conditions = [
    ...sets.map((pools) => replicaSetCondition(pools, version, defaultWriteConcern(pools))),
    ...routers.map((pool) => statelessCondition([pool])),
  ];
  return { system: MONGODB, version, pools: [...sets.flat(), ...routers], conditions };
}

function readXtraDbCluster(spec: SpecField): ManagedSystem {
  const labels = (component: string) => ({
    'app.kubernetes.io/name': 'percona-xtradb-cluster',
    'app.kubernetes.io/component': component,
  });
  const members = componentPool(spec.at('pxc'), 'pxc', 'member', labels('pxc'));
  const proxies = withoutEmptyPools(
    ['haproxy', 'proxysql']
      .filter((key) => spec.at(`${key}.enabled`).value === true)
      .map((key) => componentPool(spec.at(key), key, 'proxy', labels(key))),
  );
  const autoRecovery = spec.at('pxc.autoRecovery');
  const manual = autoRecovery.value === false ? manualRecovery(autoRecovery, 'pxc') : {};
  return {
    system: MYSQL,
    engine: 'mysql-galera',
    title: 'Percona XtraDB Cluster',
    version: findVersionTag(spec.at('pxc.image')),
    pools: [members, ...proxies],
    conditions: [
      quorumCondition([members], { ...GALERA_QUORUM, ...manual }),
      ...proxies.map((pool) => statelessCondition([pool])),
    ],
  };
}

/**
 * Reads a PerconaServerMySQL. Its operator creates only the PDBs that the resource defines, and has no default
 * anti-affinity for proxies.
 */
function readMySqlCluster(spec: SpecField): ManagedSystem {
  const component = (section: SpecField, name: string, role: string, kind: string) =>
    componentPool(
      section,
      name,
      role,
      { 'app.kubernetes.io/name': name, 'app.kubernetes.io/component': kind },
      { budget: false, apart: role === 'member' },
    );
  const members = component(spec.at('mysql'), 'mysql', 'member', 'database');
  const proxies = withoutEmptyPools(
    ['haproxy', 'router']
      .filter((key) => spec.at(`proxy.${key}.enabled`).value === true)
      .map((key) => component(spec.at(`proxy.${key}`), key, 'proxy', 'proxy')),
  );
  const [type, autoRecovery] = [spec.at('mysql.clusterType'), spec.at('mysql.autoRecovery')];
  const replication =
    type.text === 'async'
      ? failoverCondition([members], { change: 'set mysql.clusterType: group-replication', fields: [type.field] })
      : quorumCondition([members], {
          shrinksOnShutdown: true,
          ...(autoRecovery.value !== true && manualRecovery(autoRecovery, 'mysql')),
        });
  return {
    system: MYSQL,
    version: findVersionTag(spec.at('mysql.image')),
    pools: [members, ...proxies],
    conditions: [replication, ...proxies.map((pool) => statelessCondition([pool]))],
  };
}

function manualRecovery(autoRecovery: SpecField, component: string): QuorumOptions {
  return {
    manualRecovery: {
      step: 'a person must then choose the member that starts the cluster again',
      change: `set ${component}.autoRecovery: true`,
    },
    fields: [autoRecovery.field],
  };
}

function componentPool(
  spec: SpecField,
  name: string,
  role: string,
  componentLabels: Record<string, string>,
  defaults = { budget: true, apart: true },
): Pool {
  const selector = { ...componentLabels, 'app.kubernetes.io/instance': spec.resourceName };
  const [advanced, key] = [
    spec.at('affinity.advanced'),
    spec.at('affinity.antiAffinityTopologyKey').text ?? (defaults.apart ? HOSTNAME_KEY : 'none'),
  ];
  // the operators fill in the selector of a spread constraint
  const constraints = asMaps(spec.map.topologySpreadConstraints).map((constraint) =>
    constraint.matchLabelKeys ? constraint : { labelSelector: { matchLabels: selector }, ...constraint },
  );
  const rules = {
    ...spec.map,
    affinity: advanced.value,
    topologySpreadConstraints: constraints.length > 0 ? constraints : undefined,
  };
  const [replicas, budget] = [spec.at('size').count(role === 'arbiter' ? 1 : 3), spec.at('podDisruptionBudget')];
  return operatorPool({
    name: `${spec.resourceName}-${name}`,
    role,
    replicas,
    labels: [spec.at('labels').value, selector],
    scheduling: spec,
    effectiveScheduling: advanced.isSet || key === 'none' ? rules : withAntiAffinity(rules, key, selector),
    advice: {
      node: `set affinity.antiAffinityTopologyKey: ${HOSTNAME_KEY}`,
      zone: `set affinity.antiAffinityTopologyKey: ${ZONE_LABEL}`,
    },
    volume: role === 'member' || role === 'config server' ? readDataVolume(spec.at('volumeSpec')) : undefined,
    budget: defaults.budget || budget.isSet ? budget.budget(replicas.value, { maxUnavailable: 1 }) : undefined,
    demand: {
      ...podDemand(spec.at('resources'), [spec.at('volumeSpec.persistentVolumeClaim').value as Fields].filter(Boolean)),
      hasSidecars: true,
    },
  });
}

function readDataVolume(spec: SpecField): DataVolume {
  return spec.at('persistentVolumeClaim').isSet || !spec.isSet
    ? spec.at('persistentVolumeClaim').claimVolume()
    : spec.volume();
}

export const PERCONA_SUPPORT: SystemSupport = {
  operators: [PERCONA],
  resources: {
    'ps.percona.com/PerconaServerMySQL': {
      settings: { engine: 'mysql', config: 'mysql.configuration' },
      versions: [{ path: 'spec.mysql.image' }],
      // https://docs.percona.com/percona-operator-for-mysql/1.2.0/limitations.html
      procedures: [
        {
          clause: /^set mysql\.clusterType/,
          steps: ({ clause }) => ({
            settings: ['set pause: true, and wait until the pods have stopped', clause, 'set pause: false'],
          }),
        },
      ],
    },
    'psmdb.percona.com/PerconaServerMongoDB': {
      settings: { engine: 'mongodb', config: 'replsets.*.configuration' },
      versions: [{ path: 'spec.image' }],
    },
    'pxc.percona.com/PerconaXtraDBCluster': {
      settings: { engine: 'mysql', config: 'pxc.configuration' },
      versions: [{ path: 'spec.pxc.image' }],
    },
  },
};
