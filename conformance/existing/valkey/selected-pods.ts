// Pods from hand-written manifests, as Argo CD or Flux would deploy them. The program only selects them.
import { CLIENTS } from './server';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { Figures } from '../../harness/record';
import { WEB_IMAGE } from '../../images/shop/recipe';
import { CLIENTS as POSTGRES_CLIENTS } from '../../shop/options/experiments';
import { World } from '../../shop/world';

export const SELECTED = { app: 'wiki' };
export const SECRET = 'wiki-env';
const DB_CA_FOLDER = '/etc/postgresql/db/trust';
export const CACHE_CA_FILE = '/certs/root.pem';

/** Both pods have the same Secrets, so only their labels decide. */
function pod(namespace: string, name: string): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, labels: { app: name } },
    spec: {
      terminationGracePeriodSeconds: 1,
      securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } },
      containers: [
        {
          name,
          image: WEB_IMAGE,
          command: ['sleep', 'infinity'],
          env: ['DATABASE_URL', 'REDIS_URL'].map((key) => ({
            name: key,
            valueFrom: { secretKeyRef: { name: SECRET, key } },
          })),
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
          volumeMounts: [
            { name: 'db-ca', mountPath: DB_CA_FOLDER },
            { name: 'cache-ca', mountPath: '/certs' },
          ],
        },
      ],
      volumes: [
        { name: 'db-ca', secret: { secretName: 'db-public-tls' } },
        { name: 'cache-ca', secret: { secretName: 'provided', items: [{ key: 'root.pem', path: 'root.pem' }] } },
      ],
    },
  };
}

export async function connectSelectedPods(world: World): Promise<Figures> {
  const { namespace } = world;
  // Only the policy of PostgreSQL can refuse the other pod.
  const withEgress = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'unselected', namespace },
    spec: { podSelector: { matchLabels: { app: 'unselected' } }, egress: [{}], policyTypes: ['Egress'] },
  };
  await world.api.applyAll([withEgress, pod(namespace, SELECTED.app), pod(namespace, 'unselected')]);
  await world.ready(SELECTED.app, 'unselected');
  const query = (name: string) =>
    world.run(name, 'env', 'PGCONNECT_TIMEOUT=10', 'python3', '-c', POSTGRES_CLIENTS, 'with_psycopg', 'DATABASE_URL');

  const encrypted = await world.eventually('psycopg connects', () => query(SELECTED.app));
  expected(encrypted === 'True', `psycopg printed ${encrypted}, expected an encrypted connection`);
  const login = await world.run(SELECTED.app, 'python3', '-c', CLIENTS, 'with_url');
  expected(login === 'default writes', `redis-py printed ${login}`);
  const outcome = await query('unselected').catch(String);
  expected(/timeout|Connection refused/i.test(outcome), `a pod with other labels was not stopped: ${outcome}`);
  return { clients: 2, refusals: 1 };
}
