// Tests changes of a topic: creating it, adding partitions, and changing settings. Removing partitions must be
// rejected.
import { Broken } from '../../../harness/guarantees/broken';
import { condition } from '../../../harness/kubernetes/status';
import { Figures } from '../../../harness/record';
import { OTHER_TOPIC } from '../declaration';
import { CONNECTED, KafkaWorld } from '../world';

interface Expected {
  readonly partitions: number;
  readonly retention?: string;
}

export async function topicLife(world: KafkaWorld): Promise<{ partitions: number }> {
  const first = world.declaration;
  await world.jobDone();
  await expectTopic(world, { partitions: 2 });

  await world.apply({ ...first, otherTopic: { partitions: 4, config: { 'retention.ms': '3600000' } } });
  if (condition(await world.jobDone(), 'Failed')) {
    throw new Broken('topics: adding partitions failed');
  }
  await expectTopic(world, { partitions: 4, retention: '3600000' });

  // A setting that is no longer declared returns to the default.
  await world.apply({ ...first, otherTopic: { partitions: 4 } });
  if (condition(await world.jobDone(), 'Failed')) {
    throw new Broken('topics: resetting a setting failed');
  }
  await expectTopic(world, { partitions: 4 });

  await world.apply({ ...first, otherTopic: { partitions: 3 } });
  if (!condition(await world.jobDone(), 'Failed')) {
    throw new Broken('topics: removing partitions was not rejected');
  }
  await expectTopic(world, { partitions: 4 });
  await world.apply({ ...first, otherTopic: { partitions: 4 } });
  return { partitions: 4 };
}

/** Declares a setting and reverts the commit. The Job of the first declaration has run before, and must run again. */
export async function revertSetting(world: KafkaWorld): Promise<Figures> {
  const first = world.declaration;
  await world.jobDone();
  await world.applyWithoutPruning({ ...first, otherTopic: { partitions: 2, config: { 'retention.ms': '3600000' } } });
  await world.jobDone();
  await expectTopic(world, { partitions: 2, retention: '3600000' });
  await world.applyWithoutPruning(first);
  await world.jobDone();
  await expectTopic(world, { partitions: 2 });
  return {};
}

async function expectTopic(world: KafkaWorld, expected: Expected): Promise<void> {
  const said = await world.admin(`kafka_tool 60 kafka-topics.sh ${CONNECTED} --describe --topic ${OTHER_TOPIC}`);
  const partitions = Number(/PartitionCount:\s*(\d+)/.exec(said.out)?.[1]);
  if (partitions !== expected.partitions) {
    throw new Broken(
      `topics: ${OTHER_TOPIC} has ${partitions} partitions, expected ${expected.partitions}: ${said.out}${said.err}`,
    );
  }
  const retention = /retention\.ms=(\d+)/.exec(said.out)?.[1];
  if (retention !== expected.retention) {
    throw new Broken(`topics: retention.ms is ${retention}, expected ${expected.retention}: ${said.out}`);
  }
}
