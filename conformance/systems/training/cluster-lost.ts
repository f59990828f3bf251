// The experiments of the suite `cluster-lost-training`.
import { readdirSync, renameSync, rmSync } from 'fs';
import { join } from 'path';
import { declare, JOB, STEPS, TrainingDeclaration } from './declared';
import { interrupt } from './experiments';
import { PATIENCE_SECONDS, TrainingWorld } from './world';
import { expected } from '../../harness/guarantees/broken';
import { loseClaim, loseObjects } from '../../harness/lost-cluster';
import { poll } from '../../harness/poll';
import { Figures } from '../../harness/record';
import { JAX_IMAGE } from '../../images/jax/recipe';
import { AT } from '../../images/trainers';
import { Jax } from 'cdk8s-data';

const RUN = 'r1';

export const ON_CLAIM: TrainingDeclaration = {
  namespace: 'training-claim',
  framework: Jax.distributed({ nodes: 2 }),
  image: JAX_IMAGE,
  command: ['python3', `${AT}/train.py`],
};
export const IN_BUCKET: TrainingDeclaration = { ...ON_CLAIM, namespace: 'training-bucket', inBucket: true };

function lose({ api, namespace, declaration }: TrainingWorld): Promise<void> {
  return loseObjects(api, namespace, declare(declaration, RUN));
}

/**
 * A new Kubernetes cluster has another root CA, so the folder in the bucket belongs to another installation. The pods
 * must refuse it. Then the manual's steps follow: delete the owner's record and the Job.
 */
async function releaseFolder(world: TrainingWorld, bucket: string): Promise<void> {
  const { api, namespace } = world;
  const owners = join(bucket, JOB, `.${RUN}`, 'owners');
  const [owner] = readdirSync(owners);
  const former = owner.replace(/installation-\w+$/, 'installation-000000000000');
  renameSync(join(owners, owner), join(owners, former));
  await world.apply(RUN);
  const isRefused = async () => {
    const logs = (await world.pods()).map(({ metadata }) =>
      api.logs(namespace, metadata.name, 'start').catch(() => ''),
    );
    return (await Promise.all(logs)).some((log) => log.includes(`belongs to ${former}`));
  };
  await poll('a pod refuses the folder of the lost cluster', isRefused, { seconds: PATIENCE_SECONDS });
  await api.delete(world.job);
  await api.until('the pods are gone', world.selection, (pods) => pods.length === 0, PATIENCE_SECONDS);
  rmSync(join(owners, former));
}

/**
 * Loses the cluster after a checkpoint. The same manifests must continue from it, and end with the loss of an
 * undisturbed run.
 */
export function loseWhileTraining(world: TrainingWorld): Promise<Figures> {
  return interrupt(world, RUN, async () => {
    await lose(world);
    expected(
      world.checkpoints().at(-1)! < STEPS,
      'the run had ended before the loss, so the experiment proves nothing',
    );
    if (world.bucket) await releaseFolder(world, world.bucket);
    await world.apply(RUN);
  });
}

/** Loses the cluster after the run has ended. Its pods start again, and find the checkpoint of the last step. */
export async function loseAfterEnd(world: TrainingWorld): Promise<Figures> {
  await lose(world);
  await world.apply(RUN);
  const { begun } = await world.done();
  expected(begun === STEPS, `the finished run started again at step ${begun}, expected ${STEPS}`);
  return { begun };
}

/** Loses the claim too. The manifests create an empty one, so the run begins again. */
export async function loseWithClaim(world: TrainingWorld): Promise<Figures> {
  await lose(world);
  await loseClaim(world.api, world.namespace, `${JOB}-checkpoints`);
  const since = Date.now();
  await world.apply(RUN);
  const begun = await world.trains(since);
  expected(begun === 0, `the run started at step ${begun}, although its claim was deleted`);
  return { begun };
}
