// A job as researchers write it: the entry point of its image, and a fixed path for its files.
import * as fs from 'fs';
import * as path from 'path';
import { Duration, Size } from 'cdk8s';
import { volumeFolder } from '../../../harness/cluster/volumes';
import { expected } from '../../../harness/guarantees/broken';
import { Figures, seconds } from '../../../harness/record';
import { TORCHRUN_IMAGE } from '../../../images/torchrun/recipe';
import { AT } from '../../../images/trainers';
import { JOB, TrainingDeclaration } from '../declared';
import { TrainingWorld } from '../world';
import { Checkpoints, PyTorch } from 'cdk8s-data';

/** In the folder for its logs, torchrun creates one whose name begins with the ID of the rendezvous. */
const ARGS = ['--log-dir=/fsx/logs', '--rdzv-id=$(TRAINING_RUN)', `${AT}/pytorch_ddp.py`];
const NODES = 2;

function withCheckpointsAt(namespace: string, mountAt?: string): TrainingDeclaration {
  const options = { every: Duration.seconds(3), takes: Duration.seconds(2), mountAt };
  return {
    namespace,
    framework: PyTorch.distributed({ nodes: NODES }),
    image: TORCHRUN_IMAGE,
    command: [],
    environment: { STEP_SECONDS: '0' },
    props: { command: undefined, args: ARGS, attempts: 0, checkpoints: Checkpoints.create(Size.gibibytes(1), options) },
  };
}

export const AT_FSX = withCheckpointsAt('entry-point', '/fsx');
/** A negative control: the job of which synthesis warns. */
export const AT_DEFAULT_PATH = withCheckpointsAt('read-only-output');

export async function trainFromEntryPoint(world: TrainingWorld): Promise<Figures> {
  await world.apply('r1');
  const done = await seconds(async () => {
    const { world: processes } = await world.done();
    expected(processes === NODES, `${processes} of ${NODES} nodes trained together`);
  });
  const claim = await world.api.get('v1', 'PersistentVolumeClaim', `${JOB}-checkpoints`, world.namespace);
  const logs = fs.readdirSync(path.join(volumeFolder(world.local.parts.folder, claim!), 'logs'));
  const areNamedAfterRun = logs.length === NODES && logs.every((name) => name.startsWith('r1_'));
  expected(areNamedAfterRun, `the claim has the logs ${logs.join(', ')}`);
  return { done };
}
