import { App, Chart } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { ValkeyCluster, ValkeyVersion } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'shop', { namespace: 'shop' });

const cache = new ValkeyCluster(chart, 'sessions', { version: ValkeyVersion.V9, replicas: 3 });
const shop = new Deployment(chart, 'shop', { containers: [{ image: 'registry.example.com/shop:1.0' }] });
cache.grantReadWrite(shop, { keys: 'session:*' });

app.synth();
