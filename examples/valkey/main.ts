import { App, Chart, Size } from 'cdk8s';
import { Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import { Failure, Platform, PodSecurity, ValkeyCluster, ValkeyVersion } from 'cdk8s-data';

const app = new App();
Platform.onPrem({
  zones: ['zone-a', 'zone-b', 'zone-c'],
  kubernetesVersion: '1.34',
}).applyTo(app);
const chart = new Chart(app, 'valkey', { namespace: 'shop' });

// A cache without disks: a primary and two replicas, one in each zone. Add `storage` to keep the data when all pods stop.
const cache = new ValkeyCluster(chart, 'sessions', {
  version: ValkeyVersion.V8,
  replicas: 3,
  resources: { memory: { limit: Size.mebibytes(512) } },
  maxConnections: 1000,
  guarantees: { survives: Failure.ZONE },
});

// The application counts once a second. The grant gives it a user, the VALKEY_* variables and access through the network policy.
const shop = new Deployment(chart, 'shop', { replicas: 1, metadata: { name: 'shop' } });
shop.addContainer({
  name: 'shop',
  image: `docker.io/valkey/valkey:${ValkeyVersion.V8.version}`,
  imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
  command: [
    'bash',
    '-c',
    `export REDISCLI_AUTH=$VALKEY_PASSWORD; trap exit TERM
while sleep 1; do
  timeout 3 valkey-cli -h $VALKEY_HOST --tls --cacert $VALKEY_CA_FILE --user $VALKEY_USERNAME incr session:visits
done`,
  ],
  resources: { memory: { request: Size.mebibytes(32), limit: Size.mebibytes(32) } },
  securityContext: { user: 1000, group: 1000 },
});
cache.grantReadWrite(shop, { keys: 'session:*' });

PodSecurity.restrict(shop);

app.synth();
