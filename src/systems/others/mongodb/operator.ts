import { MONGODB, replicaSetCondition } from './model';
import { OperatorDefinition } from '../../../support/model/definition';
import { operatorPool, withoutEmptyPools, SpecField } from '../../../support/model/operator-pools';

/** The operator creates no budget and no anti-affinity. */
export const MONGODB_COMMUNITY: OperatorDefinition = {
  kinds: ['mongodbcommunity.mongodb.com/MongoDBCommunity'],
  sources: ['https://github.com/mongodb/mongodb-kubernetes-operator/blob/master/docs/architecture.md'],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const set = spec.at('statefulSet.spec');
    const claims = ['data-volume', 'logs-volume'].map(
      (name) =>
        set
          .at('volumeClaimTemplates')
          .items.find((one) => one.at('metadata.name').text === name)
          ?.at('spec').map ?? {},
    );
    const common = {
      labels: [
        { app: set.at('serviceName').text ?? `${spec.resourceName}-svc` },
        set.at('template.metadata.labels').value,
      ],
      scheduling: set.at('template.spec'),
      demand: { pod: set.at('template.spec').map, claims, hasSidecars: true },
    };
    const claim =
      set.at('volumeClaimTemplates').items.find((one) => one.at('metadata.name').text === 'data-volume') ??
      set.at('volumeClaimTemplates');
    const pools = withoutEmptyPools([
      operatorPool({
        ...common,
        name: spec.resourceName,
        role: 'member',
        replicas: spec.at('members').count(1),
        volume: claim.at('spec').claimVolume(),
      }),
      operatorPool({
        ...common,
        name: `${spec.resourceName}-arb`,
        role: 'arbiter',
        replicas: spec.at('arbiters').count(0),
      }),
    ]);
    return [
      {
        system: MONGODB,
        version: spec.map.version,
        pools,
        conditions: [replicaSetCondition(pools, spec.at('version').text)],
      },
    ];
  },
};
