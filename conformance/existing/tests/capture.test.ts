// A capture from a server of PostgreSQL that the library did not create.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { capture } from '../capture/experiments';
import { PROVIDER } from '../postgresql/declaration';
import { Provider } from '../postgresql/provider';

const record = recorder('existing-capture', false);
let cluster: LocalCluster;
let provider: Provider;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  provider = await Provider.start(cluster.api, PROVIDER);
});
afterAll(async () => {
  await provider?.remove();
  cluster.api.close();
});

test('Debezium captures a table', () => record('postgresql-capture', () => capture(cluster, provider)));

test('the foreign application of PostgreSQL has noticed nothing', () => provider.askForeignApplication());
