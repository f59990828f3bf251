// The advice for PostgreSQL, on servers with rows.
import { join } from 'path';
import { follow, IGNORE_PLACEMENT, printedAdvice, statefulSet } from './printed';
import { Machine, output, waitFor } from './processes';
import { UNPRIVILEGED } from '../grant-histories/postgresql';
import { LOOPBACK } from '../grant-histories/stage';
import { expected } from '../harness/guarantees/broken';
import { freePort, installDatabases } from '../harness/local-servers';
import { Figures } from '../harness/record';

type Settings = Readonly<Record<string, string>>;

const IMAGE = 'postgres:17';
const ROWS = 100;
/** The longest delay of the WAL writer keeps the last commits in memory until the crash. */
const UNFLUSHED: Settings = { fsync: 'off', synchronous_commit: 'off', wal_writer_delay: '10s' };

class Server {
  public static async create(machine: Machine, settings: Settings = {}): Promise<Server> {
    const server = new Server(machine, await installDatabases(), await freePort());
    await output([...UNPRIVILEGED, `${server.bin}/initdb`, '--username=postgres', '--no-sync', server.folder]);
    await server.run(settings);
    return server;
  }

  private pid = 0;

  private constructor(
    private readonly machine: Machine,
    private readonly bin: string,
    private readonly port: number,
  ) {}

  private get folder(): string {
    return join(this.machine.stage.folder, `server-${this.port}`);
  }

  public async run(settings: Settings = {}): Promise<void> {
    const all = { port: this.port, listen_addresses: LOOPBACK, unix_socket_directories: '', ...settings };
    const options = Object.entries(all).map(([name, value]) => `--${name}=${value}`);
    const command = [...UNPRIVILEGED, `${this.bin}/postgres`, '-D', this.folder, ...options];
    this.pid = await this.machine.start(command, 'ready to accept');
  }

  /** Ends all its processes at once, without a checkpoint or a flush. */
  public crash(): Promise<void> {
    return this.machine.stop(this.pid, 'SIGQUIT');
  }

  public async restart(settings: Settings): Promise<void> {
    await this.machine.stop(this.pid, 'SIGINT');
    await this.run(settings);
  }

  public client(program: string, ...args: string[]): Promise<string> {
    const login = { PGHOST: LOOPBACK, PGPORT: String(this.port), PGUSER: 'postgres', PGGSSENCMODE: 'disable' };
    return output([...UNPRIVILEGED, join(this.bin, program), ...args], login);
  }

  /** Runs each statement in its own transaction. */
  public sql(...statements: string[]): Promise<string> {
    const options = ['--no-psqlrc', '--quiet', '--no-align', '--tuples-only', '--set=ON_ERROR_STOP=1'];
    return this.client('psql', ...options, ...statements.map((sql) => `--command=${sql}`));
  }

  public async addStandby(): Promise<Server> {
    const standby = new Server(this.machine, this.bin, await freePort());
    const options = ['--write-recovery-conf', '--checkpoint=fast', '--no-sync'];
    await this.client('pg_basebackup', `--pgdata=${standby.folder}`, ...options);
    await standby.run();
    return standby;
  }

  public write(): Promise<string> {
    return this.sql(...Array.from({ length: ROWS }, () => 'INSERT INTO items DEFAULT VALUES'));
  }

  public async rows(): Promise<number> {
    return Number(await this.sql('SELECT count(*) FROM items'));
  }
}

async function startWithRows(machine: Machine, settings: Settings = {}): Promise<Server> {
  const server = await Server.create(machine, settings);
  await server.sql('CREATE TABLE items ()');
  await server.write();
  await server.sql('CHECKPOINT');
  return server;
}

async function rowsAfterCrash(server: Server, settings: Settings = {}): Promise<number> {
  await server.write();
  await server.crash();
  await server.run(settings);
  return server.rows();
}

function allRows(rows: number): number {
  expected(rows === 2 * ROWS, `${rows} of ${2 * ROWS} rows are left`);
  return rows;
}

export async function flushCommits(machine: Machine): Promise<Figures> {
  const server = await startWithRows(machine, UNFLUSHED);
  const args = Object.entries(UNFLUSHED).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
  const manifest = statefulSet({ image: IMAGE, args, claimAt: '/var/lib/postgresql/data' });
  let settings = UNFLUSHED;
  const steps = await follow(printedAdvice(machine.stage, 'node-loss', manifest), [
    [/^set (\w+) to (\w+)$/, (name, value) => server.restart((settings = { ...settings, [name]: value }))],
    [/run (sync) in its pod/, (program) => output([program, '--file-system', machine.stage.folder])],
  ]);
  expected((await server.sql('SHOW fsync')) === 'on', 'fsync is still off');
  return { steps, rows: allRows(await rowsAfterCrash(server, settings)) };
}

/** A negative control: the settings stay. */
export async function unflushedCommits(machine: Machine): Promise<Figures> {
  const lost = 2 * ROWS - (await rowsAfterCrash(await startWithRows(machine, UNFLUSHED), UNFLUSHED));
  expected(lost > 0, 'the crash has lost no commit');
  return { lost };
}

export async function moveToSecondSystem(machine: Machine): Promise<Figures> {
  const first = await startWithRows(machine);
  const dump = join(machine.stage.folder, 'dump.sql');
  let second!: Server;
  const steps = await follow(printedAdvice(machine.stage, 'node-loss', statefulSet({ image: IMAGE })), [
    [/^create a second system/, async () => (second = await Server.create(machine))],
    [
      /copy the data with (\w+)$/,
      async (tool) => {
        await first.client(tool, `--file=${dump}`);
        await second.client('psql', '--no-psqlrc', `--file=${dump}`);
      },
    ],
    [/remove the first$/, () => first.crash()],
  ]);
  return { steps, rows: allRows(await rowsAfterCrash(second)) };
}

const SYNCHRONOUS_SETTING = /\((\w+) = '(.*)'/;

function standbyAdvice({ stage }: Machine) {
  const manifest = statefulSet({ image: 'bitnami/postgresql-repmgr:17', claimAt: '/bitnami/postgresql' });
  return printedAdvice(stage, 'volume-loss', manifest);
}

/** The experiment promotes the standby with the most WAL, as a failover manager does. */
export async function synchronousStandby(machine: Machine): Promise<Figures> {
  const primary = await startWithRows(machine);
  const standbys: Server[] = [];
  const awaitStandbys = (condition: string) =>
    waitFor(condition, async () => {
      const count = await primary.sql(`SELECT count(*) FROM pg_stat_replication WHERE ${condition}`);
      return Number(count) === standbys.length;
    });
  const steps = await follow(standbyAdvice(machine), [
    IGNORE_PLACEMENT,
    [
      /^run (\d+) instances/,
      async (count) => {
        while (standbys.length + 1 < Number(count)) standbys.push(await primary.addStandby());
      },
    ],
    [/^wait until pg_stat_replication shows each standby as (\w+)/, (state) => awaitStandbys(`state = '${state}'`)],
    [SYNCHRONOUS_SETTING, (name, value) => primary.restart({ [name]: value })],
  ]);
  await awaitStandbys("sync_state = 'quorum'");

  await primary.write();
  await primary.crash();
  const received = await Promise.all(standbys.map((one) => one.sql("SELECT pg_last_wal_receive_lsn() - '0/0'")));
  const promoted = standbys[Number(received[0]) >= Number(received[1]) ? 0 : 1];
  await promoted.sql('SELECT pg_promote()');
  return { steps, rows: allRows(await promoted.rows()) };
}

/** A negative control: the last step comes first. */
export async function settingBeforeStandby(machine: Machine): Promise<Figures> {
  const primary = await startWithRows(machine);
  const [, name, value] = SYNCHRONOUS_SETTING.exec(standbyAdvice(machine).steps.at(-1)!)!;
  await primary.restart({ [name]: value });
  const isAcknowledged = primary.write().then(
    () => true,
    () => false,
  );
  const waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
  await waitFor('a commit that waits', async () => (await primary.sql(waiting)) === '1');
  await primary.crash();
  expected(!(await isAcknowledged), 'the commits were acknowledged');
  return { hung: 1 };
}
