import { ELASTICSEARCH, nodeRole, OPENSEARCH, searchClusterDesign } from './model';
import { OperatorDefinition } from '../../../support/model/definition';
import { podDemand, operatorPool, SpecField } from '../../../support/model/operator-pools';
import { DataVolume } from '../../../support/model/read/storage';

/** The operator creates a budget only for a pool that enables it. */
export const OPENSEARCH_OPERATOR: OperatorDefinition = {
  kinds: ['opensearch.opster.io/OpenSearchCluster', 'opensearch.org/OpenSearchCluster'],
  sources: ['https://github.com/opensearch-project/opensearch-k8s-operator/blob/main/docs/userguide/main.md'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const sets = spec.at('nodePools').items.filter((set) => set.at('replicas').count(1).value !== 0);
    const nodes = sets.map((set) => {
      const [component, roles, replicas] = [
        set.at('component').text,
        set.at('roles').texts,
        set.at('replicas').count(1),
      ];
      const role = nodeRole(roles);
      const operatorLabels = ['opster.io', 'opensearch.org'].map((prefix) => ({
        [`${prefix}/opensearch-cluster`]: spec.resourceName,
        [`${prefix}/opensearch-nodepool`]: component,
      }));
      const pool = operatorPool({
        name: `${spec.resourceName}-${component}`,
        role,
        replicas,
        labels: [set.at('labels').value, ...operatorLabels],
        scheduling: set,
        volume: ELASTICSEARCH.statelessRoles?.includes(role) ? undefined : readDataVolume(set.at('persistence')),
        demand: podDemand(
          set.at('resources'),
          hasClaim(set.at('persistence'))
            ? [set.at('diskSize').sizedClaim(set.at('persistence.pvc.storageClass'))]
            : [],
        ),
        budget: set.at('pdb.enable').value === true ? set.at('pdb').budget(replicas.value) : undefined,
      });
      return { pool, roles };
    });
    const isZoneAware = [spec.at('general'), ...sets].some((one) =>
      /zone/.test(
        one.at('additionalConfig').settings.get('cluster.routing.allocation.awareness.attributes')?.value ?? '',
      ),
    );
    return [
      {
        system: ELASTICSEARCH,
        ...OPENSEARCH,
        version: spec.at('general.version').value,
        pools: nodes.map(({ pool }) => pool),
        ...searchClusterDesign(nodes, isZoneAware),
      },
    ];
  },
};

function hasClaim(persistence: SpecField): boolean {
  return !persistence.at('emptyDir').isSet && !persistence.at('hostPath').isSet;
}

function readDataVolume(persistence: SpecField): DataVolume {
  return hasClaim(persistence) ? persistence.at('pvc.storageClass').volumeOfClass() : persistence.volume();
}
