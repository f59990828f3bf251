import { App } from 'cdk8s';
import { Airflow } from './airflow';
import { CloudNativePg, ObjectStore, Platform } from 'cdk8s-data';

const app = new App();
Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' }).applyTo(app);

new Airflow(app, 'airflow', {
  version: '3.4.1',
  operator: CloudNativePg.existing({ version: '1.30.2', watches: ['airflow'] }),
  backups: ObjectStore.s3Compatible({
    endpoint: 'https://s3.example.com',
    bucket: 'airflow-backups',
    secretName: 'backup-keys',
  }),
});

app.synth();
