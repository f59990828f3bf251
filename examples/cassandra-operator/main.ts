import { App, Chart, Duration, Size } from 'cdk8s';
import { Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import {
  CassandraCluster,
  CassandraVersion,
  DataStorage,
  Failure,
  K8ssandraOperator,
  Metrics,
  ObjectStore,
  Platform,
  PodSecurity,
} from 'cdk8s-data';

const app = new App();
Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'cassandra', { namespace: 'shop' });

// Two members in each zone. Medusa takes a backup as often as the recovery point needs, and Reaper repairs each keyspace once a week.
const users = new CassandraCluster(chart, 'users', {
  version: CassandraVersion.V5_0_9,
  replicas: 6,
  storage: DataStorage.persistent(Size.gibibytes(200)),
  guarantees: { survives: Failure.ZONE, recoveryPoint: Duration.hours(8), recoveryTime: Duration.hours(2) },
  operator: K8ssandraOperator.existing({ version: '1.32.5', watches: ['shop'] }),
  backup: {
    store: ObjectStore.s3Compatible({
      endpoint: 'https://s3.example.com',
      bucket: 'shop-backups',
      secretName: 'backup-keys',
    }),
    speed: Size.mebibytes(50),
  },
  metrics: Metrics.ofSystem(),
});

// Keyspaces and grants are the same as without an operator.
const shop = new Deployment(chart, 'shop', {
  metadata: { name: 'shop' },
  containers: [
    { name: 'shop', image: 'registry.example.com/shop:1.0', imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT },
  ],
});
users.addKeyspace('profiles').grantReadWrite(shop);

PodSecurity.restrict(shop);

app.synth();
