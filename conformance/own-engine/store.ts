// An engine with users and passwords, written as docs/own-engine.md describes. It runs one server of Valkey.
import { App, Chart, Size, Testing } from 'cdk8s';
import { Deployment, ImagePullPolicy, Probe } from 'cdk8s-plus-27';
import { KubeObject } from '../harness/kubernetes/api';
import { VALKEY_IMAGE } from '../images/valkey/recipe';
import {
  Credentials,
  DataCluster,
  DataStorage,
  EngineRequest,
  EngineSpec,
  Failure,
  IClusterEngine,
  PodSecurity,
  PortAccess,
  Replication,
  Risk,
  Rule,
} from 'cdk8s-data';

export const STORE_NAMESPACE = 'own-users';

const SETTINGS = `port 0
tls-port 6379
tls-cert-file /tls/tls.crt
tls-key-file /tls/tls.key
tls-auth-clients no
dir /data
appendonly yes
aclfile /data/users.acl
`;

const FIRST_USERS = `[ -e /data/users.acl ] ||
  printf 'user default off\\nuser admin on >%s ~* &* +@all\\n' "$ADMIN_PASSWORD" > /data/users.acl`;

function setupScript({ host, clients }: EngineRequest): string {
  const putUsers = clients.map(
    ({ userName, readOnly, passwordFile }) =>
      `cli acl setuser ${userName} reset on ">$(< ${passwordFile})" '~*' +@read ${readOnly ? '' : '+@write'}`,
  );
  const kept = ['default', 'admin', ...clients.map(({ userName }) => userName)];
  return `cli() { valkey-cli -e -h ${host} --tls --cacert /tls/ca.crt --user admin "$@"; }
until cli ping; do sleep 1; done
${putUsers.join('\n')}
users=$(cli acl users)
for user in $users; do
  case $user in ${kept.join(' | ')}) ;; *) cli acl deluser "$user" ;; esac
done
cli acl save`;
}

class Store implements IClusterEngine {
  public describe(request: EngineRequest): EngineSpec {
    const image = VALKEY_IMAGE;
    const password = request.generatedPassword('admin');
    return {
      system: 'store',
      version: '1',
      runAsUser: 999,
      credentials: Credentials.PASSWORD,
      tlsPath: '/tls',
      statefulSets: [
        {
          name: 'server',
          initContainers: [
            { name: 'users', image, command: ['sh', '-c', FIRST_USERS], env: { ADMIN_PASSWORD: password } },
          ],
          container: {
            image,
            command: ['valkey-server', '/etc/store/store.conf'],
            files: { '/etc/store/store.conf': SETTINGS },
            resources: { memory: { limit: Size.mebibytes(128) } },
            readiness: Probe.fromTcpSocket(),
          },
          ports: [{ name: 'client', containerPort: 6379, access: PortAccess.CLIENTS }],
          dataPath: '/data',
          replication: Replication.none(),
        },
      ],
      setupJob: {
        image,
        command: ['bash', '-e', '/setup.sh'],
        env: { REDISCLI_AUTH: password },
        files: { '/setup.sh': setupScript(request) },
      },
    };
  }
}

/** Returns the manifests with these clients. The one named `reports` may only read. */
export function declareStore(...clients: string[]): KubeObject[] {
  const chart = new Chart(new App(), 'store', { namespace: STORE_NAMESPACE });
  const store = new DataCluster(chart, 'store', {
    engine: new Store(),
    replicas: 1,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    guarantees: { survives: Failure.NONE },
    acceptedRisks: [Risk.accept(Rule.WORKLOAD_RUNNABLE, 'it runs for minutes').limitedTo('certificate renewal')],
  });
  for (const name of clients) {
    const client = new Deployment(chart, name, { replicas: 1, metadata: { name } });
    client.addContainer({
      name,
      image: VALKEY_IMAGE,
      imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
      command: ['sleep', 'infinity'],
      resources: { memory: { limit: Size.mebibytes(64) } },
      securityContext: { user: 1000, group: 1000 },
    });
    store.admitClient(client, { readOnly: name === 'reports' });
    PodSecurity.restrict(client);
  }
  return Testing.synth(chart);
}
