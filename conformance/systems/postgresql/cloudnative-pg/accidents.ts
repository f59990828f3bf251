// PostgreSQL on CloudNativePG in the suite `status-accidents-cloudnative-pg`.
import { CLUSTER, Declaration, declare, OPERATOR_NAMESPACE } from './declaration';
import { CLOUDNATIVE_PG_TARGET, OperatedCluster } from './gray-failures';
import { runCommands } from '../../../harness/documented';
import { KubeObject } from '../../../harness/kubernetes/api';
import { poll } from '../../../harness/poll';
import {
  Accident,
  AccidentTarget,
  CRASH,
  faultAccident,
  prune,
  runNextStep,
  Scene,
  volumeAccidents,
} from '../../../status/accidents/accidents';
import { StatusWorld } from '../../../status/world';
import { CLOSURES } from '../closures';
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

const OPERATOR_STOPPED: Accident = {
  event: 'the operator is scaled to 0',
  async begin(scene) {
    const scale = `kubectl scale -n ${OPERATOR_NAMESPACE} deployment/cnpg-controller-manager --replicas=`;
    await runCommands(scene.cluster, `${scale}0`);
    return async (named) => {
      await runNextStep(scene, named);
      await poll('the operator runs', async () => (await availableOperators(scene)) > 0, { seconds: 180 });
      await runCommands(scene.cluster, `${scale}2`);
    };
  },
  cause: /^the operator \S+ does not run/,
  isSettled: true,
};

async function availableOperators({ cluster: { api } }: Scene): Promise<number> {
  const deployment = await api.get('apps/v1', 'Deployment', 'cnpg-controller-manager', OPERATOR_NAMESPACE);
  return deployment!.status.availableReplicas ?? 0;
}

const FENCED: Accident = {
  event: 'the primary is fenced',
  async begin(scene) {
    const { cluster, namespace, member } = scene;
    const annotation = `'cnpg.io/fencedInstances=["${member.pod}"]'`;
    await runCommands(cluster, `kubectl annotate -n ${namespace} cluster.postgresql.cnpg.io/${CLUSTER} ${annotation}`);
    return (named) => runNextStep(scene, named);
  },
  cause: /has the annotation cnpg.io\/fencedInstances=/,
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
    'read-only': CLOSURES['read-only'],
    'operator': OPERATOR_NOT_ADMITTED,
    'operator-stopped': OPERATOR_STOPPED,
    'fenced': FENCED,
    'pruned': PRUNED,
  },
};
