import { App, Chart, Duration } from 'cdk8s';
import { BatchJob, ObjectStore, SparkApplication, SparkVersion } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'report', { namespace: 'spark' });

new BatchJob(chart, 'report', {
  run: 'r1',
  application: SparkApplication.python({
    version: SparkVersion.V4_3_0,
    image: 'registry.example.com/report:1.0',
    file: 'local:///app/report.py',
  }),
  executors: 8,
  writes: [ObjectStore.s3({ bucket: 'shop-reports' })],
  deadline: Duration.hours(2),
});

app.synth();
