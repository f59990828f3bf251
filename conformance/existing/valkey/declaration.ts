// Clients of the server in server.ts. They use only the public API of the library.
import { App, Chart } from 'cdk8s';
import { Pods, Secret } from 'cdk8s-plus-27';
import { CACHE_CA_FILE, SECRET, SELECTED } from './selected-pods';
import { HOST, PORT, REPORTER, TOKEN } from './server';
import { ZONES } from '../../harness/cluster/zones';
import { KubeObject } from '../../harness/kubernetes/api';
import { PUBLIC_ROOTS_IMAGE } from '../../images/public-roots/recipe';
import { MAILER_IMAGE, WEB_IMAGE } from '../../images/shop/recipe';
import { idle } from '../../shop/options/declaration';
import {
  DataServer,
  Platform,
  PodSecurity,
  PostgresCluster,
  PostgresVersion,
  Risk,
  Rule,
  SecretSync,
  ServerCa,
  SharedUser,
  UrlDialect,
  ValkeyCluster,
} from 'cdk8s-data';

export const NAMESPACE = 'existing-valkey';
export const OTHER_NAMESPACE = 'existing-finance';

/** The values that only the running server has. */
interface Server {
  readonly ca: string;
  readonly address: string;
}

const PLACEHOLDERS: Server = {
  ca: '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n',
  address: '10.0.8.4',
};

/** The Secret of the provider, and the policy of the platform. */
export function given(ca: string, token = TOKEN): KubeObject[] {
  const stringData = {
    'auth-token': token,
    'report.user': REPORTER.name,
    'report.password': REPORTER.password,
    'root.pem': ca,
    'master-password': 'for no client',
  };
  return [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'provided', namespace: NAMESPACE }, stringData },
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'deny-egress', namespace: NAMESPACE },
      spec: { podSelector: {}, policyTypes: ['Egress'] },
    },
  ];
}

/** Returns the synthesized manifests in the order of the file. */
export function declare({ ca, address }: Server = PLACEHOLDERS): KubeObject[] {
  const app = new App();
  Platform.onPrem({ zones: ZONES, kubernetesVersion: '1.34', egress: {} }).applyTo(app);
  const chart = new Chart(app, 'clients', { namespace: NAMESPACE });
  const forFinance = new Chart(app, 'for-finance', { namespace: OTHER_NAMESPACE });
  const secretSync = SecretSync.externalSecrets();
  const client = (name: string, image = WEB_IMAGE) => {
    const deployment = idle(chart, name, image);
    PodSecurity.restrict(deployment);
    return deployment;
  };
  const secret = Secret.fromSecretName(chart, 'provided', 'provided');
  const server = { host: HOST, port: PORT, login: { secret, passwordKey: 'auth-token' } };
  const withUrl = { url: 'REDIS_URL', urlDialect: UrlDialect.REDIS_PY };

  const cache = ValkeyCluster.existing(chart, 'cache', {
    ...server,
    ca: ServerCa.fromSecret(secret, 'root.pem'),
    acceptedRisks: [
      Risk.accept(Rule.SECURITY_LEAST_PRIVILEGE, 'shows that a copy has only its own keys').limitedTo(
        `Secret provided for ${OTHER_NAMESPACE}`,
      ),
    ],
    addresses: [`${address}/32`],
    secretSync,
  });
  cache.grantFullAccess(client('shop'), withUrl);
  const login = { secret, usernameKey: 'report.user', passwordKey: 'report.password' };
  const user = cache.addUser('report', { login });
  cache.grantRead(client('report'), { ...withUrl, keys: '*', user });
  cache.grantRead(idle(forFinance, 'audit', WEB_IMAGE), { keys: '*', user });

  const wiki = Pods.select(chart, 'wiki', { labels: SELECTED });
  cache.grantFullAccess(wiki, {
    urlDialect: UrlDialect.REDIS_PY,
    secret: { name: SECRET, keys: { REDIS_URL: '{url}' }, caFile: CACHE_CA_FILE },
  });
  const db = PostgresCluster.development(chart, 'db', { version: PostgresVersion.V17, secretSync });
  const database = db.addDatabase('wiki');
  database.grantRead(wiki, { secret: { name: SECRET, keys: { DATABASE_URL: '{url}' } } });
  void db.caSecretName; // creates the Secret with the CA, which the selected pods mount
  const shared = db.addUser('night-ledger');
  database.allowRead(shared);
  db.share(shared, forFinance);

  const asText = ValkeyCluster.existing(chart, 'as-text', { ...server, ca: ServerCa.fromPem(ca) });
  asText.grantFullAccess(client('blog'), withUrl);

  const roots = ValkeyCluster.existing(chart, 'roots', {
    ...server,
    ca: ServerCa.publicRoots(),
    scriptImage: PUBLIC_ROOTS_IMAGE,
  });
  roots.grantFullAccess(client('public'), withUrl);
  roots.grantFullAccess(client('mailer', MAILER_IMAGE), {
    url: 'REDIS_URL',
    caBundle: { variable: 'NODE_EXTRA_CA_CERTS' },
  });

  const any = DataServer.existing(chart, 'any', {
    ...server,
    system: 'other',
    login,
    ca: ServerCa.fromPem(ca),
    addresses: [`${address}/32`],
  });
  any.grantConnect(client('generic'), {
    environment: {
      REDIS_URL: 'rediss://{encodedUsername}:{encodedPassword}@{host}:{port}?ssl_ca_certs={caFile}',
      VALKEY_HOST: '{host}',
      VALKEY_PORT: '{port}',
      VALKEY_USERNAME: '{username}',
      VALKEY_PASSWORD: '{password}',
      VALKEY_CA_FILE: '{caFile}',
    },
  });

  const elsewhere = ValkeyCluster.existing(chart, 'elsewhere', {
    ...server,
    ca: ServerCa.fromPem(ca),
    addresses: ['192.0.2.0/24'],
  });
  elsewhere.grantFullAccess(client('misled'));
  return [...chart.toJson(), ...forFinance.toJson(), ...declareOtherProgram()];
}

function declareOtherProgram(): KubeObject[] {
  const chart = new Chart(new App(), 'finance', { namespace: OTHER_NAMESPACE });
  new SharedUser(chart, 'db', {
    system: 'postgresql',
    clusterName: 'db',
    clusterNamespace: NAMESPACE,
    userName: 'night-ledger',
  })
    .asPostgres()
    .addDatabase('wiki')
    .grantRead(idle(chart, 'ledger', WEB_IMAGE), { url: 'DATABASE_URL' });
  return chart.toJson();
}
