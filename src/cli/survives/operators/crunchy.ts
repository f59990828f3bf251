import { demandOf, poolOf, running, Spec, surging } from './pools';
import { OperatorDefinition } from '../definition';
import { Budget } from '../model';
import { anyOf } from '../parts/stateless';
import { Settings } from '../read/settings';
import { patroni, POSTGRESQL } from '../systems/postgresql';

const LABEL = 'postgres-operator.crunchydata.com';

/** Crunchy's operator, and Percona's, which is built on it. Their default spread constraints are preferences. */
export const CRUNCHY: OperatorDefinition = {
  kinds: [`${LABEL}/PostgresCluster`, 'pgv2.percona.com/PerconaPGCluster'],
  sources: ['https://github.com/CrunchyData/postgres-operator/tree/main/internal/controller/postgrescluster'],

  read(resource, inventory) {
    const spec = Spec.of(resource, inventory);
    const common = [spec.at('metadata.labels').value, { [`${LABEL}/cluster`]: spec.name }];
    const instances = running(
      spec.at('instances').items.map((set, i) => {
        const name = set.at('name').text || String(i).padStart(2, '0');
        return poolOf({
          name: `${spec.name}-${name}`,
          role: 'instance',
          replicas: set.at('replicas').count(1),
          labels: [
            ...common,
            set.at('metadata.labels').value,
            { [`${LABEL}/instance-set`]: name, [`${LABEL}/data`]: 'postgres' },
          ],
          scheduling: set,
          volume: set.at('dataVolumeClaimSpec').claim(),
          budget: budgetOf(set),
          demand: {
            ...demandOf(set.at('resources'), [set.map.dataVolumeClaimSpec, set.map.walVolumeClaimSpec].filter(Boolean)),
            hasSidecars: true,
          },
        });
      }),
    );
    const proxy = spec.at('proxy.pgBouncer');
    const labels = [...common, proxy.at('metadata.labels').value, { [`${LABEL}/role`]: 'pgbouncer' }];
    const proxies = running(
      proxy.isSet
        ? [
            surging(
              poolOf({
                name: `${spec.name}-pgbouncer`,
                role: 'proxy',
                replicas: proxy.at('replicas').count(1),
                labels,
                scheduling: proxy,
                budget: budgetOf(proxy),
                demand: demandOf(proxy.at('resources')),
              }),
            ),
          ]
        : [],
    );
    const settings = Settings.all(
      ['patroni.dynamicConfiguration', 'patroni.dynamicConfiguration.postgresql.parameters', 'config.parameters'].map(
        (path) => spec.at(path).settings,
      ),
    );
    const parts = [patroni(instances, settings), ...proxies.map((pool) => anyOf([pool]))];
    return [
      {
        system: POSTGRESQL,
        version: spec.map.postgresVersion,
        pools: [...instances, ...proxies],
        parts,
        hasBackups: spec.at('backups').isSet,
      },
    ];
  },
};

/** By default one pod must stay if there are several. */
function budgetOf(set: Spec): Budget | undefined {
  const pods = set.at('replicas').count(1).value;
  return pods > 1 || set.at('minAvailable').isSet ? set.budget(pods, { minAvailable: 1 }) : undefined;
}
