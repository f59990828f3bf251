// A short run of the systems that neither kafka-smoke nor the shop starts.
import { clusterOfThisRun, Ground } from '../../harness/ground';
import { recorder } from '../../harness/record';
import { World } from '../../shop/world';
import { CAPTURE, EVENTS, READER, WRITER } from '../../systems/kafka/connect/declaration';
import { DEBEZIUM, serve } from '../../systems/kafka/connect/plugin';
import { CQL_CLIENT, declareCapture, declareCassandra } from '../declaration';

/** The table begins with 100 rows. */
const ROWS = 101;

const record = recorder('images-smoke', false);
let ground: Ground;
let world: World | undefined;

beforeAll(async () => {
  ground = await clusterOfThisRun(0);
});
afterEach(() => world?.remove());
afterAll(() => ground?.api.close());

test('cqlsh writes and reads a row of Cassandra', () =>
  record('cassandra', async () => {
    const namespace = ground.namespace('cassandra');
    const ring = (world = new World(ground.api, namespace, declareCassandra(namespace)));
    await ring.apply();
    const script = `HOME=/tmp cqlsh --cqlshrc "\${CASSANDRA_CA_FILE%/trust/*}/config/cqlshrc" -k "$CASSANDRA_KEYSPACE" \\
      -p "$CASSANDRA_PASSWORD" --insecure-password-without-warning \\
      -e 'INSERT INTO visits (id) VALUES (4711); SELECT id FROM visits'`;
    await ring.complete('users-setup');
    expect(await ring.eventually('cqlsh logs in', () => ring.run(CQL_CLIENT, 'bash', '-c', script))).toContain('4711');
    return { rows: 1 };
  }));

test('a consumer reads the snapshot and a new row of a captured table', () =>
  record('capture', async () => {
    // The test cluster has no access to the internet.
    const server = ground.local && (await serve(DEBEZIUM));
    try {
      const namespace = ground.namespace('capture');
      const shop = (world = new World(ground.api, namespace, declareCapture(namespace, server ? [DEBEZIUM] : [])));
      await shop.apply();
      await shop.complete('connect-sync');
      await shop.run(WRITER, 'psql', '--command=INSERT INTO orders (amount) VALUES (47.11)');
      const records = await shop.run(
        READER,
        '/opt/kafka/bin/kafka-console-consumer.sh',
        `--bootstrap-server=${EVENTS}.${namespace}.svc:9092`,
        `--command-config=/etc/kafka/${EVENTS}/config/client.properties`,
        `--topic=${CAPTURE}.public.orders`,
        `--group=${CAPTURE}`,
        `--max-messages=${ROWS}`,
        '--timeout-ms=120000',
      );
      const ids = [...records.matchAll(/"after":\{"id":(\d+)/g)].map(([, id]) => id);
      expect(new Set(ids).size).toBe(ROWS);
      return { records: ROWS };
    } finally {
      server?.close();
    }
  }));
