// The CA of Kafka is replaced with the commands of docs/tasks/credentials.md, while a client writes.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as kafka from '../../systems/kafka/experiments/new-ca';

/** Three rolling restarts of six JVMs can take longer than the default. */
jest.setTimeout(3600_000);

const record = recorder('new-ca-kafka', false);

let cluster: LocalCluster;
beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

test('Kafka locks out the old key of its Job', () => record('kafka', () => kafka.newCa(cluster)));
