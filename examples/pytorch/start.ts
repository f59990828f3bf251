import { App, Chart, Duration, Size } from 'cdk8s';
import { Accelerator, Checkpoints, ObjectStore, TrainingJob } from 'cdk8s-data';

const app = new App();
const chart = new Chart(app, 'mnist', { namespace: 'research' });

const bucket = ObjectStore.s3({ bucket: 'models' });
new TrainingJob(chart, 'mnist', {
  run: 'r1',
  image: 'registry.example.com/mnist:1',
  command: ['python', 'train.py', '--data=$(DATA_IMAGES)', '--output_dir=$(CHECKPOINT_DIR)'],
  resources: { memory: { limit: Size.gibibytes(64) } },
  accelerators: Accelerator.nvidia({ perWorker: 1 }),
  data: [{ name: 'images', store: bucket, folder: 'images' }],
  checkpoints: Checkpoints.store(bucket, { every: Duration.minutes(10), takes: Duration.seconds(40) }),
  localCopy: true,
  deadline: Duration.hours(12),
});

app.synth();
