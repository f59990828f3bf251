// Follows docs/tasks/credentials.md#rotate-a-password-without-downtime.
import { ROTATE } from './commands';
import { BOTH, OWN_SECRET, rotated, SUCCESSOR } from './programs';
import { CLIENT, Program, PSQL, VALKEY_CLI } from './shop';
import { TaskWorld } from './world';
import { PATIENCE_SECONDS } from './writers';
import { poll } from '../harness/poll';

const WITH_OWN_SECRET = rotated([SUCCESSOR], SUCCESSOR, { hasOwnSecret: true });
const [FIRST_PASSWORD, SECOND_PASSWORD] = ['a', 'b'].map((letter) => letter.repeat(40));

async function writePassword({ api, namespace }: TaskWorld, name: string, password: string): Promise<void> {
  await api.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace }, stringData: { password } });
}

async function valkeyAccepts(world: TaskWorld, password: string): Promise<void> {
  const login = `VALKEY_USERNAME=${SUCCESSOR} VALKEY_PASSWORD=${password}; ${VALKEY_CLI} PING 2>&1`;
  await poll('Valkey has the password', async () => (await world.writers.run('valkey', login)) === 'PONG', {
    seconds: PATIENCE_SECONDS,
    pauseMs: 5000,
  });
}

function deleteJobs(world: TaskWorld, cluster: string, task: string): Promise<string> {
  const labels = `app.kubernetes.io/instance=${cluster},app.kubernetes.io/component=${task}`;
  return world.run(`kubectl delete jobs -n shop -l ${labels}`);
}

export async function rotateWithSuccessor(world: TaskWorld) {
  const { writers } = world;
  const users = [CLIENT, SUCCESSOR];
  await world.prepare();
  await world.install(rotated([CLIENT], CLIENT));
  writers.forget();
  await world.apply(rotated(users, CLIENT));
  await world.run(ROTATE.wait);
  await valkeyAccepts(
    world,
    await world.api.secretValue(world.namespace, `sessions-${SUCCESSOR}-password`, 'password'),
  );
  await world.apply(rotated(users, SUCCESSOR, { keepsOldPods: true }));
  await world.jobsComplete();
  await writers.goOn(2);
  await world.install(rotated(users, SUCCESSOR));
  await world.install(rotated([SUCCESSOR], SUCCESSOR));
  await world.run(ROTATE.deleteSecrets);
  const secrets = (await world.api.list(world.of('Secret'))).map(({ metadata }) => metadata.name);
  expect(secrets.filter((name) => /^db-shop-(?!2)/.test(name))).toEqual([]);
  expect(writers.failures).toEqual([]);
  return { refused: 0, ...(await writers.checkKept(...BOTH)) };
}

/** Writes a new password of PostgreSQL, and restarts the client. The former one must be refused. */
export async function changePostgresPassword(world: TaskWorld, user: string, runJobs?: Program): Promise<void> {
  const secret = `db-${user}-password`;
  const former = await world.api.secretValue(world.namespace, secret, 'password');
  await writePassword(world, secret, SECOND_PASSWORD);
  if (runJobs) {
    await deleteJobs(world, 'db', 'setup');
    await world.apply(runJobs);
    await world.jobsComplete();
  }
  await world.run('kubectl rollout restart -n shop deployment/shop; kubectl rollout status -n shop deployment/shop');
  await world.writers.goOn();
  const login = world.writers.run('postgresql', `PGPASSWORD=${former} ${PSQL} -c 'SELECT 1'`);
  await expect(login).rejects.toThrow('authentication failed');
}

export async function changeInPlace(world: TaskWorld) {
  await writePassword(world, OWN_SECRET, FIRST_PASSWORD);
  await world.install(WITH_OWN_SECRET);
  await writePassword(world, OWN_SECRET, SECOND_PASSWORD);
  await changePostgresPassword(world, SUCCESSOR, WITH_OWN_SECRET);
  expect(await world.writers.run('postgresql', `${PSQL} "$DATABASE_URL" -c 'SELECT 1'`)).toBe('1');
  await valkeyAccepts(world, SECOND_PASSWORD);
  return world.writers.checkKept(...BOTH);
}

export async function changeValkeyAdministrator(world: TaskWorld) {
  const password = () => world.api.secretValue(world.namespace, 'sessions-admin-password', 'password');
  const former = await password();
  await world.run('kubectl delete secret -n shop sessions-admin-password');
  await deleteJobs(world, 'sessions', 'users');
  await world.apply(WITH_OWN_SECRET);
  await world.jobsComplete();
  await world.run('kubectl delete pods -n shop -l app.kubernetes.io/instance=sessions');
  const figures = await world.writers.checkKept(...BOTH);
  const ping = (word: string) =>
    world.writers.run('valkey', `VALKEY_USERNAME=default VALKEY_PASSWORD=${word}; ${VALKEY_CLI} PING 2>&1`);
  expect(await ping(await password())).toBe('PONG');
  expect(await ping(former)).toContain('WRONGPASS');
  return figures;
}
