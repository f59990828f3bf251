// The CA of Cassandra is replaced with the commands of docs/tasks/credentials.md, while a client writes.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as cassandra from '../../systems/cassandra/experiments/new-ca';

/** Three rolling restarts of a ring can take longer than the default. */
jest.setTimeout(3600_000);

const record = recorder('new-ca-cassandra', false);

let cluster: LocalCluster;
beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

test('Cassandra locks out the old key of its members', () => record('cassandra', () => cassandra.newCa(cluster)));
