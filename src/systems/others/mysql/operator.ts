import { MYSQL } from './model';
import { quorumCondition } from '../../../support/model/conditions/quorum';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { OperatorDefinition } from '../../../support/model/definition';
import { operatorPool, withoutEmptyPools, SpecField, withSurgeRollout } from '../../../support/model/operator-pools';

/**
 * Oracle's operator. It starts the group again after a complete outage. Its budget covers the servers, but not the
 * routers.
 */
export const MYSQL_OPERATOR: OperatorDefinition = {
  kinds: ['mysql.oracle.com/InnoDBCluster'],
  sources: ['https://github.com/mysql/mysql-operator/tree/trunk/mysqloperator/controller/innodbcluster'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const labels = (section: SpecField, component: string, name: string, instance: string) => [
      section.at('podLabels').value,
      {
        component,
        'tier': 'mysql',
        'mysql.oracle.com/cluster': spec.resourceName,
        'app.kubernetes.io/name': name,
        'app.kubernetes.io/instance': `mysql-innodbcluster-${spec.resourceName}-${instance}`,
      },
    ];
    const replicas = spec.at('instances').count(1);
    const members = operatorPool({
      name: spec.resourceName,
      role: 'member',
      replicas,
      labels: labels(spec, 'mysqld', 'mysql-innodbcluster-mysql-server', 'mysql-server'),
      scheduling: spec.at('podSpec'),
      volume: spec.at('datadirVolumeClaimTemplate').claimVolume(),
      demand: { pod: spec.at('podSpec').map, claims: [spec.at('datadirVolumeClaimTemplate').map], hasSidecars: true },
      budget: { allowedEvictions: 1, field: replicas.field },
    });
    const router = spec.at('router');
    const routers = withoutEmptyPools([
      withSurgeRollout(
        operatorPool({
          name: `${spec.resourceName}-router`,
          role: 'router',
          replicas: router.at('instances').count(router.isSet ? 1 : 0),
          labels: labels(router, 'mysqlrouter', 'mysql-router', 'router'),
          scheduling: router.at('podSpec'),
          demand: { pod: router.at('podSpec').map, claims: [] },
        }),
      ),
    ]);
    const conditions = [
      quorumCondition([members], { shrinksOnShutdown: true }),
      ...routers.map((pool) => statelessCondition([pool])),
    ];
    return [
      {
        system: MYSQL,
        version: spec.map.version,
        form: 'with Group Replication',
        pools: [members, ...routers],
        conditions,
      },
    ];
  },
};
