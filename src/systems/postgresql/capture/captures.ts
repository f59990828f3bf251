import { captureAlerts } from './alerts';
import { resolveSlotName, connectReader, ReaderContext } from './reader';
import { Capture } from './sql';
import { capturesTask } from './task';
import { CAPTURE_PREFIX, CaptureConnection, CaptureReader } from '../../../core/flow/capture';
import { refuse, warn } from '../../../core/guarantees/message';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { PairState, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { dnsName } from '../../../core/platform/network';
import { MIB } from '../../../core/props/bytes';
import { alertRules } from '../../../render/builtin/monitoring/alert-rules';
import { CAPTURES, serviceHostName, PORT, PRIMARY } from '../identity';
import type { PostgresDatabase } from '../postgres-database';
import { parseSettingBytes } from '../settings/settings-check';

/** The parts of a cluster that its captures use. */
interface CapturesContext extends ReaderContext {
  readonly plan: WorkloadPlan;
  readonly major: number;
  readonly hasOperator: boolean;
  /** Gives the server the settings for logical decoding. */
  prepareServer(): void;
  /** Lets an operator create the role that installs the event trigger. */
  addTriggerRole(): void;
  addTask(name: string, produce: () => TaskPlan): void;
}

/** The first version in which standbys synchronize logical slots. */
const MIN_FAILOVER_SLOTS_MAJOR = 17;
/** The default of `max_wal_senders`, and without an operator of `max_replication_slots`. */
const DEFAULT_WAL_SENDERS = 10;

/**
 * The captures that read a cluster's WAL, for change data capture (CDC). Each has a login, a publication and a slot.
 */
export class Captures {
  public readonly all: Capture[] = [];
  private isPrepared = false;

  constructor(private readonly context: CapturesContext) {}

  /** Whether the server is set up for logical decoding, and the setup Job drops the slots of removed captures. */
  public get enabled(): boolean {
    return this.isPrepared;
  }

  /** The largest amount of WAL that a slot retains. */
  public get maxSlotWalBytes(): number {
    return parseSettingBytes(this.settings.max_slot_wal_keep_size, MIB);
  }

  private get settings(): Record<string, string> {
    return this.context.plan.components[0].settings!;
  }

  private get standbyCount(): number {
    return this.context.plan.components[0].replicas - 1;
  }

  /**
   * Prepares the server for logical decoding, once.
   * @throws if the version or a setting of the server can't keep a slot
   */
  public enable(call: Pick<CaptureReader, 'path' | 'what'>): void {
    if (this.isPrepared) return;
    this.checkServer(call);
    this.isPrepared = true;
    this.context.prepareServer();
  }

  /** Adds a capture with its user and slot, and returns the settings with which its connector connects. */
  public add(database: PostgresDatabase, reader: CaptureReader): CaptureConnection {
    const { plan } = this.context;
    const { path, what } = reader;
    this.enable({ path, what });
    const slot = resolveSlotName(this.context, this.all, reader, CAPTURE_PREFIX);
    this.checkSlotCapacity(reader);
    const { capture, login } = connectReader(this.context, database, reader, slot);
    if (capture.needsTrigger && !this.all.some(({ needsTrigger }) => needsTrigger)) this.context.addTriggerRole();
    this.all.push(capture);
    const isReplica = plan.pair?.isPrimary === false;
    if (this.all.length === 1 && !isReplica) this.addSlotMonitoring(reader);
    return {
      // not the pooler, which does not pass on the replication protocol
      host: dnsName(plan.site, serviceHostName(plan, PRIMARY)),
      port: PORT.containerPort,
      sslMode: 'verify-full',
      ...login,
      hasFailoverSlot: this.standbyCount > 0,
      isReplica,
      hasMovedSite: plan.pair !== undefined && plan.pair.state !== PairState.INITIAL,
      maxRetainedWalBytes: this.maxSlotWalBytes,
    };
  }

  /** Adds the task and the alerts that watch the slots. */
  private addSlotMonitoring({ path, what }: CaptureReader): void {
    const { cluster, plan, hasOperator } = this.context;
    this.context.addTask(CAPTURES, () => capturesTask(plan, this.all, hasOperator));
    if (plan.monitoring) {
      new PlainObject(
        cluster,
        'capture-alerts',
        alertRules(
          plan,
          { ...plan.monitoring, alerts: captureAlerts(plan, this.maxSlotWalBytes, hasOperator) },
          CAPTURES,
        ),
      );
    } else {
      const problem = `${cluster.node.path} has no metrics, so no alert fires before its slot is lost. Only the CronJob ${plan.name}-${CAPTURES} fails`;
      warn('capture/unmonitored-slot', {
        path,
        what,
        problem,
        change: 'write metrics: Metrics.ofSystem() on that cluster',
      });
    }
  }

  private checkServer(call: Pick<CaptureReader, 'path' | 'what'>): void {
    const {
      major,
      cluster: {
        node: { path: cluster },
      },
    } = this.context;
    if (this.standbyCount > 0 && major < MIN_FAILOVER_SLOTS_MAJOR) {
      const problem = `the standbys of ${cluster} run PostgreSQL ${major}, which does not copy a slot to them, so a failover would lose changes`;
      refuse({ ...call, problem, change: 'move the database to a cluster with version: PostgresVersion.V17' });
    }
    const requiredSettings = {
      wal_level: /^logical$/i,
      ...(this.standbyCount > 0 && {
        hot_standby_feedback: /^(on|true|yes|1)$/i,
        sync_replication_slots: /^(on|true|yes|1)$/i,
      }),
    };
    for (const [name, valid] of Object.entries(requiredSettings)) {
      if (this.settings[name] === undefined || valid.test(this.settings[name])) continue;
      refuse({
        ...call,
        problem: `${cluster} has config['${name}']: '${this.settings[name]}', with which it can't keep a slot`,
        change: 'remove that setting',
      });
    }
    const volumes = this.context.plan.components[0].volumes!;
    const walVolume = volumes.find(({ name }) => name === 'wal') ?? volumes[0];
    if (!(this.maxSlotWalBytes > 0 && this.maxSlotWalBytes <= walVolume.bytes! / 2)) {
      const problem = `with config['max_slot_wal_keep_size']: '${this.settings.max_slot_wal_keep_size}', a slot of ${cluster} retains no WAL, or may fill more than half of the volume`;
      refuse({ ...call, problem, change: 'remove that setting to get a limit that fits the volume' });
    }
  }

  private checkSlotCapacity({ path, what }: CaptureReader): void {
    const cluster = this.context.cluster.node.path;
    // A new standby copies the data through two further connections.
    const needed = this.all.length + 1 + (this.standbyCount > 0 ? this.standbyCount + 2 : 0);
    const tooLow = ['max_wal_senders', 'max_replication_slots'].filter(
      (setting) => Number(this.settings[setting] ?? DEFAULT_WAL_SENDERS) < needed,
    );
    if (tooLow.length === 0) return;
    const change = `write config: { ${tooLow.map((setting) => `${setting}: '${2 * needed}'`).join(', ')} } on that cluster, or capture more tables in one capture`;
    refuse({
      path,
      what,
      problem: `the captures and standbys of ${cluster} need ${needed} slots and replication connections, which is more than it allows`,
      change,
    });
  }
}
