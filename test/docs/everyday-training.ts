import { Chart, Duration, Size } from 'cdk8s';
import {
  Accelerator,
  BestScore,
  Checkpoints,
  ClaimAccess,
  Jax,
  Kueue,
  Network,
  ObjectStore,
  Platform,
  PyTorch,
  SharedVolume,
  Sweep,
  TensorFlow,
  TrainingJob,
} from '../../src';

/** Ten everyday jobs, written only with the names that the manual has. Each function returns its last job. */

const common = {
  run: 'r1',
  image: 'registry.example.com/train:1',
  command: ['python', 'train.py'],
  resources: { memory: { limit: Size.gibibytes(64) } },
};
const times = { every: Duration.minutes(10), takes: Duration.seconds(15) };
const team = SharedVolume.existing('team');
const queue = Kueue.existing({ version: '0.19.2', watches: ['research'] }).queue('research', { flavors: [] });
const eks = Platform.eks({ region: 'eu-central-1', storageClass: 'gp3', kubernetesVersion: '1.34' });
const gke = Platform.gke({ region: 'us-east5', kubernetesVersion: '1.34' });
const s3 = ObjectStore.s3({
  bucket: 'models',
  region: 'eu-central-1',
  roleArn: 'arn:aws:iam::111122223333:role/training',
});
const gcs = ObjectStore.gcs({ bucket: 'models', serviceAccount: 'training@project.iam.gserviceaccount.com' });
const oneGpu = Accelerator.nvidia({ perWorker: 1 });

const sixteenGpus = {
  ...common,
  framework: PyTorch.distributed({ nodes: 2, torchVersion: '2.13' }),
  accelerators: Accelerator.nvidia({ perWorker: 8 }),
  network: Network.efa({ instanceType: 'p5.48xlarge' }),
  checkpoints: Checkpoints.claim('team', times),
  platform: eks,
  queue,
};

export function huggingFace(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'tune', {
    ...common,
    accelerators: oneGpu,
    pods: { secretVariables: [{ name: 'HF_TOKEN', secretName: 'hugging-face', key: 'token' }] },
    checkpoints: Checkpoints.store(team, times),
    cache: team,
    output: team,
  });
}

export function fsdpWithEfa(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'fsdp', { ...sixteenGpus, command: ['torchrun', 'train.py'] });
}

export function accelerateWithDeepSpeed(chart: Chart): TrainingJob {
  const script =
    'exec accelerate launch --config_file $DATA_CONFIG/zero.yaml --deepspeed_multinode_launcher standard --num_machines $PET_NNODES' +
    ' --num_processes $((PET_NNODES * PET_NPROC_PER_NODE)) --machine_rank $PET_NODE_RANK --main_process_ip $PET_MASTER_ADDR' +
    ' --main_process_port $PET_MASTER_PORT --rdzv_conf $PET_RDZV_CONF train.py';
  return new TrainingJob(chart, 'zero', {
    ...sixteenGpus,
    command: ['sh', '-c', script],
    data: [{ name: 'config', store: team, folder: 'config' }],
  });
}

export function lightningWithWandb(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'lightning', {
    ...common,
    framework: PyTorch.distributed({ nodes: 1 }),
    command: ['torchrun', 'train.py'],
    accelerators: Accelerator.nvidia({ perWorker: 4 }),
    pods: { secretVariables: [{ name: 'WANDB_API_KEY', secretName: 'wandb', key: 'key' }] },
    checkpoints: Checkpoints.store(gcs, times),
    platform: gke,
  });
}

export function jaxOnTpus(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'jax', {
    ...common,
    framework: Jax.distributed({ nodes: 4 }),
    accelerators: Accelerator.tpu({ perWorker: 4, model: 'tpu-v6e-slice', topology: '4x4' }),
    checkpoints: Checkpoints.store(gcs, times),
    platform: gke,
    queue,
  });
}

export function tensorFlowOnAks(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'mnist', {
    ...common,
    framework: TensorFlow.multiWorker({ workers: 4 }),
    accelerators: oneGpu,
    network: Network.tcp(),
    checkpoints: Checkpoints.create(Size.gibibytes(100), { ...times, storageClass: 'azurefile-csi' }),
    platform: Platform.aks({ region: 'eastus', kubernetesVersion: '1.34' }),
    queue,
  });
}

export function sweepOnSpot(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'search', {
    ...common,
    command: ['python', 'train.py', '--lr={lr}'],
    sweep: Sweep.grid({ lr: ['1e-2', '1e-3', '1e-4'] }, { atOnce: 2, best: BestScore.LOWEST }),
    accelerators: oneGpu,
    spot: true,
    checkpoints: Checkpoints.claim('team', times),
    platform: eks,
  });
}

export function nightlyWithS3(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'nightly', {
    ...common,
    schedule: '0 3 * * *',
    deadline: Duration.hours(20),
    accelerators: oneGpu,
    data: [{ name: 'clicks', store: s3, folder: 'clicks' }],
    checkpoints: Checkpoints.store(s3, times),
    platform: eks,
  });
}

export function prepareTrainEvaluate(chart: Chart): TrainingJob {
  const step = { ...common, platform: eks };
  const prepare = new TrainingJob(chart, 'prepare', { ...step, command: ['python', 'prepare.py'], output: team });
  const data = [prepare.outputAs('tokens')];
  const checkpoints = Checkpoints.create(Size.gibibytes(100), { ...times, access: ClaimAccess.ONE_NODE });
  const train = new TrainingJob(chart, 'train', { ...step, accelerators: oneGpu, after: prepare, data, checkpoints });
  return new TrainingJob(chart, 'evaluate', {
    ...step,
    command: ['python', 'evaluate.py'],
    accelerators: oneGpu,
    after: train,
    data,
    output: team,
  });
}

export function spotWithScratch(chart: Chart): TrainingJob {
  return new TrainingJob(chart, 'video', {
    ...common,
    resources: { memory: { limit: Size.gibibytes(300) }, ephemeralStorage: { limit: Size.gibibytes(800) } },
    accelerators: oneGpu,
    spot: true,
    checkpoints: Checkpoints.store(s3, times),
    platform: eks,
  });
}
