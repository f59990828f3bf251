// Debezium captures a table of an existing PostgreSQL, and the capture is removed.
import { CAPTURING, declareCapture } from './declaration';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Figures } from '../../harness/record';
import { CAPTURE, EVENTS, READER } from '../../systems/kafka/connect/declaration';
import { DEBEZIUM, serve } from '../../systems/kafka/connect/plugin';
import { ConnectWorld } from '../../systems/kafka/connect/world';
import { expectMatch } from '../postgresql/experiments';
import { Provider } from '../postgresql/provider';

export async function capture(cluster: LocalCluster, provider: Provider): Promise<Figures> {
  const world = new ConnectWorld(cluster, CAPTURING, 1);
  const plugins = await serve(DEBEZIUM);
  const objects = [provider.secretFor(CAPTURING), ...declareCapture()];
  const slots = (condition: string) =>
    provider.sql('stock', `SELECT slot_name FROM pg_replication_slots WHERE ${condition}`);
  try {
    await world.prepare(objects);
    await world.apply(objects);
    await provider.eventually('the connector reads its slot', async () => (await slots('active')) !== '');
    await provider.sql('stock', "INSERT INTO orders (note) VALUES ('after')", 'DELETE FROM orders WHERE id = 1');
    const [{ metadata }] = await world.pods(READER);
    const consumer = world.consumer(
      EVENTS,
      `${CAPTURE}.public.orders`,
      CAPTURE,
      '--max-messages=3',
      '--timeout-ms=200000',
    );
    const records = await world.api.output(CAPTURING, metadata.name, READER, consumer);
    const operations = [...records.matchAll(/"op":"(\w)"/g)].map(([, operation]) => operation);
    expectMatch(operations.join(''), /^rcd$/);
    expectMatch(await world.run('db-captures'), /all slots are safe/);

    const setup = declareCapture(false).filter((object) => /^db-setup/.test(object.metadata.name));
    await world.applyAndWait(setup);
    expectMatch(await slots('true'), /^cdk8s_data_crm$/);
    return { changes: operations.length };
  } finally {
    plugins.close();
    await world.remove();
  }
}
