// Updates an installation of the release 2f5c2a9e, with a capture and backups, by one apply.
import { Server } from 'http';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { DEBEZIUM, serve } from '../../../systems/kafka/connect/plugin';
import { ConnectWorld } from '../../../systems/kafka/connect/world';
import { NAMESPACE } from '../declaration';
import { ReleasedCapture } from '../experiments';

const record = recorder('taken-over-capture', true);
let cluster: LocalCluster;
let world: ConnectWorld;
let released: ReleasedCapture;
let plugins: Server;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  plugins = await serve(DEBEZIUM);
  world = new ConnectWorld(cluster, NAMESPACE, 1);
  released = new ReleasedCapture(world);
  await record('install', () => released.install());
});
afterAll(async () => {
  plugins?.close();
  if (released) {
    released.table.replay.closed = true;
  }
  await world?.remove();
  cluster?.api.close();
});

describe('an installation of 2f5c2a9e', () => {
  test('is taken over, and its capture continues', () => record('take-over', () => released.takeOver()));

  test('has a backup that restores', () => record('old-backup', () => released.restore('old')));

  test('makes further backups that restore', () =>
    record('new-backup', async () => {
      await released.backUp();
      return released.restore('new');
    }));

  test('gets its NULLs from another snapshot', () => record('repair', () => released.repair()));
});
