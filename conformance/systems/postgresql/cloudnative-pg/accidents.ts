// PostgreSQL on CloudNativePG in the suite `status-accidents-cloudnative-pg`.
import { CLUSTER, Declaration, declare, OPERATOR_NAMESPACE } from './declaration';
import { CLOUDNATIVE_PG_TARGET, OperatedCluster } from './gray-failures';
import { runCommands } from '../../../harness/documented';
import { KubeObject } from '../../../harness/kubernetes/api';
import {
  Accident,
  AccidentTarget,
  CRASH,
  faultAccident,
  prune,
  volumeAccidents,
} from '../../../status/accidents/accidents';
import { StatusWorld } from '../../../status/world';
import { allConnectionsUsed, FEW_CONNECTIONS } from '../connections';

const DECLARATION: Declaration = { namespace: 'accidents-cloudnative-pg', config: FEW_CONNECTIONS };
const PAGE = 'docs/runbooks/postgresql.md';
const FIX = `write namespaceName: '${OPERATOR_NAMESPACE}' in CloudNativePg\\.existing`;

/** The program has the default of `namespaceName`. */
const OPERATOR_NOT_ADMITTED: Accident = {
  event: "the NetworkPolicy names another namespace than the operator's; `preflight` finds that too",
  async begin({ cluster, namespace, objects }) {
    const wrong: KubeObject[] = JSON.parse(JSON.stringify(objects).replaceAll(OPERATOR_NAMESPACE, 'cnpg-system'));
    const { out } = await new StatusWorld(cluster, namespace).preflight(wrong);
    expect(out).toMatch(new RegExp(`^FAILED +operators +a NetworkPolicy .*\\n.*\\n +-> ${FIX}`, 'm'));
    await cluster.api.applyAll(wrong);
    // a policy does not end the connections that the operator has
    await runCommands(cluster, `kubectl delete pods -n ${OPERATOR_NAMESPACE} -l app.kubernetes.io/name=cloudnative-pg`);
    return () => cluster.api.applyAll(objects);
  },
  cause: new RegExp(`the NetworkPolicy \\S+ admits cloudnative-pg from cnpg-system.* -> ${FIX}`),
};

const PRUNED: Accident = {
  event: 'kubectl prunes the cluster with its Cluster',
  async begin(scene) {
    await prune(scene, CLUSTER, 'Cluster');
    return () => scene.cluster.api.applyAll(scene.objects);
  },
  cause: /^the Cluster .* does not exist -> apply the manifests again/,
};

export const CLOUDNATIVE_PG_ACCIDENTS: AccidentTarget = {
  ...CLOUDNATIVE_PG_TARGET,
  namespace: DECLARATION.namespace,
  declared: () => declare(DECLARATION),
  open: (cluster) => new OperatedCluster(cluster, DECLARATION),
  noticeSeconds: 15,
  accidents: {
    ...volumeAccidents(`${PAGE}#postgresvolumefilling`),
    // after a failover, the former primary restarts again
    'crash': { ...CRASH, cause: new RegExp(`${CRASH.cause.source}|has restarted twice`) },
    'connections': allConnectionsUsed(PAGE),
    'cut-off': faultAccident(
      'partition-from-peers',
      'the primary is cut off from its standbys',
      /is cut off from all its standbys.*#postgresprimaryisolated$/,
    ),
    'operator': OPERATOR_NOT_ADMITTED,
    'pruned': PRUNED,
  },
};
