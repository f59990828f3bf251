import { App, Chart, Duration } from 'cdk8s';
import {
  Delivery,
  Failure,
  FlinkApplication,
  FlinkVersion,
  ObjectStore,
  Platform,
  Sink,
  Source,
  StreamProcessor,
} from 'cdk8s-data';

const app = new App();
Platform.eks({ region: 'eu-central-1', kubernetesVersion: '1.34', storageClass: 'gp3' }).applyTo(app);
const chart = new Chart(app, 'fraud', { namespace: 'streams' });

// A JobManager with a standby, and three TaskManagers with two slots each. The sensors can be read again, and repeated writes to the ledger have no effect.
new StreamProcessor(chart, 'fraud', {
  application: FlinkApplication.jar({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/fraud:1.0',
    jar: 'local:///opt/flink/usrlib/fraud.jar',
    entryClass: 'shop.Fraud',
    arguments: ['--threshold', '100'],
    slotsPerWorker: 2,
  }),
  parallelism: 6,
  // Raise it with each change. The job then continues from its last checkpoint.
  release: '1.0',
  pods: { secretVariables: [{ name: 'LEDGER_PASSWORD', secretName: 'ledger', key: 'password' }] },
  state: ObjectStore.s3({
    bucket: 'shop-flink',
    region: 'eu-central-1',
    roleArn: 'arn:aws:iam::111122223333:role/fraud',
  }),
  checkpointEvery: Duration.minutes(1),
  reads: [Source.external('sensors')],
  writes: [Sink.idempotent(Sink.external('ledger'))],
  guarantees: { survives: Failure.NODE, delivery: Delivery.EXACTLY_ONCE, recoveryPoint: Duration.minutes(1) },
});

app.synth();
