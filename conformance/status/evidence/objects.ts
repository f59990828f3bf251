// Deletes objects of a healthy system, or never creates them.
import { declarePostgres, declareValkey } from './declaration';
import { EvidenceWorld } from './world';
import { run } from '../../../src/cli/status/cli';
import { hostOf } from '../../harness/commands';
import { runCommands } from '../../harness/documented';
import { expected } from '../../harness/guarantees/broken';
import { poll } from '../../harness/poll';
import { Figures, seconds } from '../../harness/record';
import { POSTGRES, VALKEY } from '../declaration';
import { PATIENCE_SECONDS } from '../world';

export async function deleteObjects(world: EvidenceWorld): Promise<Figures> {
  const objects = declarePostgres(world.namespace);
  await world.install(objects);
  await world.kubectl('delete statefulset db-server');
  const lacksServer = [/^db +PostgreSQL +down/m, /the StatefulSet db-server does not exist/];
  const { named } = await world.failsWith([], ...lacksServer);
  await world.failsWith([POSTGRES, '--wait', '1s'], ...lacksServer);
  await world.install(objects);
  await world.kubectl('delete service/db-rw configmap/db-server certificate/db-server serviceaccount/db-server');
  const others = ['Service db-rw', 'ConfigMap db-server', 'Certificate db-server', 'ServiceAccount db-server'];
  await world.failsWith([], /^db .* down /m, ...others.map((name) => new RegExp(`the ${name} does not exist`)));
  return { named, mended: await seconds(() => world.install(objects)) };
}

/** Uninstalls all but the Jobs, as `kubectl delete` does with those of earlier declarations, and installs again. */
export async function reinstallBesideFinishedJob(world: EvidenceWorld): Promise<Figures> {
  const { api } = world.cluster;
  const objects = declareValkey(world.namespace);
  await world.install(objects);
  for (const object of objects.filter(({ kind }) => kind !== 'Job')) await api.delete(object);
  await world.failsWith([VALKEY], /^sessions +Valkey +leftovers .*Job/m, /^found only leftovers of sessions/m);
  await world.kubectl('delete pvc,secrets --all');
  await world.kubectl(`delete configmap ${VALKEY}-initialized`);
  const before = (await world.preflight(objects)).out;
  const isForeseen = /^FAILED +secrets .*sessions-admin-password does not exist, and the Job \S+ has completed/m;
  expected(isForeseen.test(before), `preflight printed:\n${before}`);
  await world.apply(...objects);
  const { out, named } = await world.failsWith(
    ['--wait', '2m'],
    /waits for the Secret sessions-admin-password, but the Job sessions-users-\w+ that creates it has completed/,
  );
  await runCommands(world.cluster, /-> run (kubectl .*), and apply/.exec(out)![1]);
  return { named, mended: await seconds(() => world.install(objects)) };
}

/** The server waits for the Job that searches the store, and that Job for the Secret with the keys. */
export async function waitWithoutStoreKeys(world: EvidenceWorld): Promise<Figures> {
  const { cluster, namespace } = world;
  await world.apply(...declarePostgres(namespace, 'with backups'));
  const isRunning = async () =>
    (await cluster.api.get('v1', 'Pod', 'db-server-0', namespace))?.status.phase === 'Running';
  await poll('the server runs', isRunning, { seconds: PATIENCE_SECONDS });
  let progress = '';
  const host = {
    ...hostOf(cluster),
    showProgress: (text: string) => void (progress += text),
    // the hour is over after the first report
    now: () => Date.now() + (progress === '' ? 0 : 3_600_000),
  };
  const named = await seconds(() => run(['--namespace', namespace, '--wait', '1h'], host));
  process.stdout.write(progress);
  expected(/Secret store-keys/.test(progress.split('\n')[0]), `status --wait printed:\n${progress}`);
  return { named };
}
