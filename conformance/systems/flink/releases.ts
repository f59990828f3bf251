// Releases as a pipeline makes them: each changes the image and the number, and is applied without pruning.
import { declare, FlinkDeclaration } from './declaration';
import { countingImageName } from './job';
import { PATIENCE_SECONDS } from './processor';
import { FlinkWorld } from './world';
import { expected } from '../../harness/guarantees/broken';
import { loseObjects } from '../../harness/lost-cluster';
import { Figures, seconds } from '../../harness/record';
import { FlinkLogLevel } from 'cdk8s-data';

type Commit = Partial<FlinkDeclaration>;

/** No image has this version of the jar. */
const MISSING = 404;

const LOOP: Commit[] = [
  { release: '1.9.0', code: 1 },
  { release: '1.9.3', code: 2 },
  { release: '1.10.0', code: MISSING },
  { release: '1.10.1', code: 1 },
  { release: '1.12.0', code: 2 },
];

const COMMITS = {
  reverted: LOOP[1],
  afterRevert: { release: '2.0.0', code: 1 },
  failedRollback: { release: '2.1.0', code: MISSING, startOfRelease: '2.0.0' },
  rollback: { release: '2.1.1', code: 2, startOfRelease: '2.0.0' },
  afterRollback: { release: '2.1.2', code: 1, startOfRelease: '2.0.0' },
  withoutState: { release: '3.0.0', code: 1, graph: 'b', emptyRun: 'backfill' },
  afterWithoutState: { release: '3.0.1', code: 2, graph: 'b', emptyRun: 'backfill' },
  inBothClusters: { release: '41', code: 1 },
  afterOtherCluster: { release: '42', code: 2 },
  firstInBucket: { release: '7', code: 1 },
  rescaledInBucket: { release: '8', code: 2, parallelism: 2, logLevel: FlinkLogLevel.WARN },
  rollbackInBucket: { release: '9', code: 1, startOfRelease: '8' },
} satisfies Record<string, Commit>;

/** The commits, as changes of the first declaration. */
export const RELEASES: Commit[] = [...LOOP, ...Object.values(COMMITS)];

/** On one processor, each experiment from `releaseFiveTimes` to `startWithoutState` continues the one before it. */
export class Pipeline {
  /** The path from which the faulty release started. */
  private good?: string;
  private readonly first: FlinkDeclaration;

  public constructor(private readonly world: FlinkWorld) {
    this.first = world.declaration;
  }

  public async releaseFiveTimes(): Promise<Figures> {
    const { world } = this;
    const pauses: number[] = [];
    for (const commit of LOOP) {
      if (commit.code === MISSING) await this.neverStarts(commit);
      else pauses.push(await this.runs(commit));
    }
    const { records, codes } = await world.exactlyOnce();
    expected(codes[1] > 0 && codes[2] > 0, `the images wrote ${JSON.stringify(codes)}, expected records of both`);
    const jobs = await world.api.list({ apiVersion: 'batch/v1', kind: 'Job', namespace: world.namespace });
    expected(jobs.length === 1, `${jobs.length} Jobs are left, expected only that of the last release`);
    return { running: Math.max(...pauses), records };
  }

  /** Applies an earlier release again, as a Git revert does, and then a higher one. */
  public async revert(): Promise<Figures> {
    const { world } = this;
    await this.apply(COMMITS.reverted);
    await this.untilLogged(/refused: release 1\.9\.3 is lower than release 1\.12\.0/);
    const running = await this.runs(COMMITS.afterRevert);
    this.good = await world.restoredPath();
    return { running, records: (await world.exactlyOnce()).records };
  }

  public async loseCluster(): Promise<Figures> {
    const { world } = this;
    await loseObjects(world.api, world.namespace, world.objects);
    const running = await this.runs(COMMITS.afterRevert);
    return { running, records: (await world.exactlyOnce()).records };
  }

  /** The first release with the rollback never starts. The second applies it, and the third still has it. */
  public async rollBack(): Promise<Figures> {
    await this.neverStarts(COMMITS.failedRollback);
    const running = await this.runs(COMMITS.rollback);
    await this.expectStartFrom(this.good);
    await this.continues(COMMITS.afterRollback);
    return { running };
  }

  /** The second release still has `Savepoint.none`, in a Kubernetes cluster that has none of the ConfigMaps. */
  public async startWithoutState(): Promise<Figures> {
    const { world } = this;
    const running = await this.runs(COMMITS.withoutState);
    const path = await world.restoredPath();
    expected(path?.endsWith('/runs/empty') === true, `the release started from ${path}, expected no state`);
    await this.continues(COMMITS.afterWithoutState, () => loseObjects(world.api, world.namespace, world.objects));
    return { running };
  }

  /** Changes the image of the Deployment alone. The API server would refuse that of the Job. */
  public async updateImage(): Promise<Figures> {
    const { world } = this;
    await this.runs(COMMITS.inBothClusters);
    const objects = declare(world.declaration);
    objects.find(({ kind }) => kind === 'Deployment')!.spec.template.spec.containers[0].image = countingImageName(2);
    await world.applyWithoutPruning(world.declaration, objects);
    await this.untilLogged(/refused: this TaskManager has the image /);
    const running = await this.runs(COMMITS.inBothClusters);
    const { records, codes } = await world.exactlyOnce();
    expected(!codes[2], `the images wrote ${JSON.stringify(codes)}, expected no records of the second`);
    return { running, records };
  }

  /** One namespace plays both clusters, which differ only in their ConfigMaps. The first chooses the second's state. */
  public async shareFolder(): Promise<Figures> {
    const { api, namespace } = this.world;
    await this.runs(COMMITS.inBothClusters);
    const own = await api.list({ apiVersion: 'v1', kind: 'ConfigMap', namespace, labels: 'cdk8s-data/release-of' });
    await loseObjects(api, namespace, this.world.objects);
    await this.runs(COMMITS.inBothClusters);
    await loseObjects(api, namespace, this.world.objects);
    for (const { metadata, data } of own) {
      const { name, labels } = metadata;
      await api.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace, labels }, data });
    }
    await this.apply(COMMITS.afterOtherCluster);
    const [, restorePath] = await this.untilLogged(/waiting: another Kubernetes cluster .* the last state (\S+)/);
    const running = await this.runs({ ...COMMITS.afterOtherCluster, release: '43', restorePath });
    await this.expectStartFrom(restorePath.replace('file:///', 'file:/')); // as Flink prints it
    await this.continues({ ...COMMITS.afterOtherCluster, release: '44', restorePath });
    return { running, records: (await this.world.exactlyOnce()).records };
  }

  public async releaseInBucket(): Promise<Figures> {
    const { world } = this;
    await this.runs(COMMITS.firstInBucket);
    const running = await this.continues(COMMITS.rescaledInBucket);
    const start = await world.restoredPath();
    const { records } = await world.exactlyOnce();
    const logs = (await this.logs()).join('\n');
    expected(!/^\S+ \S+ INFO /m.test(logs), 'a TaskManager logs at the level INFO, expected WARN');
    await this.runs(COMMITS.rollbackInBucket);
    await this.expectStartFrom(start);
    return { running, records };
  }

  private apply(commit: Commit): Promise<void> {
    return this.world.applyWithoutPruning({ ...this.first, ...commit });
  }

  /** Applies a commit, waits for checkpoints, and returns the seconds until its job ran. */
  private async runs(commit: Commit): Promise<number> {
    const running = await seconds(() => this.apply(commit).then(() => this.world.running()));
    await this.world.goesOn();
    return running;
  }

  /** The same for a commit that must start from a checkpoint of the running job. */
  private async continues(commit: Commit, before?: () => Promise<void>): Promise<number> {
    const job = await this.world.running();
    await before?.();
    const running = await this.runs(commit);
    const path = await this.world.restoredPath();
    expected(path?.includes(`/${job}/chk-`) === true, `the release started from ${path}, expected job ${job}`);
    return running;
  }

  private async expectStartFrom(wanted?: string): Promise<void> {
    const path = await this.world.restoredPath();
    expected(path !== undefined && path === wanted, `the release started from ${path}, expected ${wanted}`);
  }

  private async neverStarts(commit: Commit): Promise<void> {
    await this.apply(commit);
    await this.world.api.until(
      'the image of the TaskManager is missing',
      this.world.pods('worker'),
      (pods) => pods.some(({ status }) => /Image/.test(status?.initContainerStatuses?.[0]?.state?.waiting?.reason)),
      PATIENCE_SECONDS,
    );
  }

  private untilLogged(pattern: RegExp): Promise<RegExpExecArray> {
    return this.world.until(
      `a TaskManager logs ${pattern}`,
      async () => pattern.exec((await this.logs()).join('\n')) ?? undefined,
    );
  }

  private async logs(): Promise<string[]> {
    const { world } = this;
    const workers = await world.members('worker');
    return Promise.all(
      workers.map(({ metadata }) => world.api.logs(world.namespace, metadata.name, 'worker').catch(() => '')),
    );
  }
}
