// Sequences of failed starts, rollbacks and pauses. Each experiment after `removeOperator` continues the one before it.
import { FlinkDeclaration } from './declaration';
import { PATIENCE_SECONDS } from './processor';
import { FlinkWorld } from './world';
import { expected } from '../../harness/guarantees/broken';
import { loseObjects } from '../../harness/lost-cluster';
import { Figures, seconds } from '../../harness/record';

/** The commits, as changes of the first one. The program with `extra` has one more operator with state. */
export const COMMITS = {
  failedFirst: { needs: 'missing' },
  fixed: { release: '2' },
  good: { extra: true },
  faulty: { graph: 'b', release: '3', ignoreUnclaimedState: true },
  failedRollback: { needs: 'missing', release: '4', startOfRelease: '3' },
  fixedRollback: { graph: 'c', extra: true, release: '5' },
  secondRollback: { graph: 'd', extra: true, release: '6', startOfRelease: '4' },
  suspended: { graph: 'd', extra: true, release: '6', startOfRelease: '4', suspended: true },
} satisfies Record<string, Partial<FlinkDeclaration>>;

export class History {
  /** The path from which the faulty run started. */
  private good?: string;

  public constructor(
    private readonly world: FlinkWorld,
    private readonly first: FlinkDeclaration,
  ) {}

  /** The first run fails in main(), so the store has no checkpoint. The next release runs. */
  public async fixFirstRun(): Promise<Figures> {
    await this.fails(COMMITS.failedFirst);
    return { running: await this.runs(COMMITS.fixed), records: (await this.world.exactlyOnce()).records };
  }

  /** Installs a program, and releases one that lacks an operator with state. */
  public async removeOperator(): Promise<Figures> {
    await this.runs(COMMITS.good);
    const running = await this.runs(COMMITS.faulty);
    this.good = await this.world.restoredPath();
    expected(this.good?.includes('/chk-') === true, `the run started from ${this.good}, expected a checkpoint`);
    return { running, records: (await this.world.exactlyOnce()).records };
  }

  /** A rollback fails in main(), so the last checkpoint in the store is one of the faulty run. */
  public async releaseAfterFailedRollback(): Promise<Figures> {
    await this.fails(COMMITS.failedRollback);
    return this.runsFromGoodState(COMMITS.fixedRollback);
  }

  /**
   * Goes back to the start of a run that was a rollback itself, in a Kubernetes cluster that has none of the
   * ConfigMaps.
   */
  public async rollBackAgainAfterLoss(): Promise<Figures> {
    await loseObjects(this.world.api, this.world.namespace, this.world.objects);
    return this.runsFromGoodState(COMMITS.secondRollback);
  }

  public async suspendAndResume(): Promise<Figures> {
    const { world } = this;
    const stopped = await seconds(async () => {
      await world.apply({ ...this.first, ...COMMITS.suspended });
      for (const component of ['leader', 'worker'] as const) {
        await world.api.until(
          `no ${component} is left`,
          world.pods(component),
          (pods) => pods.length === 0,
          PATIENCE_SECONDS,
        );
      }
    });
    const running = await this.runs(COMMITS.secondRollback);
    const [path, job] = [await world.restoredPath(), await world.running()];
    expected(path?.includes(`/${job}/chk-`) === true, `the job continued from ${path}, expected its own checkpoint`);
    return { stopped, running };
  }

  private async runsFromGoodState(commit: Partial<FlinkDeclaration>): Promise<Figures> {
    const running = await this.runs(commit);
    const path = await this.world.restoredPath();
    expected(path === this.good, `the run started from ${path}, expected ${this.good}`);
    return { running };
  }

  /** Applies a commit, waits for checkpoints, and returns the seconds until its job ran. */
  private async runs(commit: Partial<FlinkDeclaration>): Promise<number> {
    const running = await seconds(() =>
      this.world.apply({ ...this.first, ...commit }).then(() => this.world.running()),
    );
    await this.world.goesOn();
    return running;
  }

  /** Applies a commit, and waits until its leader has failed and its worker has started. */
  private async fails(commit: Partial<FlinkDeclaration>): Promise<void> {
    const { world } = this;
    await world.apply({ ...this.first, ...commit });
    const leaders = { ...world.pods('leader'), labels: `job-name=${world.leaderJob}` };
    await world.api.until(
      'the leader has failed',
      leaders,
      (pods) => pods.some(({ status }) => status?.containerStatuses?.[0]?.restartCount > 0),
      PATIENCE_SECONDS,
    );
    await world.ready('worker', 1);
  }
}
