import { App, Chart } from 'cdk8s';
import { FlinkApplication, FlinkVersion, ObjectStore, StreamProcessor } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'fraud', { namespace: 'streams' });

new StreamProcessor(chart, 'fraud', {
  application: FlinkApplication.jar({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/fraud:1.0',
    jar: 'local:///opt/flink/usrlib/fraud.jar',
  }),
  parallelism: 6,
  state: ObjectStore.s3({ bucket: 'shop-flink', path: 'production' }),
  release: '1',
});

app.synth();
