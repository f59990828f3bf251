// Kafka Connect beside a cluster of CloudNativePG.
import { NAMESPACE } from './declaration';
import { LocalCluster } from '../../../../harness/cluster/cluster';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { promoteOn } from '../../../postgresql/cloudnative-pg/experiments/maintenance';
import { CloudNativePgWorld } from '../../../postgresql/cloudnative-pg/world';
import { CapturedTable } from '../captured-table';
import { DATABASE } from '../declaration';
import { ConnectWorld } from '../world';

export class FailoverWorld extends ConnectWorld {
  public readonly db: CloudNativePgWorld;
  public readonly table: CapturedTable;

  public constructor(cluster: LocalCluster) {
    super(cluster, NAMESPACE);
    this.db = new CloudNativePgWorld(cluster, { namespace: NAMESPACE });
    this.table = new CapturedTable(this, async (sql) => this.db.sql(await this.db.primary(), sql, DATABASE));
  }

  public async standbys(): Promise<KubeObject[]> {
    const {
      metadata: { name },
    } = await this.db.primary();
    return (await this.db.instances()).filter(({ metadata }) => metadata.name !== name);
  }

  /** Returns a column of the capture's slot on an instance, or nothing if it lacks the slot. */
  public slotOn(instance: KubeObject, column: string): Promise<string> {
    return this.db.sql(
      instance,
      `SELECT ${column} FROM pg_replication_slots WHERE slot_name = '${this.table.slotName}'`,
    );
  }

  /** Waits until both standbys have a copy of the slot that outlasts their promotion. */
  public async copied(): Promise<void> {
    await this.db.healthy();
    for (const standby of await this.standbys()) {
      await this.until(
        `${standby.metadata.name} has a copy of the slot`,
        async () => (await this.slotOn(standby, 'synced AND NOT temporary AND invalidation_reason IS NULL')) === 't',
      );
    }
  }

  /** Makes an instance the primary, and waits until the former one follows it. */
  public promote({ spec }: KubeObject): Promise<void> {
    return promoteOn(this.db, spec.nodeName);
  }

  public override remove(): Promise<void> {
    this.table.replay.closed = true;
    return this.db.remove();
  }
}
