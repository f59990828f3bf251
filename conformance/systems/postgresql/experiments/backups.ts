// Tests backups in an object store, their retention, and restores.
import * as fs from 'fs';
import * as path from 'path';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { condition, isReady } from '../../../harness/kubernetes/status';
import { installObjectStore } from '../../../harness/object-store';
import { Figures, seconds } from '../../../harness/record';
import { PATIENCE_SECONDS } from '../client';
import { PostgresWorld } from '../world';
import { copyOf, EVERY_MINUTE, recovered, YEARLY } from '../worlds';

const DAY = 24 * 3600 * 1000;
const wholeSeconds = (time: number) => new Date(time).toISOString().replace(/\.\d+/, '');

/** The experiments on the backups of one cluster, in the order in which they must run. */
export class Backups {
  /** The folder with the cluster's backups. */
  private folder = '';
  /** A moment before the start of the newest backup. All rows that were acknowledged until then must be in it. */
  private covered = 0;

  public constructor(private readonly world: PostgresWorld) {}

  /** Installs the store, and declares backups that don't start during the experiments. */
  public async prepare(): Promise<void> {
    const { world } = this;
    this.folder = path.join(await installObjectStore(world.cluster, world.namespace), world.declaration.name);
    await world.apply({ ...world.declaration, backup: YEARLY });
  }

  /** The CronJob makes a backup by its schedule while the witness writes. */
  public async scheduled(): Promise<Figures> {
    const { world } = this,
      began = (this.covered = Date.now());
    const ofBackups = (jobs: KubeObject[]) => jobs.filter(({ metadata }) => metadata.ownerReferences !== undefined);
    await world.apply({ ...world.declaration, backup: EVERY_MINUTE });
    await world.api.until('a backup starts', world.jobs, (jobs) => ofBackups(jobs).length > 0, PATIENCE_SECONDS);
    await world.apply({ ...world.declaration, backup: YEARLY });
    for (const job of ofBackups(await world.api.list(world.jobs)).filter((one) => !condition(one, 'Complete'))) {
      await world.completed(job.metadata.name);
    }
    expected(
      fs.readdirSync(this.folder).some((name) => fs.existsSync(path.join(this.folder, name, 'complete'))),
      'the store has no complete backup',
    );
    return world.writer.judge(began);
  }

  /** A backup deletes only those that are older than 30 days and have the same data as their origin. */
  public async retention(): Promise<Figures> {
    const [system] = await this.world.asSuperuser('SELECT system_identifier FROM pg_control_system()');
    const expired = this.plant(-31, system),
      kept = [this.plant(-29, system), this.plant(-31, '1')];
    await this.backUp('retention');
    const left = fs.readdirSync(this.folder);
    expected(!left.includes(expired), `the backup ${expired} was not deleted after 30 days`);
    for (const name of kept) {
      expected(left.includes(name), `the backup ${name} was deleted, although it is recent or has other data`);
    }
    for (const name of kept) {
      fs.rmSync(path.join(this.folder, name), { recursive: true });
    } // they can't be restored
    return { deleted: 1, kept: kept.length };
  }

  /** A new cluster starts from the last backup before a moment, although a later one exists. */
  public async restore(): Promise<Figures> {
    const { world } = this,
      { covered } = this;
    await new Promise((go) => setTimeout(go, 1000)); // the names of backups have whole seconds
    const copy = new PostgresWorld(world.cluster, copyOf(world.declaration, wholeSeconds(Date.now())));
    await world.writer.client.query("INSERT INTO witness VALUES ('later')");
    await this.backUp('later');
    const ready = await seconds(() => copy.settle());
    const stored = await world.writer.stored(copy.client('inspector'));
    expected(!stored.includes('later'), 'the new cluster has a row from after restore.before');
    for (const object of copy.objects) {
      await world.api.delete(object);
    }
    return { ...world.writer.keptIn(stored, covered), ready };
  }

  /**
   * After the loss of its volume, the cluster starts from its newest complete backup. Its clients continue with their
   * passwords.
   */
  public async initializeAgain(): Promise<Figures> {
    const { world } = this;
    fs.rmSync(path.join(this.folder, this.plant(1, '1'), 'complete'));
    const ready = await seconds(async () => {
      await world.settle(recovered(world.declaration));
      await world.writer.goesOn();
    });
    const stored = await world.writer.stored();
    expected(stored.includes('later'), 'the cluster did not start from the newest backup');
    return { ...world.writer.keptIn(stored, this.covered), ready };
  }

  /**
   * Backs up and restores a table that needs an upload in several parts. Its text is random, so it can only be
   * compressed to about a half.
   */
  public async large(): Promise<Figures> {
    const { world } = this,
      count = 'SELECT count(*), sum(hashtext(body)) FROM ballast';
    // The store has backups of two initializations, so a restore needs a time.
    const copy = new PostgresWorld(world.cluster, {
      ...copyOf(world.declaration, wholeSeconds(Date.now() + DAY / 2)),
      name: 'large',
      readers: [],
    });
    await world.asSuperuser(`CREATE TABLE ballast (id int PRIMARY KEY, body text);
      INSERT INTO ballast SELECT n, encode(sha512(int4send(n)), 'hex') FROM generate_series(1, 1000000) n`);
    const [mebibytes] = await world.asSuperuser('SELECT pg_database_size(current_database()) / 1024 / 1024');
    const backedUp = await seconds(() => this.backUp('large'));
    const ready = await seconds(async () => {
      await copy.apply();
      const pod = await copy.server(
        'is Ready or has failed',
        (one) => isReady(one) || one.status?.containerStatuses?.[0]?.restartCount > 0,
      );
      if (!isReady(pod)) {
        throw new Error(`the restore has failed: ${(await copy.log()).slice(-500)}`);
      }
    });
    const [[original], [restored]] = [await world.asSuperuser(count), await copy.asSuperuser(count)];
    expected(restored === original, `rows and their checksum: got ${restored}, expected ${original}`);
    return { mebibytes: Number(mebibytes), backedUp, ready };
  }

  private async backUp(name: string): Promise<void> {
    this.covered = Date.now();
    await this.world.backUp(name);
  }

  /** Adds the folder of a backup that began so many days from now, and returns its name. */
  private plant(days: number, system: string): string {
    const name = `${wholeSeconds(Date.now() + days * DAY).replace(/[-:]/g, '')}-${system}`,
      folder = path.join(this.folder, name);
    fs.mkdirSync(folder, { recursive: true });
    for (const one of [this.folder, folder]) {
      fs.chmodSync(one, 0o777);
    } // the store runs as another user
    for (const file of ['roles.sql', 'complete']) {
      fs.writeFileSync(path.join(folder, file), 'not from a real backup\n');
    }
    return name;
  }
}
