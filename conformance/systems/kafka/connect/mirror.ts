// The experiments with a mirror. The records are numbers, each with itself as the key.
import { COUNTING_GROUP, EVENTS, MIRRORED, MOVING_GROUP, READER, SOURCE, SOURCE_CLIENT } from './declaration';
import { ConnectWorld, PATIENCE_SECONDS } from './world';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';

export const RECORDS = 3000;
const READ_AT_SOURCE = 1200;
/** A consumer has read everything when no record arrives for this time. */
const UNTIL_QUIET = ['--timeout-ms', '15000'];

/** Runs a command in a workload with Kafka's tools, and returns its lines. */
async function run(world: ConnectWorld, client: string, command: string[]): Promise<string[]> {
  const [
    {
      metadata: { name },
    },
  ] = await world.pods(client);
  const { code, out, err } = await world.api.exec(world.namespace, name, client, command, PATIENCE_SECONDS);
  if (code !== 0) {
    throw new Error(`${command.join(' ')}: ${out.slice(-500)}${err.slice(-1500)}`);
  }
  return out.split('\n');
}

async function read(world: ConnectWorld, cluster: string, group: string, options: string[]): Promise<number[]> {
  const lines = await run(
    world,
    cluster === SOURCE ? SOURCE_CLIENT : READER,
    world.consumer(cluster, MIRRORED, group, ...options),
  );
  return lines.filter((line) => /^\d+$/.test(line)).map(Number);
}

/** Whether the target has a position of the moving group that is not the beginning. */
async function hasPosition(world: ConnectWorld): Promise<boolean> {
  const lines = await run(world, READER, world.tool('consumer-groups', EVENTS, '--describe', '--group', MOVING_GROUP));
  return lines.map((line) => line.split(/ +/)).some(([, topic, , offset]) => topic === MIRRORED && Number(offset) > 0);
}

/** The reader of a mirrored topic, which begins at the source and ends at the target. */
export class MovingReader {
  private atSource: number[] = [];

  public constructor(private readonly world: ConnectWorld) {}

  /** Writes all records to the source, and reads some of them there. The target must get each once. */
  public async copy(): Promise<Figures> {
    const { world } = this;
    const producer = world.tool(
      'console-producer',
      SOURCE,
      '--topic',
      MIRRORED,
      '--reader-property',
      'parse.key=true',
      '--reader-property',
      'key.separator=:',
    );
    await run(world, SOURCE_CLIENT, ['bash', '-c', `seq ${RECORDS} | sed 's/.*/&:&/' | "$@"`, 'produce', ...producer]);
    this.atSource = await read(world, SOURCE, MOVING_GROUP, ['--max-messages', String(READ_AT_SOURCE)]);
    const copied = new Set(await read(world, EVENTS, COUNTING_GROUP, ['--max-messages', String(RECORDS)]));
    expected(copied.size === RECORDS, `the first ${RECORDS} records of the copy have ${copied.size} different numbers`);
    return { records: RECORDS };
  }

  /**
   * Kills the source for good after the group's position was copied. The group must get all other records at the
   * target, without starting again.
   */
  public async loseSource(): Promise<Figures> {
    const { world, atSource } = this,
      { api, namespace } = world;
    await world.until('the target has the position of the group', () => hasPosition(world));
    const [broker] = await world.pods(`${SOURCE}-broker`);
    await api.delete(
      { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: `${SOURCE}-broker`, namespace } },
      { propagationPolicy: 'Orphan' },
    );
    world.cluster.killContainer(broker, 'broker');
    await api.delete({ ...broker, apiVersion: 'v1', kind: 'Pod' }, { gracePeriodSeconds: 0 });

    const atTarget = await read(world, EVENTS, MOVING_GROUP, UNTIL_QUIET);
    const missed = RECORDS - new Set([...atSource, ...atTarget]).size;
    const repeated = atSource.length + atTarget.length - (RECORDS - missed);
    expected(missed === 0, `the reader has missed ${missed} records`);
    expected(repeated < atSource.length, 'the reader has started again at the beginning');
    return { readAtSource: atSource.length, readAtTarget: atTarget.length, missed, readTwice: repeated };
  }
}
