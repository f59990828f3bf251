// Tests the loss of the Kubernetes cluster: all objects are gone, the store and possibly the volumes remain, and the
// same manifests are applied.
import { readdirSync } from 'fs';
import { join } from 'path';
import { archiveAll, backupFolder, firstBackup } from './backups';
import { runCommands } from '../../../../harness/documented';
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { loseObjects } from '../../../../harness/lost-cluster';
import { Figures, seconds } from '../../../../harness/record';
import { CLUSTER, DATABASE, Declaration, declare, INSPECTOR } from '../declaration';
import { API_VERSION, CloudNativePgWorld, HEALING_SECONDS } from '../world';

const OWN_OBJECTS = `cnpg.io/cluster=${CLUSTER}`;
const SETUP_PODS = 'app.kubernetes.io/component=setup';

async function instancesAreGone(world: CloudNativePgWorld): Promise<void> {
  for (const kind of ['Pod', 'PersistentVolumeClaim', 'Secret']) {
    await world.api.until(
      `no ${kind} of the cluster is left`,
      world.of(kind, 'v1', OWN_OBJECTS),
      (all) => all.length === 0,
      HEALING_SECONDS,
    );
  }
}

/** Only the volumes of the claims are retained. */
async function loseCluster(world: CloudNativePgWorld): Promise<void> {
  await loseObjects(world.api, world.namespace, declare(world.declaration));
  world.api.run('delete', '-n', world.namespace, 'pvc,services', '-l', OWN_OBJECTS);
  await instancesAreGone(world);
}

/** Waits until the log of one of the pods matches, and returns it. */
export async function logged(world: CloudNativePgWorld, labels: string, pattern: RegExp): Promise<string> {
  let log = '';
  for (
    const end = Date.now() + HEALING_SECONDS * 1000;
    !pattern.test(log);
    await new Promise((go) => setTimeout(go, 3000))
  ) {
    expected(Date.now() < end, `no log of ${labels} matches ${pattern}: ${log.slice(-1000)}`);
    log = world.api.run('logs', '-n', world.namespace, '--selector', labels, '--all-containers', '--tail=-1').out;
  }
  return log;
}

async function hasNotes(world: CloudNativePgWorld, ...notes: string[]): Promise<void> {
  const rows = await world.client(INSPECTOR).query('SELECT note FROM notes ORDER BY id');
  expected(rows.join() === notes.join(), `the rows: got ${rows}, expected ${notes}`);
}

/** Adds a row that is in the archive of the log, but in no full backup. */
async function addNote(world: CloudNativePgWorld, note: string): Promise<void> {
  await firstBackup(world);
  await world
    .client(INSPECTOR)
    .query(`CREATE TABLE IF NOT EXISTS notes (id serial, note text); INSERT INTO notes (note) VALUES ('${note}')`);
  await archiveAll(world);
}

export async function installWithBackup(world: CloudNativePgWorld): Promise<Figures> {
  const ready = await seconds(() => world.install());
  await addNote(world, 'first');
  return { ready };
}

/** Waits until Barman's session waits in its call of pg_backup_start, or a backup has ended. */
async function backupIsTried(world: CloudNativePgWorld): Promise<void> {
  const waiting =
    "SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'barman%' AND wait_event = 'PgSleep'";
  for (
    const end = Date.now() + HEALING_SECONDS * 1000;
    (await world.sql(await world.primary(), waiting)) === '0';
    await new Promise((go) => setTimeout(go, 2000))
  ) {
    const backups = await world.api.list(world.of('Backup', API_VERSION));
    if (backups.some(({ status }) => ['completed', 'failed'].includes(status?.phase))) {
      return;
    }
    expected(Date.now() < end, 'no backup was started');
  }
}

/** The client's password is restored, as Velero would do, so that only the server can refuse it. */
export async function loseClusterAndVolume(world: CloudNativePgWorld): Promise<Figures> {
  const { api, namespace } = world;
  const backups = () => readdirSync(join(backupFolder(world), 'base')).join(),
    before = backups();
  const {
    metadata: { name, labels },
    type,
    data,
  } = (await api.get('v1', 'Secret', `${CLUSTER}-${INSPECTOR}-password`, namespace))!;
  await loseCluster(world);
  await api.applyAll([{ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace, labels }, type, data }]);
  const rejectedAfter = await seconds(async () => {
    await world.apply(world.declaration);
    await world.healthy();
    await api.until(
      'the operator has created the database',
      world.of('Database', API_VERSION),
      (all) => all.some(({ status }) => status?.applied),
      HEALING_SECONDS,
    );
    await backupIsTried(world);
  });
  const { code, err } = await world.client(INSPECTOR).attempt('SELECT 1');
  const faults = [
    ...(code === 0 ? [`the client has logged in to the empty database ${DATABASE}`] : []),
    ...(backups() === before ? [] : ['the newest backup in the store is one of the empty cluster']),
  ];
  expected(faults.length === 0, faults.join('; '));
  expected(err.includes('read the log of its setup Job'), `the client's error names no next step: ${err}`);
  await logged(world, SETUP_PODS, /refused: the cluster is new and empty/);
  await logged(world, OWN_OBJECTS, /Expected empty archive/);
  return { rejectedAfter };
}

/** Runs the command in the log of the setup Job, and applies the program that the log asks for. */
export async function followAdvice(world: CloudNativePgWorld, restoring: Declaration): Promise<Figures> {
  const log = await logged(world, SETUP_PODS, /run kubectl delete/);
  await runCommands(world.local, /run (kubectl delete [^,]+,[^,]+), which/.exec(log)![1]);
  await instancesAreGone(world);
  const restoredAfter = await seconds(async () => {
    await world.apply(restoring);
    await world.healthy();
    await world.setUp();
  });
  await hasNotes(world, 'first');
  await addNote(world, 'after the restore');
  return { restoredAfter };
}

/** The program still restores from the first path, although the cluster has later rows in its own. */
export async function loseClusterWithForgottenRestore(world: CloudNativePgWorld): Promise<Figures> {
  await loseCluster(world);
  const rejectedAfter = await seconds(async () => {
    await world.apply(world.declaration);
    await logged(world, `job-name=${CLUSTER}-1-full-recovery`, /Expected empty archive/);
  });
  await logged(world, SETUP_PODS, /shop-1-full-recovery fails with 'Expected empty archive'.* write restore: /);
  expected((await world.instances()).length === 0, 'an instance was started from the older backup');
  return { rejectedAfter };
}

/** Creates a claim with its former volume, and with only those labels that docs/postgresql/cloudnative-pg.md lists. */
async function restoreClaim(
  { api, namespace }: CloudNativePgWorld,
  { metadata: { name }, spec }: KubeObject,
  primary: string,
): Promise<void> {
  const labels = {
    'cnpg.io/cluster': CLUSTER,
    'cnpg.io/instanceName': name,
    'cnpg.io/pvcRole': 'PG_DATA',
    ...(name === primary && { 'cnpg.io/instanceRole': 'primary' }),
  };
  const annotations = { 'cnpg.io/nodeSerial': name.slice(CLUSTER.length + 1) };
  await api.patch(
    { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: spec.volumeName } },
    { spec: { claimRef: null } },
  );
  await api.applyAll([
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace, labels, annotations }, spec },
  ]);
}

/** The witness gets a new password and a new authority. */
export async function loseClusterButVolumes(world: CloudNativePgWorld): Promise<Figures> {
  const claims = await world.api.list(world.of('PersistentVolumeClaim', 'v1', OWN_OBJECTS));
  const primary = (await world.primary()).metadata.name,
    began = Date.now();
  await loseCluster(world);
  for (const claim of claims) {
    await restoreClaim(world, claim, primary);
  }
  const ready = await seconds(async () => {
    await world.apply(world.declaration);
    await world.healthy();
    await world.setUp();
  });
  const { acknowledged, lost } = await world.writer.judge(began);
  await archiveAll(world);
  return { acknowledged, lost, ready };
}
