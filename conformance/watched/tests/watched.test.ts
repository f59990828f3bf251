// Each alert of PostgreSQL and Valkey fires in a real Prometheus for a real fault. The systems run at the same time,
// because both wait for a backup to age.
import { LocalCluster } from '../../harness/cluster/cluster';
import { Figures, recorder } from '../../harness/record';
import {
  allFired,
  backupAlerts,
  breakStore,
  dashboard,
  fillVolume,
  healthy,
  noPrimary,
  policies,
  volumeAlert,
} from '../common';
import { POSTGRES, VALKEY, WatchedSystem } from '../declaration';
import {
  failedSetup,
  postgresConnections,
  postgresRights,
  slots,
  stalledDisk,
  turnOff,
  turnOnPostgres,
} from '../postgresql';
import {
  endlessScript,
  failedUsersJob,
  fullMemory,
  replicaBehind,
  replicaDisconnected,
  replicaMissing,
  turnOnValkey,
  valkeyConnections,
  valkeyRights,
} from '../valkey';
import { WatchedWorld } from '../world';

type Step = (name: string, experiment: (world: WatchedWorld) => Promise<Figures> | Figures) => Promise<void>;
type Experiments = (world: WatchedWorld, step: Step) => Promise<void>;

let joined: Promise<LocalCluster> | undefined;
afterAll(async () => (await joined)?.api.close());

async function watch(name: string, system: WatchedSystem, port: number, experiments: Experiments): Promise<void> {
  const world = new WatchedWorld(await (joined ??= LocalCluster.join(process.env.CONFORMANCE_RUN!)), system, port);
  const record = recorder('watched', true);
  try {
    await world.install();
    await experiments(world, (step, experiment) => record(`${name}-${step}`, async () => experiment(world)));
  } finally {
    await world.remove();
  }
}

test.concurrent('PostgreSQL gets metrics without a restart, and each alert fires for its fault', () =>
  watch('postgresql', POSTGRES, 19090, async (world, step) => {
    const store = await breakStore(world);
    await step('on', turnOnPostgres);
    await step('healthy', healthy);
    await step('rights', postgresRights);
    await step('policies', policies);
    await step('slots', slots);
    await step('connections', postgresConnections);
    await fillVolume(world);
    await step('dashboard', dashboard);
    await step('volume', volumeAlert);
    await step('setup', failedSetup);
    await step('no-primary', noPrimary);
    await step('backups', () => backupAlerts(world, store));
    await step('stalled-disk', stalledDisk);
    await step('all', allFired);
    await step('off', turnOff);
  }));

test.concurrent('Valkey gets metrics and keeps its keys, and each alert fires for its fault', () =>
  watch('valkey', VALKEY, 19100, async (world, step) => {
    const store = await breakStore(world);
    await step('on', turnOnValkey);
    await step('healthy', healthy);
    await step('rights', valkeyRights);
    await step('policies', policies);
    await step('memory', fullMemory);
    await step('connections', valkeyConnections);
    await step('not-answering', endlessScript);
    await step('disconnected', replicaDisconnected);
    await fillVolume(world);
    await step('dashboard', dashboard);
    await step('setup', failedUsersJob);
    await step('behind', replicaBehind);
    await step('volume', volumeAlert);
    await step('missing', replicaMissing);
    await step('no-primary', noPrimary);
    await step('backups', () => backupAlerts(world, store));
    await step('all', allFired);
  }));
