// One instance of PostgreSQL without an operator. A witness writes all the time, and each acknowledged row must be in
// the database afterwards.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { removeDisks, useDisks } from '../../../harness/cluster/disks';
import { recorder } from '../../../harness/record';
import { moveFromBitnami } from '../bitnami/move';
import { Backups } from '../experiments/backups';
import { drain, emptyDisk, kill, loseNode, otherMajor, restart } from '../experiments/failures';
import { certificates, defaults, extension, install, logins, renew } from '../experiments/installation';
import * as probes from '../experiments/probes';
import {
  changePassword,
  createDatabases,
  dataGrant,
  goBack,
  grants,
  reduceGrant,
  removeGrant,
  wrongInitSql,
} from '../experiments/rights';
import { PostgresWorld } from '../world';
import { MOVED, PROBED, READER, SHOP, VECTORS } from '../worlds';

let cluster: LocalCluster;
let world: PostgresWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('a cluster with clients', () => {
  const record = recorder('postgresql', true);
  let backups: Backups;

  beforeAll(() => {
    world = new PostgresWorld(cluster, SHOP);
    backups = new Backups(world);
  });
  afterAll(() => world.remove());

  test('is installed', () => record('install', () => install(world)));
  test('accepts only logins with a password over TLS', () => record('logins', () => logins(world)));
  test("accepts only the superuser's certificate for the superuser", () =>
    record('certificates', () => certificates(world)));
  test('has statistics, a limit of temporary files and the built-in locale', () =>
    record('defaults', () => defaults(world)));
  test('lets writers share tables, and readers only read', () => record('grants', () => grants(world)));
  test('locks out a removed user, even if an older Job runs again', () =>
    record('remove-grant', () => removeGrant(world)));
  test('returns to an earlier declaration without pruning', () => record('go-back', () => goBack(world)));
  test('ends the sessions of a writer that becomes a reader', () => record('reduce-grant', () => reduceGrant(world)));
  test('applies row-level security to a grant for data', () => record('data-grant', () => dataGrant(world)));
  test('lets a test runner create databases', () => record('create-databases', () => createDatabases(world)));
  test('sets up other databases despite a wrong initSql', () => record('wrong-init-sql', () => wrongInitSql(world)));
  test('takes a changed password', () => record('change-password', () => changePassword(world)));
  test('shows a renewed certificate without a restart', () => record('renew', () => renew(world)));
  test('keeps its rows when it is killed', () => record('kill', () => kill(world)));
  test('shuts down cleanly with open sessions', () => record('restart', () => restart(world)));
  test('does not block a drain', () => record('drain', () => drain(world)));
  test('keeps its rows when its node is lost', () => record('lose-node', () => loseNode(world)));
  test('refuses data of another major version', () => record('other-major', () => otherMajor(world)));
  test('makes a backup by its schedule', () =>
    record('backup', async () => {
      await backups.prepare();
      return backups.scheduled();
    }));
  test('deletes only its own expired backups', () => record('retention', () => backups.retention()));
  test('is restored into a new cluster', () => record('restore', () => backups.restore()));
  test('refuses an emptied volume', () => record('empty-disk', () => emptyDisk(world)));
  test('starts from its backup with initializeAgain', () =>
    record('initialize-again', () => backups.initializeAgain()));
  test('is restored from a backup of several parts', () => record('large-backup', () => backups.large()));
});

describe('the liveness probe', () => {
  const record = recorder('postgresql', true);

  beforeAll(async () => {
    world = new PostgresWorld(cluster, PROBED);
    useDisks(cluster.parts.folder, world.namespace);
    await world.settle();
    await world.writer.goesOn();
  });
  afterAll(async () => {
    await world.remove();
    removeDisks(cluster.parts.folder, world.namespace);
  });

  test('passes on a full disk', () => record('probe-full-disk', () => probes.fullDisk(world)));
  test('passes on a slow server', () => record('probe-slow', () => probes.slowServer(world)));
  test('passes while logins wait for a lock', () => record('probe-lock', () => probes.lockedCatalog(world)));
  test('passes at max_connections', () => record('probe-connections', () => probes.allConnectionsUsed(world)));
  test('passes during a long crash recovery', () => record('probe-recovery', () => probes.longRecovery(world)));
  test('restarts a frozen server', () => record('frozen', () => probes.frozen(world)));
  test('ends a frozen pod that is deleted', () => record('frozen-deleted', () => probes.frozenAndDeleted(world)));
  test('passes during a long restore', () => record('probe-restore', () => probes.longRestore(world)));
});

describe('a new cluster', () => {
  const record = recorder('postgresql', false);

  afterEach(() => world.remove());

  test('gets pgvector, and runs initSql once', () =>
    record('pgvector', () => extension((world = new PostgresWorld(cluster, VECTORS)))));

  test('gets the data of a Bitnami release', () =>
    record('from-bitnami', () => {
      world = new PostgresWorld(cluster, MOVED);
      return moveFromBitnami(cluster, {
        namespace: world.namespace,
        install: () => world.settle(),
        reader: world.client(READER),
      });
    }));
});
