import { Construct } from 'constructs';
import { captureAlerts } from './alerts';
import { Capture } from './sql';
import { capturesTask } from './task';
import { CAPTURE_PREFIX, CaptureConnection, CaptureReader } from '../../../core/flow/capture';
import { refuse, warn } from '../../../core/guarantees/message';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { TaskPlan, WorkloadPlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { MIB } from '../../../core/props/bytes';
import { alertRules } from '../../../render/builtin/alert-rules';
import { ClusterUsers } from '../../../workloads/cluster/clients/cluster-users';
import { CAPTURES, hostName, PORT, PRIMARY, userRole } from '../identity';
import type { PostgresDatabase } from '../postgres-database';
import { PostgresUser } from '../postgres-user';
import { settingBytes } from '../settings-check';

/** The parts of a cluster that its captures use. */
interface Home {
  readonly cluster: Construct;
  readonly plan: WorkloadPlan;
  readonly users: ClusterUsers<PostgresUser>;
  readonly major: number;
  readonly operated: boolean;
  addUser(name: string): PostgresUser;
  /** Gives the server the settings for logical decoding. */
  prepareServer(): void;
  addTask(name: string, produce: () => TaskPlan): void;
}

/** The first version in which standbys synchronize logical slots. */
const FAILOVER_SLOTS = 17;
/** The default of `max_wal_senders`, and without an operator of `max_replication_slots`. */
const DEFAULT_SENDERS = 10;
/** PostgreSQL cuts longer names. */
const LONGEST_NAME = 63;

/** The readers of a cluster's log. Each has a login, a publication and a slot. */
export class Captures {
  public readonly all: Capture[] = [];
  private prepared = false;

  constructor(private readonly home: Home) {}

  /** Whether the server decodes its log, and the setup Job drops the slots of removed captures. */
  public get enabled(): boolean {
    return this.prepared;
  }

  /** The most log that a slot keeps. */
  public get keptBytes(): number {
    return settingBytes(this.settings.max_slot_wal_keep_size, MIB);
  }

  private get settings(): Record<string, string> {
    return this.home.plan.components[0].settings!;
  }

  private get standbys(): number {
    return this.home.plan.components[0].replicas - 1;
  }

  /** @throws if the version or a setting of the server can't keep a slot */
  public enable(call: Pick<CaptureReader, 'path' | 'what'>): void {
    if (this.prepared) return;
    this.checkServer(call);
    this.prepared = true;
    this.home.prepareServer();
  }

  public add(database: PostgresDatabase, reader: CaptureReader): CaptureConnection {
    const { plan, users } = this.home;
    const { path, what, name, run, tables, wholeRows, peer, chart, namespaceName } = reader;
    const slot = CAPTURE_PREFIX + userRole(run === undefined ? name : `${name}-${run}`);
    this.enable({ path, what });
    this.checkSlot(reader, slot);
    const user = this.home.addUser(name);
    database.allowRead(user);
    const { secretName, trustSecretName } = users.clients.copies.secretsIn(
      { what: `connect(${path})`, chart, namespaceName },
      user,
    );
    users.clients.admitClient({ name, peer, namespaceName }, user);
    this.all.push({ slot, database: database.databaseName, role: user.roleName, tables, wholeRows });
    const isReplica = plan.pair?.isPrimary === false;
    if (this.all.length === 1 && !isReplica) this.watch(reader);
    return {
      // not the pooler, which does not pass on the replication protocol
      host: dnsName(plan.site, hostName(plan, PRIMARY)),
      port: PORT.number,
      database: database.databaseName,
      user: user.roleName,
      secretName,
      trustSecretName: trustSecretName!,
      slot,
      followsPrimary: this.standbys > 0,
      isReplica,
      keptBytes: this.keptBytes,
    };
  }

  /** Adds the task and the alerts that watch the slots. */
  private watch({ path, what }: CaptureReader): void {
    const { cluster, plan, operated } = this.home;
    this.home.addTask(CAPTURES, () => capturesTask(plan, this.all, operated));
    if (plan.monitoring) {
      new PlainObject(
        cluster,
        'capture-alerts',
        alertRules(plan, { ...plan.monitoring, alerts: captureAlerts(plan, this.keptBytes, operated) }, CAPTURES),
      );
    } else {
      const problem = `${cluster.node.path} has no metrics, so no alert fires before its slot is lost. Only the CronJob ${plan.name}-${CAPTURES} fails`;
      warn({ path, what, problem, change: 'write metrics: Metrics.ofSystem() on that cluster' });
    }
  }

  private checkServer(call: Pick<CaptureReader, 'path' | 'what'>): void {
    const {
      major,
      cluster: {
        node: { path: cluster },
      },
    } = this.home;
    if (this.standbys > 0 && major < FAILOVER_SLOTS) {
      const problem = `the standbys of ${cluster} run PostgreSQL ${major}, which does not copy a slot to them, so a fail-over would lose changes`;
      refuse({ ...call, problem, change: 'move the database to a cluster with version: PostgresVersion.V17' });
    }
    const needed = {
      wal_level: /^logical$/i,
      ...(this.standbys > 0 && {
        hot_standby_feedback: /^(on|true|yes|1)$/i,
        sync_replication_slots: /^(on|true|yes|1)$/i,
      }),
    };
    for (const [name, valid] of Object.entries(needed)) {
      if (this.settings[name] === undefined || valid.test(this.settings[name])) continue;
      refuse({
        ...call,
        problem: `${cluster} has config['${name}']: '${this.settings[name]}', with which it can't keep a slot`,
        change: 'remove that setting',
      });
    }
    if (!(this.keptBytes > 0 && this.keptBytes <= this.home.plan.components[0].volumes![0].bytes! / 2)) {
      const problem = `with config['max_slot_wal_keep_size']: '${this.settings.max_slot_wal_keep_size}', a slot of ${cluster} keeps no log, or may fill more than half of the volume`;
      refuse({ ...call, problem, change: 'remove that setting to get a quarter of the volume' });
    }
  }

  private checkSlot({ path, what, name }: CaptureReader, slot: string): void {
    const {
      users,
      cluster: {
        node: { path: cluster },
      },
    } = this.home;
    if (slot.length > LONGEST_NAME) {
      refuse({
        path,
        what,
        got: `the slot ${slot} with ${slot.length} characters`,
        expected: `at most ${LONGEST_NAME}`,
        change: 'shorten the name of the capture',
      });
    }
    if (this.all.some((other) => other.slot === slot)) {
      refuse({
        path,
        what,
        problem: `another capture already uses the slot ${slot} of ${cluster}, and each would get only some changes`,
        change: 'give the capture another name',
      });
    }
    if (users.all.some(({ userName }) => userName === name)) {
      refuse({
        path,
        what,
        problem: `it needs the user '${name}', which ${cluster} already has`,
        change: 'give the capture another name',
      });
    }
    // A new standby copies the data through two further connections.
    const needed = this.all.length + 1 + (this.standbys > 0 ? this.standbys + 2 : 0);
    const scarce = ['max_wal_senders', 'max_replication_slots'].filter(
      (setting) => Number(this.settings[setting] ?? DEFAULT_SENDERS) < needed,
    );
    if (scarce.length === 0) return;
    const change = `write config: { ${scarce.map((setting) => `${setting}: '${2 * needed}'`).join(', ')} } on that cluster, or capture more tables in one capture`;
    refuse({
      path,
      what,
      problem: `the captures and standbys of ${cluster} need ${needed} slots and replication connections, which is more than it allows`,
      change,
    });
  }
}
