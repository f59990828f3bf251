import { App, Chart, Size } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { CassandraCluster, CassandraVersion, DataStorage, Failure, Platform } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'shop' });

const users = new CassandraCluster(chart, 'users', {
  version: CassandraVersion.V5_0_9,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(200)),
  guarantees: { survives: Failure.ZONE },
  platform: Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }),
});
const shop = new Deployment(chart, 'shop', { containers: [{ image: 'registry.example.com/shop:1.0' }] });
users.addKeyspace('profiles').grantReadWrite(shop);

app.synth();
