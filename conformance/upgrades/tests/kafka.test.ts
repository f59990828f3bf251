// The installation of the newest Kafka, and the upgrade to it.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { KafkaWorld } from '../../systems/kafka/world';
import { NEW_KAFKA, OLDER_KAFKA } from '../kafka/declaration';
import * as kafka from '../kafka/experiments';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('the newest Kafka', () => {
  const record = recorder('upgrades-kafka', false);
  let world: KafkaWorld;

  afterEach(() => world.remove());

  test('is installed', () =>
    record('kafka-new', () => kafka.installNewest((world = new KafkaWorld(cluster.api, NEW_KAFKA)))));
  test('takes over the messages of the version before', () =>
    record('kafka-upgraded', () => kafka.upgradeToNewest((world = new KafkaWorld(cluster.api, OLDER_KAFKA)))));
});
