// Tests that one apply takes over a capture and the backups of the release 2f5c2a9e.
import { declare, declareRestored } from './declaration';
import { releasedObjects } from '../../../test/released/releases';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { installObjectStore } from '../../harness/object-store';
import { Figures } from '../../harness/record';
import { CapturedTable } from '../../systems/kafka/connect/captured-table';
import { WRITER } from '../../systems/kafka/connect/declaration';
import { builtinTable, install } from '../../systems/kafka/connect/experiments';
import { ConnectWorld } from '../../systems/kafka/connect/world';

const ALL_ROWS = 'SELECT orders::text FROM orders ORDER BY id';

export function releasedInstallation(): KubeObject[] {
  return releasedObjects('2f5c2a9e', 'capture');
}

function isRolledOut({ metadata, spec, status }: KubeObject): boolean {
  const counts = [status.replicas, status.updatedReplicas, status.readyReplicas];
  return status.observedGeneration === metadata.generation && counts.every((count) => count === spec.replicas);
}

/** The experiments, in the order in which they must run. */
export class ReleasedCapture {
  public readonly table: CapturedTable;
  /** The rows in the newest backup. */
  private backedUp = '';

  public constructor(private readonly world: ConnectWorld) {
    this.table = builtinTable(world);
  }

  /** Installs the release, shows that it captures a NULL as the column's default, and makes a backup. */
  public async install(): Promise<Figures> {
    const { world, table } = this;
    await world.api.apply(namespaceOf(world.namespace));
    await installObjectStore(world.cluster, world.namespace);
    const figures = await install(world, table, releasedInstallation());
    await table.query('ALTER TABLE orders ADD consent boolean DEFAULT true');
    await table.query('UPDATE orders SET consent = NULL');
    await world.until(
      'the release has captured each NULL as true',
      async () => this.countConsent(true) === figures.rows,
    );
    await this.backUp();
    return figures;
  }

  /** The capture continues at its position under a writer, which keeps its pod and so its password. */
  public async takeOver(): Promise<Figures> {
    const { world, table } = this;
    const [writer] = await world.pods(WRITER);
    const { snapshotRows } = table.replay;
    const figures = await table.exactAfter(async () => {
      await world.apply(declare());
      for (const kind of ['StatefulSet', 'Deployment']) {
        const all = { apiVersion: 'apps/v1', kind, namespace: world.namespace };
        await world.until(
          `each ${kind} is rolled out`,
          async () => (await world.api.list(all)).every(isRolledOut),
          360,
        );
      }
    });
    expected((await world.pods(WRITER))[0].metadata.uid === writer.metadata.uid, 'the pod of the writer was replaced');
    expected(table.replay.snapshotRows === snapshotRows, 'the capture has repeated its snapshot');
    const id = Number(await table.query('INSERT INTO orders (amount, consent) VALUES (1, NULL) RETURNING id'));
    await world.until('a new NULL arrives as null', async () => table.replay.rows.get(id)?.consent === null);
    return figures;
  }

  /** Restores the newest backup into a new cluster. */
  public async restore(name: string): Promise<Figures> {
    const { world } = this;
    await world.applyAndWait(declareRestored(name));
    await world.pods(`${name}-server`);
    expected((await world.query([ALL_ROWS], name)) === this.backedUp, `${name} has other rows than the backup`);
    return { rows: this.backedUp.split('\n').length };
  }

  public async backUp(): Promise<void> {
    this.backedUp = await this.table.query(ALL_ROWS);
    await this.world.run('db-backup');
  }

  /** Follows the manual's steps for the records that the release has written. */
  public async repair(): Promise<Figures> {
    const { world, table } = this;
    const nulls = Number(await table.query('SELECT count(*) FROM orders WHERE consent IS NULL'));
    const wrongRows = nulls - this.countConsent(null);
    expected(wrongRows > 0, 'no wrong record of the release is left to repair');
    await world.apply(declare('nulls'));
    await world.until('the newest records have all NULLs', async () => this.countConsent(null) === nulls);
    expected(table.replay.differences(await table.rows()) === 0, 'the topic does not give the table');
    return { rows: wrongRows };
  }

  private countConsent(value: boolean | null): number {
    return [...this.table.replay.rows.values()].filter(({ consent }) => consent === value).length;
  }
}
