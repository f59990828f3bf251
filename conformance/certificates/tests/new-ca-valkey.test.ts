// The CA of Valkey is replaced with the commands of docs/tasks/credentials.md, while a client writes.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as valkey from '../../systems/valkey/new-ca';

const record = recorder('new-ca-valkey', false);

let cluster: LocalCluster;
beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

test("Valkey's clients reject the old key of its servers", () => record('valkey', () => valkey.newCa(cluster)));
