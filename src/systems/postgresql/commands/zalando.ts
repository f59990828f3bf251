import { patroniCondition, POSTGRESQL } from './model';
import { ZONE_LABEL } from '../../../core/platform/site';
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

/**
 * The operator moves the primary off a cordoned node, also the only instance. Its budget covers only the primary.
 * Anti-affinity is an option of the operator, and off by default.
 */
export const ZALANDO: OperatorDefinition = {
  kinds: ['acid.zalan.do/postgresql'],
  sources: [
    'https://github.com/zalando/postgres-operator/blob/master/docs/administrator.md',
    'https://github.com/zalando/postgres-operator/blob/master/pkg/cluster/pod.go',
  ],

  read(resource, inventory) {
    const spec = SpecField.of(resource, inventory);
    const replicas = spec.at('numberOfInstances').count(1);
    const sidecars = Object.fromEntries(
      spec.at('sidecars').items.map((one) => [one.at('name').text, one.map.resources]),
    );
    const instances = operatorPool({
      name: spec.resourceName,
      role: 'instance',
      replicas,
      labels: [{ 'application': 'spilo', 'cluster-name': spec.resourceName, 'team': spec.map.teamId }],
      scheduling: spec,
      effectiveScheduling: {
        affinity: { nodeAffinity: spec.map.nodeAffinity },
        topologySpreadConstraints: spec.map.topologySpreadConstraints,
      },
      volume: spec.at('volume.storageClass').volumeOfClass(),
      demand: podDemand(
        spec.at('resources'),
        [spec.at('volume.size').sizedClaim(spec.at('volume.storageClass'))],
        sidecars,
      ),
      // all standbys may go at once, which only matters if writes need one
      budget: {
        allowedEvictions:
          spec.at('patroni.synchronous_mode_strict').value === true ? Math.max(1, replicas.value - 1) : 1,
        field: replicas.field,
      },
      advice: {
        node: 'set enable_pod_antiaffinity in the operator, then accept the finding',
        zone: `set enable_pod_antiaffinity and pod_antiaffinity_topology_key: ${ZONE_LABEL} in the operator, which restarts all its clusters, then accept the finding`,
      },
    });
    const hasPooler = spec.map.enableConnectionPooler ?? spec.at('connectionPooler').isSet;
    const poolers = withoutEmptyPools(
      hasPooler !== true
        ? []
        : [
            withSurgeRollout(
              operatorPool({
                name: `${spec.resourceName}-pooler`,
                role: 'proxy',
                replicas: spec.at('connectionPooler.numberOfInstances').count(2),
                labels: [
                  {
                    'application': 'db-connection-pooler',
                    'cluster-name': spec.resourceName,
                    'connection-pooler': `${spec.resourceName}-pooler`,
                  },
                ],
                scheduling: spec.at('connectionPooler'),
                demand: podDemand(spec.at('connectionPooler.resources')),
              }),
            ),
          ],
    );
    const settings = Settings.merge([spec.at('patroni').settings, spec.at('postgresql.parameters').settings]);
    return [
      {
        system: POSTGRESQL,
        version: spec.at('postgresql.version').value,
        pools: [instances, ...poolers],
        conditions: [patroniCondition([instances], settings), ...poolers.map((pool) => statelessCondition([pool]))],
      },
    ];
  },
};
