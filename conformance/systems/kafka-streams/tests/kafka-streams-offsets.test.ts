// A Kafka Streams program never adds its input to its stores a second time. It needs no cluster.
import { waitFor } from '../../../advice/processes';
import { recorder } from '../../../harness/record';
import { APPLICATION_ID } from '../offsets/declaration';
import { CountingWorld } from '../offsets/world';
import { Delivery } from 'cdk8s-data';

const ORDERS = 100;
const ONCE = { delivery: Delivery.EXACTLY_ONCE };
const NEW = { code: 0, out: expect.stringContaining('has no state yet') };
const KNOWN = { code: 0, out: expect.stringContaining('Kafka has the consumer group') };
const FILLED_CHANGELOG = { code: 1, err: expect.stringContaining('Kafka has lost the offsets') };

const record = recorder('kafka-streams-offsets', true);
const world = new CountingWorld();

beforeAll(() => world.start());
afterAll(() => world.close());

/** Starts the program, and stops it when it has read all orders. */
async function count(): Promise<number> {
  await world.startProgram(ONCE);
  const orders = await world.countOrders();
  await world.stopProgram();
  return orders;
}

async function setOffsetsRetention(minutes: number): Promise<void> {
  world.kafka.settings.set('offsets.retention.minutes', String(minutes));
  await world.kafka.rollingRestart();
}

const deleteGroup = () => world.kafka.tool(`kafka-consumer-groups.sh --delete --group ${APPLICATION_ID}`);

test('a program starts for the first time, and again after a crash before its first commit', () =>
  record('first-start', async () => {
    await world.writeOrders(ORDERS);
    expect(await world.check(ONCE)).toMatchObject(NEW);
    await world.startProgram({ ...ONCE, commitsLate: true });
    const endOffset = `kafka-get-offsets.sh --topic ${APPLICATION_ID}-counts-changelog`;
    await waitFor('the changelog has records', async () => (await world.kafka.tool(endOffset)).endsWith(`:${ORDERS}`));
    await world.stopProgram('SIGKILL');
    await world.waitForGroup(/NotFound/);
    expect(await world.check(ONCE)).toMatchObject(NEW);
    expect(await count()).toBe(ORDERS);
    expect(await world.check(ONCE)).toMatchObject(KNOWN);
    return { records: ORDERS };
  }));

test('after its offsets have expired, it is refused until they are set to the time of its stop', () =>
  record('expired', async () => {
    const stopped = new Date().toISOString();
    await setOffsetsRetention(1);
    await world.waitForGroup(/NotFound/);
    await setOffsetsRetention(60);
    const refusal = await world.check(ONCE);
    expect(refusal).toMatchObject(FILLED_CHANGELOG);
    await world.follow(refusal, 'kafka-consumer-groups.sh', stopped);
    expect(await world.check(ONCE)).toMatchObject(KNOWN);
    expect(await count()).toBe(ORDERS);
    return { records: ORDERS };
  }));

test('control: without the check, it counts each order again after its group is deleted', () =>
  record('unchecked', async () => {
    await deleteGroup();
    // It has each order in its store, and reads it again from the repartition topic and from the input.
    expect(await count()).toBe(3 * ORDERS);
    return { records: 3 * ORDERS };
  }));

test('after its group is deleted, it is refused until its internal topics and its volume are deleted', () =>
  record('reset', async () => {
    await deleteGroup();
    const refusal = await world.check(ONCE);
    expect(refusal).toMatchObject(FILLED_CHANGELOG);
    await world.follow(refusal, 'kafka-topics.sh');
    expect(await world.check(ONCE)).toMatchObject({ code: 1, err: expect.stringContaining('delete the PVC') });
    world.emptyVolume();
    expect(await world.check(ONCE)).toMatchObject(NEW);
    expect(await count()).toBe(ORDERS);
    return { records: ORDERS };
  }));
