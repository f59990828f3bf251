import { patroniCondition, POSTGRESQL } from './model';
import { statelessCondition } from '../../../support/model/conditions/stateless';
import { OperatorDefinition } from '../../../support/model/definition';
import {
  podDemand,
  operatorPool,
  withoutEmptyPools,
  SpecField,
  withSurgeRollout,
} from '../../../support/model/operator-pools';
import { Settings } from '../../../support/model/read/settings';
import { DisruptionBudget } from '../../../support/model/system';

const API_GROUP = 'postgres-operator.crunchydata.com';

/** Crunchy's operator, and Percona's, which is built on it. Their default spread constraints are preferences. */
export const CRUNCHY: OperatorDefinition = {
  kinds: [`${API_GROUP}/PostgresCluster`, 'pgv2.percona.com/PerconaPGCluster'],
  sources: ['https://github.com/CrunchyData/postgres-operator/tree/main/internal/controller/postgrescluster'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const commonLabels = [spec.at('metadata.labels').value, { [`${API_GROUP}/cluster`]: spec.resourceName }];
    const instances = withoutEmptyPools(
      spec.at('instances').items.map((set, i) => {
        const name = set.at('name').text || String(i).padStart(2, '0');
        return operatorPool({
          name: `${spec.resourceName}-${name}`,
          role: 'instance',
          replicas: set.at('replicas').count(1),
          labels: [
            ...commonLabels,
            set.at('metadata.labels').value,
            { [`${API_GROUP}/instance-set`]: name, [`${API_GROUP}/data`]: 'postgres' },
          ],
          scheduling: set,
          volume: set.at('dataVolumeClaimSpec').claimVolume(),
          budget: operatorBudget(set),
          demand: {
            ...podDemand(
              set.at('resources'),
              [set.map.dataVolumeClaimSpec, set.map.walVolumeClaimSpec].filter(Boolean),
            ),
            hasSidecars: true,
          },
        });
      }),
    );
    const proxy = spec.at('proxy.pgBouncer');
    const labels = [...commonLabels, proxy.at('metadata.labels').value, { [`${API_GROUP}/role`]: 'pgbouncer' }];
    const proxies = withoutEmptyPools(
      proxy.isSet
        ? [
            withSurgeRollout(
              operatorPool({
                name: `${spec.resourceName}-pgbouncer`,
                role: 'proxy',
                replicas: proxy.at('replicas').count(1),
                labels,
                scheduling: proxy,
                budget: operatorBudget(proxy),
                demand: podDemand(proxy.at('resources')),
              }),
            ),
          ]
        : [],
    );
    const settings = Settings.merge(
      ['patroni.dynamicConfiguration', 'patroni.dynamicConfiguration.postgresql.parameters', 'config.parameters'].map(
        (path) => spec.at(path).settings,
      ),
    );
    const conditions = [patroniCondition(instances, settings), ...proxies.map((pool) => statelessCondition([pool]))];
    return [
      {
        system: POSTGRESQL,
        version: spec.map.postgresVersion,
        pools: [...instances, ...proxies],
        conditions,
        hasBackups: spec.at('backups').isSet,
      },
    ];
  },
};

/**
 * Returns the PDB that the operator creates for an instance set or for PgBouncer. By default one pod must stay if there
 * are several.
 */
function operatorBudget(set: SpecField): DisruptionBudget | undefined {
  const pods = set.at('replicas').count(1).value;
  return pods > 1 || set.at('minAvailable').isSet ? set.budget(pods, { minAvailable: 1 }) : undefined;
}
