import { App, Chart, Duration, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import {
  CloudNativePg,
  DataStorage,
  Failure,
  Metrics,
  ObjectStore,
  Platform,
  PodSecurity,
  PostgresCluster,
  PostgresVersion,
} from 'cdk8s-data';

const app = new App();
Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'postgresql', { namespace: 'shop' });

// A primary and two standbys, one in each zone. A commit waits for one standby, and the operator promotes a standby when the primary is lost.
const db = new PostgresCluster(chart, 'db', {
  version: PostgresVersion.V17,
  replicas: 3,
  storage: DataStorage.persistent(Size.gibibytes(2)),
  resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(512) } },
  guarantees: { survives: Failure.ZONE, recoveryPoint: Duration.minutes(5), recoveryTime: Duration.hours(1) },
  operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] }),
  backup: {
    store: ObjectStore.s3Compatible({
      endpoint: 'https://s3.example.com',
      bucket: 'shop-backups',
      secretName: 'backup-keys',
    }),
  },
  pooler: { replicas: 2 },
  metrics: Metrics.ofSystem(),
});

const orders = db.addDatabase('orders', { extensions: ['vector'] });

// The grants are the same as without an operator.
const [shop, report] = ['shop', 'report'].map(
  (name) =>
    new Deployment(chart, name, {
      metadata: { name },
      containers: [
        { name, image: `registry.example.com/${name}:1.0`, imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT },
      ],
    }),
);
orders.grantReadWrite(shop);
orders.grantRead(report);

PodSecurity.restrict(shop, report);

app.synth();
