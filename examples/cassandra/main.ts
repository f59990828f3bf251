import { App, Chart, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy, Volume } from 'cdk8s-plus-27';
import { CassandraCluster, CassandraVersion, DataStorage, Failure, Platform, PodSecurity } from 'cdk8s-data';

const app = new App();
Platform.onPrem({
  zones: ['zone-a', 'zone-b', 'zone-c'],
  kubernetesVersion: '1.34',
}).applyTo(app);
const chart = new Chart(app, 'cassandra', { namespace: 'shop' });

// Each zone is a rack and holds one copy of each row. For more room, write replicas: 6.
const users = new CassandraCluster(chart, 'users', {
  version: CassandraVersion.V5_0_9,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(200)),
  resources: { cpu: { request: Cpu.units(1) }, memory: { limit: Size.gibibytes(4) } },
  guarantees: { survives: Failure.ZONE },
  // In production, add guards: { rollout: true }, so that a change restarts no member while another is down.
});
const profiles = users.addKeyspace('profiles', {
  schema: ['CREATE TABLE IF NOT EXISTS visits (id timeuuid PRIMARY KEY)'],
});

// The grant gives the application a user, the CASSANDRA_* variables, a file for cqlsh and access through the network policy.
const shop = new Deployment(chart, 'shop', { replicas: 1, metadata: { name: 'shop' } });
shop.addContainer({
  name: 'shop',
  image: `docker.io/library/cassandra:${CassandraVersion.V5_0_9.version}`,
  imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
  command: [
    'bash',
    '-c',
    `export HOME=/tmp; trap exit TERM
while sleep 5; do
  cqlsh --cqlshrc "\${CASSANDRA_CA_FILE%/trust/*}/config/cqlshrc" -p "$CASSANDRA_PASSWORD" --insecure-password-without-warning -k "$CASSANDRA_KEYSPACE" \\
    -e "CONSISTENCY $CASSANDRA_CONSISTENCY; INSERT INTO visits (id) VALUES (now()); SELECT count(*) FROM visits"
done`,
  ],
  volumeMounts: [{ path: '/tmp', volume: Volume.fromEmptyDir(chart, 'tmp', 'tmp') }],
  resources: { memory: { request: Size.mebibytes(128), limit: Size.mebibytes(128) } },
  securityContext: { user: 1000, group: 1000 },
});
profiles.grantReadWrite(shop);

PodSecurity.restrict(shop);

app.synth();
