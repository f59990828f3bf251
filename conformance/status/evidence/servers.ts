// Troubles of servers whose pods are Ready, or whose cause is in another pod.
import { declarePostgres, declareValkey, LIMIT_MEBIBYTES } from './declaration';
import { EvidenceWorld, EVIDENCE_SECONDS } from './world';
import { expected } from '../../harness/guarantees/broken';
import { poll } from '../../harness/poll';
import { Figures, seconds } from '../../harness/record';

const VALKEY_CLI = 'valkey-cli -s /tmp/valkey.sock';
const POSTGRES_SERVER = ['db-server-0', 'server'] as const;
const POSTGRES_INSTANCE = ['db-1', 'postgres'] as const;

/** Without its limits, the server writes a value that is larger than its container. */
export async function killValkeyForMemory(world: EvidenceWorld): Promise<Figures> {
  await world.install(declareValkey(world.namespace));
  const fill = `${VALKEY_CLI} config set maxmemory 0 proto-max-bulk-len 512mb; ${VALKEY_CLI} setrange big ${(LIMIT_MEBIBYTES + 64) * 2 ** 20} x`;
  await world.bash('sessions-server-0', 'server', fill);
  const { named } = await world.failsWith(
    [],
    /^sessions .* at risk +1 of 1 Ready/m,
    /sessions-server-0 was killed for memory \d+ s ago/,
  );
  return { named };
}

/** The kernel kills a backend, and the server recovers without a restart of its container. */
export async function killBackendForMemory(world: EvidenceWorld): Promise<Figures> {
  const { cluster, namespace } = world;
  await world.install(declarePostgres(namespace));
  await world.bash(...POSTGRES_SERVER, `psql -c "SELECT length(repeat('x', ${2 * LIMIT_MEBIBYTES} * 1024 * 1024))"`);
  const { named } = await world.failsWith(
    [],
    /^db .* at risk +1 of 1 Ready/m,
    /db-server-0 (has lost \d+ process(es)? for lack of memory|was killed for memory)/,
  );
  // with cgroup v2, the kubelet lets the kernel kill the whole container
  const pod = await cluster.api.get('v1', 'Pod', POSTGRES_SERVER[0], namespace);
  return { named, restarted: pod!.status.containerStatuses[0].restartCount };
}

/** A reader holds a table, a migration waits for it, and a writer waits behind the migration. */
async function waitForLock(world: EvidenceWorld, server: readonly [string, string]): Promise<Figures> {
  const psql = (application: string, sql: string) =>
    world.bash(...server, `PGAPPNAME=${application} psql -qAt -d orders -c "${sql}"`, 2 * EVIDENCE_SECONDS);
  const waitsFor = (application: string, event: string) => {
    const sql = `SELECT pid FROM pg_stat_activity WHERE application_name = '${application}' AND wait_event = '${event}'`;
    return poll(`${application} waits`, async () => /^\d+$/m.exec(await psql('test', sql))?.[0] ?? false, {
      seconds: EVIDENCE_SECONDS,
    });
  };
  await psql('test', 'CREATE TABLE items (id int)');
  const sessions = [psql('report', `SELECT pg_sleep(${2 * EVIDENCE_SECONDS}), count(*) FROM items`)];
  const holder = await waitsFor('report', 'PgSleep');
  sessions.push(psql('migration', 'ALTER TABLE items ADD COLUMN note text'));
  const migration = await waitsFor('migration', 'relation');
  sessions.push(psql('shop', 'INSERT INTO items VALUES (1)'));
  const { out, named } = await world.failsWith(
    [],
    new RegExp(`has 2 sessions that wait for a lock, .*pid ${holder} \\(report, .* holds it`),
    new RegExp(`behind pid ${migration} \\(migration, .*ALTER`),
  );
  await psql('test', /SELECT pg_terminate_backend\(\d+\)/.exec(out)![0]);
  await Promise.all(sessions);
  expected((await psql('test', 'SELECT count(*) FROM items')).trim() === '1', 'the writer has not written');
  return { named, mended: await seconds(() => world.healthy()) };
}

export async function waitForLockOnBuiltIn(world: EvidenceWorld): Promise<Figures> {
  await world.install(declarePostgres(world.namespace));
  return waitForLock(world, POSTGRES_SERVER);
}

export async function waitForLockOnOperator(world: EvidenceWorld): Promise<Figures> {
  await world.install(declarePostgres(world.namespace, 'on its operator'));
  return waitForLock(world, POSTGRES_INSTANCE);
}

/**
 * The primary saves its keys slowly, and has a small buffer for the writes meanwhile. One replica is made to need a
 * full synchronization, while the other one keeps the primary writable.
 */
export async function repeatSynchronization(world: EvidenceWorld): Promise<Figures> {
  await world.install(declareValkey(world.namespace, 'replicated'));
  const pods = [0, 1, 2].map((i) => `sessions-server-${i}`);
  const roles = await Promise.all(pods.map((pod) => world.bash(pod, 'server', `${VALKEY_CLI} role`)));
  const primary = pods[roles.findIndex((role) => role.startsWith('master'))];
  const replica = pods.find((pod) => pod !== primary)!;
  const onPrimary = (script: string) => world.bash(primary, 'server', script, 2 * EVIDENCE_SECONDS);
  await onPrimary(`for key in {1..60}; do echo set $key x; done | ${VALKEY_CLI}`);
  await onPrimary(
    `${VALKEY_CLI} config set rdb-key-save-delay 1000000 repl-backlog-size 1mb client-output-buffer-limit 'replica 1mb 0 0'`,
  );
  const writer = onPrimary(
    `until [ -e /tmp/stop ] || ((SECONDS > ${EVIDENCE_SECONDS + 60})); do head -c 150000 /dev/zero | ${VALKEY_CLI} -r 5 -i 0.2 -x set value; done > /dev/null`,
  );
  await world.kubectl(`delete pod ${replica} --wait=false`);
  const patterns = [
    new RegExp(`${replica} has started \\d+ full synchronizations .*exceed its output buffer on ${primary}`),
    /> .*overcoming of output buffer limits/,
    /-> raise resources\.memory/,
  ];
  const { named } = await world.failsWith([], ...patterns);
  await onPrimary(`touch /tmp/stop; ${VALKEY_CLI} config set rdb-key-save-delay 0`);
  await writer;
  return { named, mended: await seconds(() => world.healthy()) };
}
