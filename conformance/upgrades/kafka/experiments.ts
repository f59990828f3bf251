// Runs the newest Kafka, which the other suites don't, because the operators lack it. One broker and one controller
// keep that cheap.
import { NEWEST_KAFKA } from './declaration';
import { expected } from '../../harness/guarantees/broken';
import { condition } from '../../harness/kubernetes/status';
import { Figures } from '../../harness/record';
import { KafkaDeclaration } from '../../systems/kafka/declaration';
import { underLoad } from '../../systems/kafka/experiments/experiment';
import { install } from '../../systems/kafka/experiments/installation';
import { configureLive, expectMetadata } from '../../systems/kafka/experiments/upkeep';
import { KafkaWorld } from '../../systems/kafka/world';

async function jobSucceeds(world: KafkaWorld): Promise<void> {
  expected(!condition(await world.jobDone(), 'Failed'), `the Job ${world.jobName()} has failed`);
}

/** The Job creates topics, a password and ACLs with the tools of that version, and changes a setting. */
export async function installNewest(world: KafkaWorld): Promise<Figures> {
  const figures = await install(world);
  await jobSucceeds(world);
  return { ...figures, ...(await configureLive(world, 'log.retention.ms', '86400000')) };
}

/** Takes the two steps that `check` asks for. */
export async function upgradeToNewest(world: KafkaWorld): Promise<Figures> {
  await install(world);
  await jobSucceeds(world);
  const change = async (changes: Partial<KafkaDeclaration>) => {
    await world.apply({ ...world.declaration, ...changes });
    await world.rolled();
    await jobSucceeds(world);
  };
  return underLoad(world, { copiesSuffice: true }, async () => {
    await change({ version: NEWEST_KAFKA });
    await change({ metadataVersion: NEWEST_KAFKA.minor });
    await expectMetadata(world, NEWEST_KAFKA.minor);
  });
}
