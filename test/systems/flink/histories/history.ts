import { Cluster } from './cluster';
import { advised, Call, check, Commit, manifestsOf, runOf } from './commit';
import { Origin } from './release-history';

/*
 * A user who commits changes, and does what `check` and the logs advise. After each step the job must run from the
 * state that the manual promises, unless its image is faulty or it is declared as stopped.
 */

/** How a run goes. A `short` one ends before its first checkpoint. */
export type Fate = 'good' | 'short' | 'failing' | 'missing';

/** No advice may lead to more steps than this. */
const MOST_ADVICE = 2;

export class History {
  /** The commits and the advice so far, for the message of a failed test. */
  public readonly story: string[] = [];
  private readonly cluster = new Cluster();
  private readonly commits: Commit[] = [];
  /** The state that the manual promises to each run at its start. */
  private readonly starts = new Map<string, string>([['r1', '']]);
  /** The last checkpoint of the current run, or the state that it is to start from. */
  private last = '';
  /** The same for the last run that a worker has started for. */
  private lastStarted = '';
  private hasStarted = false;
  private isStopped = false;
  private images = 0;

  public begin(fate: Fate): void {
    this.apply({ image: this.image(fate) }, MOST_ADVICE);
  }

  public release(fate: Fate): void {
    this.startRun(fate, ['named', this.now.upgrade ?? this.newName()]);
  }

  public rollBack(run: string, fate: Fate): void {
    this.startRun(fate, ['named', run, this.newName()]);
  }

  public startFromPath(choose: (paths: string[]) => string, fate: Fate): void {
    const paths = this.cluster.earlierStates().map(({ path }) => path);
    if (paths.length > 0) this.startRun(fate, ['at', choose(paths), this.newName()]);
  }

  public startWithoutState(fate: Fate): void {
    this.startRun(fate, ['none', this.newName()]);
  }

  /** Changes the image, and forgets the new name. */
  public editInPlace(): void {
    this.commit({ ...this.now, image: this.image('good') });
  }

  public revert(): void {
    if (this.commits.length > 1) this.commit(this.commits[this.commits.length - 2]);
  }

  public stopWithSavepoint(): void {
    if (this.now.upgrade === undefined) this.commit({ ...this.now, upgrade: this.newName() });
  }

  public toggleSuspended(): void {
    this.commit({ ...this.now, suspended: !this.now.suspended });
  }

  public loseCluster(): void {
    this.story.push('the Kubernetes cluster is lost');
    this.cluster.lose();
    this.apply(this.now, MOST_ADVICE);
  }

  /** Ends the history with a good release, which must run. */
  public finish(): void {
    if (this.now.suspended) this.toggleSuspended();
    this.release('good');
  }

  /** The names of all runs but the first. */
  public get runs(): string[] {
    return [...this.starts.keys()].slice(1);
  }

  /** The point from which the processor moves to releases. */
  public get origin(): Origin {
    const { cluster, story, now, hasStarted, lastStarted, starts } = this;
    return { cluster, story, commit: now, hasStarted, last: lastStarted, starts };
  }

  public remove(): void {
    this.cluster.remove();
  }

  private get now(): Commit {
    return this.commits[this.commits.length - 1];
  }

  private image(fate: Fate): string {
    return `${fate}-${++this.images}`;
  }

  private newName(): string {
    const names = this.commits.flatMap((commit) => [runOf(commit), commit.upgrade ?? 'r1']);
    return `r${Math.max(...names.map((name) => Number(name.slice(1)))) + 1}`;
  }

  private startRun(fate: Fate, restoreFrom: Call): void {
    this.commit({ image: this.image(fate), restoreFrom, suspended: this.now.suspended });
  }

  private commit(wanted: Commit, adviceLeft = MOST_ADVICE): void {
    const checked = this.passCheck(wanted);
    const isNewRun = runOf(checked.commit) !== runOf(this.now);
    const commit = isNewRun ? this.followHint(checked.commit, checked.says) : checked.commit;
    if (isNewRun) {
      this.last = this.promised(checked.commit.restoreFrom!);
      this.starts.set(runOf(commit), this.last);
      [this.hasStarted, this.isStopped] = [false, false];
    }
    this.apply(commit, adviceLeft);
  }

  /** Follows the advice of `check` until it lets the commit through. */
  private passCheck(wanted: Commit): { commit: Commit; says: string } {
    let commit = wanted;
    for (let round = 0; round <= MOST_ADVICE; round++) {
      const { stops, says, needsOnlyConsent } = check(this.now, commit);
      const [method, , run] = commit.restoreFrom ?? [];
      const replacesState = runOf(commit) !== runOf(this.now) && (method !== 'named' || run !== undefined);
      const isLastSavepoint = method === 'named' && commit.restoreFrom![1] === this.now.upgrade;
      if (replacesState && !isLastSavepoint && !stops) throw new Error(`check passes ${JSON.stringify(commit)}`);
      if (!stops || needsOnlyConsent || says.includes('If it no longer runs, let this rule through')) {
        return { commit, says };
      }
      this.story.push(`check stops ${JSON.stringify(commit)}: ${says.split('\n')[0]}`);
      commit = this.corrected(commit, says);
    }
    throw new Error('the advice of check does not lead to a commit that it accepts');
  }

  private corrected(commit: Commit, says: string): Commit {
    if (says.includes('Remove suspended')) return { ...commit, suspended: false };
    const restoreFrom = advised(says, commit.upgrade ?? this.now.upgrade ?? this.newName());
    if (restoreFrom === undefined) throw new Error('check gives no advice');
    return { ...commit, restoreFrom, upgrade: undefined };
  }

  /**
   * Only the user knows that no worker has started. Without the hint, a run that continues the last state would get
   * advice in its log.
   */
  private followHint(commit: Commit, says: string): Commit {
    const [hint] = /If no TaskManager of .* has ever started.*/.exec(says) ?? [];
    const getsLog =
      this.now.restoreFrom === undefined || (this.now.restoreFrom[0] === 'named' && this.now.restoreFrom.length === 2);
    if (hint === undefined || this.hasStarted || (getsLog && this.images % 2 === 0)) return commit;
    this.story.push(`check says: ${hint}`);
    const corrected = { ...commit, restoreFrom: advised(hint, runOf(commit)) };
    return this.passCheck(corrected).commit;
  }

  private promised([method, first, second]: Call): string {
    if (method === 'none') return '';
    if (method === 'at') return this.cluster.earlierStates().find(({ path }) => path === first)!.state;
    return second === undefined ? this.last : this.starts.get(first)!;
  }

  private apply(commit: Commit, adviceLeft: number): void {
    this.story.push(`apply ${JSON.stringify(commit)}`);
    this.commits.push(commit);
    const { workerStarted, restored, log } = this.cluster.apply(manifestsOf(commit));
    if (commit.suspended || commit.image.startsWith('missing')) return;
    if (!workerStarted) return this.followLog(log, adviceLeft);
    this.hasStarted = true;
    if (!this.isStopped && !commit.image.startsWith('failing')) this.work(commit, restored);
    this.lastStarted = this.last;
  }

  private work({ image, upgrade }: Commit, restored?: string): void {
    if (restored === undefined) throw new Error('the job does not run, and no log says why');
    if (restored !== this.last) {
      throw new Error(`the job starts with '${restored}', but the manual promises '${this.last}'`);
    }
    if (image.startsWith('good')) this.last = this.cluster.checkpoint();
    if (upgrade === undefined) return;
    this.last = this.cluster.stop(upgrade);
    this.isStopped = true;
  }

  private followLog(log: string, adviceLeft: number): void {
    const restoreFrom = advised(log, this.newName());
    this.story.push(`the worker logs: ${log.trim()}`);
    if (restoreFrom === undefined) throw new Error('the worker does not start, and its log gives no advice');
    if (adviceLeft === 0) throw new Error('the advice in the logs does not lead to a running job');
    if (log.includes('no record that a worker of run')) {
      // The rollback names a run that never started. The advice is to give it up.
      this.last = this.lastStarted;
      this.starts.set(runOf(this.now), this.last);
    }
    // The log is more recent than the hint of check.
    this.hasStarted = true;
    this.commit({ image: this.now.image, restoreFrom }, adviceLeft - 1);
  }
}
