import { App, Chart, Duration, Size } from 'cdk8s';
import {
  Accelerator,
  BestScore,
  Checkpoints,
  Jax,
  Kueue,
  Metrics,
  Network,
  Platform,
  Risk,
  Rule,
  Sweep,
  TrainingJob,
} from 'cdk8s-data';

const app = new App();
Platform.aks({ region: 'eastus', kubernetesVersion: '1.34' }).applyTo(app);
const chart = new Chart(app, 'training', { namespace: 'research' });

const common = {
  image: 'registry.example.com/forecast:3',
  framework: Jax.distributed({ nodes: 1 }),
  resources: { memory: { limit: Size.gibibytes(64) } },
  accelerators: Accelerator.nvidia({ perWorker: 1 }),
  // List the node labels and tolerations of your ResourceFlavors here, if they have any.
  queue: Kueue.existing({ version: '0.19.2', watches: ['research'] }).queue('research', { flavors: [] }),
};
const checkpoints = Checkpoints.claim('models', { every: Duration.minutes(10), takes: Duration.seconds(20) });

// 30 trials on spot nodes, eight at a time. Each may lose its node ten times.
const search = new TrainingJob(chart, 'search', {
  ...common,
  run: 'r1',
  command: ['python', 'train.py', '--lr={lr}', '--width={width}', '--seed={seed}'],
  sweep: Sweep.grid(
    { lr: ['1e-2', '3e-3', '1e-3', '3e-4', '1e-4'], width: ['256', '512', '1024'], seed: ['1', '2'] },
    { atOnce: 8, maxFailed: 10, trialDeadline: Duration.hours(6), best: BestScore.LOWEST },
  ),
  spot: true,
  interruptions: 10,
  countEvictions: true,
  checkpoints,
});

// The evaluation reads the best trial from $AFTER_CHECKPOINT_DIR/ranking. It holds no GPU until the sweep has ended.
new TrainingJob(chart, 'evaluation', {
  ...common,
  run: 'r1',
  command: ['python', 'evaluate.py'],
  after: search,
  acceptedRisks: [Risk.accept(Rule.CHECKPOINT_DURABLE, 'the evaluation takes a few minutes')],
});

// Four nodes with InfiniBand train every night. A trainer that hangs restarts from its checkpoint. The time in the queue does not count for the deadline.
new TrainingJob(chart, 'nightly', {
  ...common,
  run: 'r1',
  framework: Jax.distributed({ nodes: 4 }),
  command: ['python', 'train.py'],
  resources: { memory: { limit: Size.gibibytes(800) } },
  accelerators: Accelerator.nvidia({ perWorker: 8 }),
  network: Network.rdma({ resource: 'rdma/ib', perWorker: 8 }),
  schedule: '0 2 * * *',
  deadline: Duration.hours(20),
  stalledAfter: Duration.minutes(30), // the trainer touches $PROGRESS_FILE after each step
  checkpoints,
  metrics: Metrics.ofSystem({ dashboard: true }),
});

app.synth();
