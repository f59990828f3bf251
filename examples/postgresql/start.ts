import { App, Chart, Duration, Size } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import {
  CloudNativePg,
  DataStorage,
  Failure,
  Metrics,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresVersion,
} from 'cdk8s-data';

const app = new App();
const zones = ['eu-central-1a', 'eu-central-1b', 'eu-central-1c'];
Platform.eks({ region: 'eu-central-1', zones, storageClass: 'gp3', kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'shop', { namespace: 'shop' });
const store = ObjectStore.s3({ bucket: 'shop-backups', roleArn: 'arn:aws:iam::111122223333:role/shop-backups' });

const db = new PostgresCluster(chart, 'db', {
  version: PostgresVersion.V18,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(50)),
  guarantees: { survives: Failure.ZONE, recoveryPoint: Duration.minutes(10) },
  operator: CloudNativePg.existing({ version: '1.30.2' }),
  backup: { store, drill: {} },
  metrics: Metrics.ofSystem(),
});

const web = new Deployment(chart, 'web', { containers: [{ image: 'registry.example.com/web:1.0' }] });
db.addDatabase('orders').grantReadWrite(web);

app.synth();
