// Changes versions, settings, certificates and disks of a running cluster. No message is lost, and writes continue.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { outside } from '../experiments/clients';
import { configureByRoll, configureLive, installOld, loseDisk, lower, renew, upgrade } from '../experiments/upkeep';
import { KafkaWorld } from '../world';
import { AGED, RENEWED } from '../worlds';

const record = recorder('kafka-upkeep', true);
let cluster: LocalCluster;
let world: KafkaWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new KafkaWorld(cluster.api, AGED);
});

afterAll(async () => {
  await world?.remove();
  cluster?.api.close();
});

describe('three brokers and controllers of an older version', () => {
  test('are installed', async () => {
    await record('install', () => installOld(world));
  });
  test('serve external clients through node ports, with one port for each broker', async () => {
    await record('outside', () => outside(world));
  });
  test('get newer binaries and metadata in one commit, and the metadata is upgraded after the last member', async () => {
    await record('upgrade', () => upgrade(world, RENEWED));
  });
  test('reject an older metadata version', async () => {
    await record('lower-metadata', () => lower(world, AGED.metadataVersion!));
  });
  test('change and reset a setting without a restart', async () => {
    await record('live-setting', () => configureLive(world, 'log.retention.ms', '86400000'));
  });
  test('restart one at a time for a setting that needs it', async () => {
    await record('rolled-setting', () => configureByRoll(world, 'num.io.threads', '4'));
  });
  test(
    'restart themselves for renewed certificates, one broker and one controller at a time',
    async () => {
      await record('renew', () => renew(world));
    },
    60 * 60 * 1000,
  ); // on a slow machine, the members wait for their next round of checks
  test.each(['broker', 'controller'] as const)('restore the data of a %s after its disk is lost', async (component) => {
    await record(`lose-disk-${component}`, () => loseDisk(cluster, world, component, 1));
  });
});
