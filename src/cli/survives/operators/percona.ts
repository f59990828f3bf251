import { demandOf, HOSTNAME, keptApart, poolOf, running, Spec, tagOf, ZONE } from './pools';
import { Fields, mapsOf } from '../../../core/manifests/value';
import { Managed, OperatorDefinition } from '../definition';
import { Pool, withRole } from '../model';
import { failover } from '../parts/primary';
import { Quorum, quorum } from '../parts/quorum';
import { anyOf } from '../parts/stateless';
import { Volume } from '../read/storage';
import { MONGODB, replicaSet } from '../systems/mongodb';
import { GALERA, MYSQL } from '../systems/mysql';

/** Percona's operators for MongoDB and MySQL. By default a component has a required anti-affinity by node, and a budget for one eviction. */
export const PERCONA: OperatorDefinition = {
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
    const spec = Spec.of(resource, inventory);
    const managed = readCluster(resource.kind, spec);
    return [{ ...managed, hasBackups: spec.at('backup').isSet && spec.at('backup.enabled').value !== false }];
  },
};

function readCluster(kind: string, spec: Spec): Managed {
  if (kind === 'PerconaServerMongoDB') return mongoDb(spec);
  return kind === 'PerconaXtraDBCluster' ? xtraDb(spec) : mySql(spec);
}

function mongoDb(spec: Spec): Managed {
  const sharded = spec.at('sharding.enabled').value === true;
  const component = (set: Spec, name: string, role: string, kind: string, replset?: string) =>
    componentOf(set, name, role, {
      'app.kubernetes.io/name': 'percona-server-mongodb',
      'app.kubernetes.io/component': kind,
      ...(replset && { 'app.kubernetes.io/replset': replset }),
    });
  const sets = [...spec.at('replsets').items, ...(sharded ? [spec.at('sharding.configsvrReplSet')] : [])].map((set) => {
    const name = set.at('name').text ?? 'cfg';
    const optional = (key: string, role: string) =>
      set.at(`${key}.enabled`).value === true ? [component(set.at(key), `${name}-${key}`, role, key, name)] : [];
    return running([
      component(set, name, name === 'cfg' ? 'config server' : 'member', name === 'cfg' ? 'cfg' : 'mongod', name),
      ...optional('hidden', 'member'),
      ...optional('arbiter', 'arbiter'),
    ]);
  });
  const routers = running(sharded ? [component(spec.at('sharding.mongos'), 'mongos', 'router', 'mongos')] : []);
  const version = tagOf(spec.at('image'));
  // the operator sets the default write concern for shards and for a set with an arbiter
  const concernOf = (pools: readonly Pool[]) =>
    spec.at('defaultRWConcern.writeConcern').text ??
    (sharded || withRole(pools, 'arbiter').length > 0 ? 'majority' : undefined);
  const parts = [
    ...sets.map((pools) => replicaSet(pools, version, concernOf(pools))),
    ...routers.map((pool) => anyOf([pool])),
  ];
  return { system: MONGODB, version, pools: [...sets.flat(), ...routers], parts };
}

function xtraDb(spec: Spec): Managed {
  const labels = (component: string) => ({
    'app.kubernetes.io/name': 'percona-xtradb-cluster',
    'app.kubernetes.io/component': component,
  });
  const members = componentOf(spec.at('pxc'), 'pxc', 'member', labels('pxc'));
  const proxies = running(
    ['haproxy', 'proxysql']
      .filter((key) => spec.at(`${key}.enabled`).value === true)
      .map((key) => componentOf(spec.at(key), key, 'proxy', labels(key))),
  );
  const automatic = spec.at('pxc.autoRecovery');
  const manual = automatic.value === false ? byHand(automatic, 'pxc') : {};
  return {
    system: MYSQL,
    engine: 'mysql-galera',
    title: 'Percona XtraDB Cluster',
    version: tagOf(spec.at('pxc.image')),
    pools: [members, ...proxies],
    parts: [quorum([members], { ...GALERA, ...manual }), ...proxies.map((pool) => anyOf([pool]))],
  };
}

/** This operator creates only the budgets that the resource defines, and has no default anti-affinity for proxies. */
function mySql(spec: Spec): Managed {
  const component = (own: Spec, name: string, role: string, kind: string) =>
    componentOf(
      own,
      name,
      role,
      { 'app.kubernetes.io/name': name, 'app.kubernetes.io/component': kind },
      { budget: false, apart: role === 'member' },
    );
  const members = component(spec.at('mysql'), 'mysql', 'member', 'database');
  const proxies = running(
    ['haproxy', 'router']
      .filter((key) => spec.at(`proxy.${key}.enabled`).value === true)
      .map((key) => component(spec.at(`proxy.${key}`), key, 'proxy', 'proxy')),
  );
  const [type, automatic] = [spec.at('mysql.clusterType'), spec.at('mysql.autoRecovery')];
  const replication =
    type.text === 'async'
      ? failover([members], { change: 'set mysql.clusterType: group-replication', fields: [type.field] })
      : quorum([members], { shrinks: true, ...(automatic.value !== true && byHand(automatic, 'mysql')) });
  return {
    system: MYSQL,
    version: tagOf(spec.at('mysql.image')),
    pools: [members, ...proxies],
    parts: [replication, ...proxies.map((pool) => anyOf([pool]))],
  };
}

function byHand(autoRecovery: Spec, component: string): Quorum {
  return {
    recovery: {
      step: 'a person must then choose the member that starts the cluster again',
      change: `set ${component}.autoRecovery: true`,
    },
    fields: [autoRecovery.field],
  };
}

function componentOf(
  spec: Spec,
  name: string,
  role: string,
  own: Record<string, string>,
  defaults = { budget: true, apart: true },
): Pool {
  const selector = { ...own, 'app.kubernetes.io/instance': spec.name };
  const [advanced, key] = [
    spec.at('affinity.advanced'),
    spec.at('affinity.antiAffinityTopologyKey').text ?? (defaults.apart ? HOSTNAME : 'none'),
  ];
  // the operators fill in the selector of a spread constraint
  const constraints = mapsOf(spec.map.topologySpreadConstraints).map((constraint) =>
    constraint.matchLabelKeys ? constraint : { labelSelector: { matchLabels: selector }, ...constraint },
  );
  const rules = {
    ...spec.map,
    affinity: advanced.value,
    topologySpreadConstraints: constraints.length > 0 ? constraints : undefined,
  };
  const [replicas, budget] = [spec.at('size').count(role === 'arbiter' ? 1 : 3), spec.at('podDisruptionBudget')];
  return poolOf({
    name: `${spec.name}-${name}`,
    role,
    replicas,
    labels: [spec.at('labels').value, selector],
    scheduling: spec,
    rules: advanced.isSet || key === 'none' ? rules : keptApart(rules, key, selector),
    advice: {
      node: `set affinity.antiAffinityTopologyKey: ${HOSTNAME}`,
      zone: `set affinity.antiAffinityTopologyKey: ${ZONE}`,
    },
    volume: role === 'member' || role === 'config server' ? volumeOf(spec.at('volumeSpec')) : undefined,
    budget: defaults.budget || budget.isSet ? budget.budget(replicas.value, { maxUnavailable: 1 }) : undefined,
    demand: {
      ...demandOf(spec.at('resources'), [spec.at('volumeSpec.persistentVolumeClaim').value as Fields].filter(Boolean)),
      hasSidecars: true,
    },
  });
}

function volumeOf(spec: Spec): Volume {
  return spec.at('persistentVolumeClaim').isSet || !spec.isSet
    ? spec.at('persistentVolumeClaim').claim()
    : spec.volume();
}
