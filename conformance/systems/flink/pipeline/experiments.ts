// The experiments with a pipeline. Each returns its measurements, or throws an error.
import { PipelineWorld } from './world';
import { Figures, secondsSince } from '../../../harness/record';
import { PATIENCE_SECONDS } from '../processor';

/** Installs Kafka, topics, users, permissions and the processor at once in an empty namespace. */
export async function install(world: PipelineWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply();
  await world.running(2 * PATIENCE_SECONDS); // Flink can only start after Kafka
  const running = secondsSince(began);
  await world.writer.goesOn(120);
  await world.ready('leader', 2);
  return { running, ...(await world.exactlyOnce()) };
}

/** Kills the process of a broker with SIGKILL. Writes and transactions continue on the other brokers. */
export async function killBroker(world: PipelineWorld): Promise<Figures> {
  await world.goesOn();
  const broker = await world.broker(0);
  world.cluster.killContainer(broker, 'broker');
  const began = Date.now();
  await world.goesOn();
  const resumedAfter = secondsSince(began);
  await world.brokersReady();
  return { resumedAfter, ...(await world.exactlyOnce()) };
}
