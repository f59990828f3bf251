import { App, Chart, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import { Etcd } from './etcd';
import { DataCluster, DataStorage, Failure, Platform, PodSecurity } from 'cdk8s-data';

const app = new App();
Platform.onPrem({
  zones: ['zone-a', 'zone-b', 'zone-c'],
  kubernetesVersion: '1.34',
}).applyTo(app);
const chart = new Chart(app, 'own-engine', { namespace: 'own-engine' });

const kv = new DataCluster(chart, 'kv', {
  engine: new Etcd('3.6.4'),
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(8)),
  resources: { memory: { limit: Size.mebibytes(512) } },
  guarantees: { survives: Failure.ZONE },
});

// The application writes a key each second through etcd's JSON gateway, and prints the keys that were acknowledged.
const writer = new Deployment(chart, 'writer', { replicas: 1, metadata: { name: 'writer' } });
writer.addContainer({
  name: 'writer',
  image: 'docker.io/library/buildpack-deps:trixie-curl',
  imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
  command: [
    'bash',
    '-c',
    `trap exit TERM
while sleep 1; do
  key=visits/$EPOCHSECONDS
  encoded=$(printf %s "$key" | base64)
  curl --fail --silent --show-error --max-time 3 --output /dev/null \\
    --cacert "$ETCD_CA_FILE" --cert "$ETCD_CERT_FILE" --key "$ETCD_KEY_FILE" \\
    --data '{"key": "'"$encoded"'"}' "https://$ETCD_HOST:$ETCD_PORT/v3/kv/put" && echo "wrote $key"
done`,
  ],
  resources: { cpu: { request: Cpu.millis(100) }, memory: { request: Size.mebibytes(64), limit: Size.mebibytes(64) } },
  securityContext: { user: 1000, group: 1000 },
});
// It gets a certificate, the ETCD_* variables and access through the network policy.
kv.admitClient(writer);

PodSecurity.restrict(writer);

app.synth();
