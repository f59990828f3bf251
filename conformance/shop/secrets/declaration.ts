// Clients of CloudNativePG and Kafka that get Secrets or a bundle of authorities. They use only the public API of the
// library.
import { App, Chart, Duration } from 'cdk8s';
import { BasicAuthSecret } from 'cdk8s-plus-27';
import { CLOUDNATIVE_PG_VERSION } from '../../harness/artifacts';
import { ZONES } from '../../harness/cluster/zones';
import { KubeObject } from '../../harness/kubernetes/api';
import { WEB_IMAGE } from '../../images/shop/recipe';
import { OPERATOR_NAMESPACE } from '../../systems/postgresql/cloudnative-pg/declaration';
import { idle, ONE_NODE, sized } from '../options/declaration';
import { SPECIAL_PASSWORD } from '../world';
import {
  CloudNativePg,
  Jax,
  KafkaAuthentication,
  KafkaCluster,
  KafkaVersion,
  Platform,
  PostgresCluster,
  PostgresVersion,
  Risk,
  Rule,
  SecretSync,
  TrainingJob,
} from 'cdk8s-data';

export const NAMESPACE = 'grant-secrets';
export const OTHER_NAMESPACE = 'grant-secrets-finance';

/** Fails unless the bundle, which is Python's only file of authorities here, verifies both servers. */
const VERIFY_BOTH = `
import os, socket, ssl, time, psycopg
for attempt in range(120):
    try:
        psycopg.connect(sslrootcert=os.environ["SSL_CERT_FILE"])
        host = "events.${NAMESPACE}.svc"
        ssl.create_default_context().wrap_socket(socket.create_connection((host, 9092)), server_hostname=host)
        break
    except (OSError, psycopg.OperationalError) as error:
        print(error, flush=True)
        time.sleep(2)
else:
    raise SystemExit(1)
`;

/** Returns the synthesized manifests of both namespaces. */
export function declare(): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'secrets', { namespace: NAMESPACE });
  const finance = new Chart(app, 'finance', { namespace: OTHER_NAMESPACE });
  const wiki = idle(chart, 'wiki', WEB_IMAGE);

  const db = new PostgresCluster(chart, 'db', {
    ...ONE_NODE,
    version: PostgresVersion.V17,
    resources: sized(512),
    operator: CloudNativePg.existing({
      version: CLOUDNATIVE_PG_VERSION,
      namespaceName: OPERATOR_NAMESPACE,
      watches: [NAMESPACE],
    }),
    secretSync: SecretSync.externalSecrets(),
  });
  const pages = db.addDatabase('pages');
  const passwordSecret = new BasicAuthSecret(chart, 'chosen', {
    metadata: { name: 'chosen', labels: { 'cnpg.io/reload': 'true' } },
    username: 'wiki',
    password: SPECIAL_PASSWORD,
  });
  pages.grantRead(wiki, { user: db.addUser('wiki', { passwordSecret }), url: 'DATABASE_URL' });
  pages.grantRead(idle(finance, 'ledger', WEB_IMAGE), { url: 'DATABASE_URL' });

  const events = new KafkaCluster(chart, 'events', {
    ...ONE_NODE,
    version: KafkaVersion.V4_3_1,
    resources: sized(768),
    controllerResources: sized(768),
  });
  const edits = events.addTopic('edits', { partitions: 1 });
  edits.grantProduce(wiki, {
    user: events.addUser('wiki', { authentication: KafkaAuthentication.scram() }),
    secret: { name: 'wiki-kafka', keys: { login: '{host}:{port} {username} {caFile} {password}' } },
  });

  const training = new TrainingJob(chart, 'verifier', {
    run: 'r1',
    deadline: Duration.minutes(10),
    framework: Jax.distributed({ nodes: 1 }),
    image: WEB_IMAGE,
    command: ['python3', '-c', VERIFY_BOTH],
    resources: sized(256),
    acceptedRisks: [Risk.accept(Rule.CHECKPOINT_DURABLE, 'it has no state')],
  });
  pages.grantRead(training, { caBundle: { variable: 'SSL_CERT_FILE' } });
  edits.grantProduce(training);
  return [...chart.toJson(), ...finance.toJson()];
}
