import { App, Chart, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import { DataStorage, Failure, PodSecurity, PostgresCluster, PostgresVersion } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'postgresql', { namespace: 'shop' });

// One instance needs no operator. Nothing can take over while it is down, and the guarantees say so.
const db = new PostgresCluster(chart, 'db', {
  version: PostgresVersion.V17,
  replicas: 1,
  storage: DataStorage.persistent(Size.gibibytes(2)),
  resources: { cpu: { request: Cpu.millis(100) }, memory: { limit: Size.mebibytes(512) } },
  guarantees: { survives: Failure.NONE },
});

const orders = db.addDatabase('orders');

// The grant gives any cdk8s-plus workload a role, a random password, the PG* variables and access through the network policies.
const shop = new Deployment(new Chart(app, 'shop', { namespace: 'shop' }), 'shop', {
  replicas: 2,
  metadata: { name: 'shop' },
});
shop.addContainer({
  name: 'shop',
  image: 'registry.example.com/shop:1.0',
  imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
});
orders.grantReadWrite(shop);

PodSecurity.restrict(shop);

app.synth();
