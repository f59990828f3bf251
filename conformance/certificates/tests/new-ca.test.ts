// The CA of each system is replaced with the commands of docs/certificates.md, while a client writes.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as cassandra from '../../systems/cassandra/experiments/new-ca';
import * as kafka from '../../systems/kafka/experiments/new-ca';
import * as operated from '../../systems/postgresql/cloudnative-pg/experiments/new-ca';
import { OperatorFixture } from '../../systems/postgresql/cloudnative-pg/fixture';
import { CloudNativePgWorld } from '../../systems/postgresql/cloudnative-pg/world';
import * as postgresql from '../../systems/postgresql/experiments/new-ca';
import * as valkey from '../../systems/valkey/new-ca';

/** Three rolling restarts of six JVMs can take longer than the default. */
jest.setTimeout(3600_000);

const record = recorder('new-ca', false);

describe('on built-in objects', () => {
  let cluster: LocalCluster;
  beforeAll(async () => {
    cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  });
  afterAll(() => cluster?.api.close());

  test('PostgreSQL locks out the old key of its superuser', () =>
    record('postgresql', () => postgresql.newCa(cluster)));

  test("Valkey's clients reject the old key of its servers", () => record('valkey', () => valkey.newCa(cluster)));

  test('Kafka locks out the old key of its Job', () => record('kafka', () => kafka.newCa(cluster)));

  test('Cassandra locks out the old key of its members', () => record('cassandra', () => cassandra.newCa(cluster)));
});

describe('on CloudNativePG', () => {
  const fixture = new OperatorFixture([operated.NEW_CA.namespace]);
  let world: CloudNativePgWorld;
  beforeAll(() => (world = fixture.addWorld(operated.NEW_CA)).install());

  test('clients reject the old key of the server', () => record('cloudnative-pg', () => operated.newServerCa(world)));

  test('the instances lock out the old key of the standbys', () =>
    record('cloudnative-pg-operator', () => operated.newOperatorCa(world)));
});
