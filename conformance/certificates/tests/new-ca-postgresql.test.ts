// The CA of PostgreSQL is replaced with the commands of docs/tasks/credentials.md, while a client writes.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as postgresql from '../../systems/postgresql/experiments/new-ca';

const record = recorder('new-ca-postgresql', false);

let cluster: LocalCluster;
beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

test('PostgreSQL locks out the old key of its superuser', () => record('postgresql', () => postgresql.newCa(cluster)));
