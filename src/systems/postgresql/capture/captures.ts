import { captureAlerts } from './alerts';
import { checkedSlot, connectReader, ReaderHome } from './reader';
import { Capture } from './sql';
import { capturesTask } from './task';
import { CAPTURE_PREFIX, CaptureConnection, CaptureReader } from '../../../core/flow/capture';
import { refuse, warn } from '../../../core/guarantees/message';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { TaskPlan, WorkloadPlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { MIB } from '../../../core/props/bytes';
import { alertRules } from '../../../render/builtin/alert-rules';
import { CAPTURES, hostName, PORT, PRIMARY } from '../identity';
import type { PostgresDatabase } from '../postgres-database';
import { settingBytes } from '../settings-check';

/** The parts of a cluster that its captures use. */
interface Home extends ReaderHome {
  readonly plan: WorkloadPlan;
  readonly major: number;
  readonly operated: boolean;
  /** Gives the server the settings for logical decoding. */
  prepareServer(): void;
  addTask(name: string, produce: () => TaskPlan): void;
}

/** The first version in which standbys synchronize logical slots. */
const FAILOVER_SLOTS = 17;
/** The default of `max_wal_senders`, and without an operator of `max_replication_slots`. */
const DEFAULT_SENDERS = 10;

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
    const { plan } = this.home;
    const { path, what } = reader;
    this.enable({ path, what });
    const slot = checkedSlot(this.home, this.all, reader, CAPTURE_PREFIX);
    this.checkRoom(reader);
    const { capture, login } = connectReader(this.home, database, reader, slot);
    this.all.push(capture);
    const isReplica = plan.pair?.isPrimary === false;
    if (this.all.length === 1 && !isReplica) this.watch(reader);
    return {
      // not the pooler, which does not pass on the replication protocol
      host: dnsName(plan.site, hostName(plan, PRIMARY)),
      port: PORT.number,
      sslMode: 'verify-full',
      ...login,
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
      const problem = `the standbys of ${cluster} run PostgreSQL ${major}, which does not copy a slot to them, so a failover would lose changes`;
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
      const problem = `with config['max_slot_wal_keep_size']: '${this.settings.max_slot_wal_keep_size}', a slot of ${cluster} retains no WAL, or may fill more than half of the volume`;
      refuse({ ...call, problem, change: 'remove that setting to get a quarter of the volume' });
    }
  }

  private checkRoom({ path, what }: CaptureReader): void {
    const cluster = this.home.cluster.node.path;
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
