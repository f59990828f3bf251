// A batch job that runs applications/shuffle.py, or Totals.java.
import * as fs from 'fs';
import * as path from 'path';
import { BatchDeclaration, declareBatch, JOB } from './declaration';
import { SparkWorld } from './world';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Broken, expected } from '../../harness/guarantees/broken';
import { Defect, withDefects } from '../../harness/guarantees/defect';
import { KubeObject } from '../../harness/kubernetes/api';
import { condition } from '../../harness/kubernetes/status';

/** The constants of the program. */
const ROWS = 200_000,
  KEYS = 101;

/** Returns the lines that the program must write, computed without Spark. */
function knownResult(): string[] {
  const totals = new Map<number, { count: number; sum: number }>();
  for (let n = 0; n < ROWS; n++) {
    const key = (n * n) % KEYS,
      { count, sum } = totals.get(key) ?? { count: 0, sum: 0 };
    totals.set(key, { count: count + 1, sum: sum + n });
  }
  return [...totals].map(([key, { count, sum }]) => `${key} ${count} ${sum}`).sort();
}

/** Compares the text files in a folder with the known result. */
export function expectKnownResult(folder: string): void {
  const parts = fs.readdirSync(folder).filter((file) => file.startsWith('part-'));
  const lines = parts
    .flatMap((file) => fs.readFileSync(path.join(folder, file), 'utf8').split('\n').filter(Boolean))
    .sort();
  expected(lines.join() === knownResult().join(), `the result differs from the known one: ${lines.join(', ')}`);
}

export class BatchWorld extends SparkWorld {
  private run?: string;

  public constructor(
    cluster: LocalCluster,
    namespace: string,
    private readonly defects: readonly Defect[] = [],
  ) {
    super(cluster, namespace);
  }

  protected get instance(): string {
    return this.run ? `${JOB}-${this.run}` : JOB;
  }

  public apply(declaration: BatchDeclaration): Promise<void> {
    return this.applyRun(declaration.job.run, declareBatch({ ...declaration, namespace: this.namespace }));
  }

  /** Applies the manifests of a run, or without one those of a schedule. */
  public async applyRun(run: string | undefined, manifests: KubeObject[]): Promise<void> {
    this.run = run;
    this.objects = withDefects(manifests, this.defects);
    await this.api.applyAll(this.objects);
  }

  /** Deletes the applied objects, and waits until Kubernetes has deleted the pods. */
  public async delete(): Promise<void> {
    for (const object of this.objects) {
      await this.api.delete(object);
    }
    await this.until('all pods are deleted with the Job', async () => (await this.pods()).length === 0);
  }

  public jobs(): Promise<KubeObject[]> {
    return this.api.list({ apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace });
  }

  /**
   * Waits until a driver other than `earlier` has written its shuffle files, and returns its pod. It then waits for an
   * order.
   */
  public shuffled(earlier?: KubeObject): Promise<KubeObject> {
    return this.until('a driver has shuffled', async () => {
      await this.notFailed();
      for (const driver of (await this.running('driver')).filter(
        ({ metadata }) => metadata.uid !== earlier?.metadata.uid,
      )) {
        if ((await this.events(driver, 'shuffled')).length > 0) {
          return driver;
        }
      }
      return undefined;
    });
  }

  /** Tells a driver how to continue; see the program. */
  public order(driver: KubeObject, order: 'go' | 'stall' | 'fail'): void {
    const folder = path.join(this.bucket, JOB);
    fs.mkdirSync(folder, { recursive: true });
    fs.chmodSync(folder, 0o777); // the store runs as another user
    fs.writeFileSync(`${this.output(driver)}.${order}`, '');
  }

  /** Waits until the driver's Job is complete. */
  public async complete(driver: KubeObject): Promise<void> {
    const name = driver.metadata.labels!['batch.kubernetes.io/job-name'];
    await this.until(`the Job ${name} is complete`, async () => {
      await this.notFailed();
      return (await this.jobs()).some((job) => job.metadata.name === name && condition(job, 'Complete'));
    });
  }

  /**
   * Waits until the driver's Job is complete, and compares its result with the known one. Returns the number of
   * repeated map tasks.
   */
  public async result(driver: KubeObject): Promise<number> {
    await this.complete(driver);
    const [written] = await this.events<{ repeated: number }>(driver, 'written');
    if (!written) {
      throw new Broken(`the driver ${driver.metadata.name} did not write the result\n${await this.describe()}`);
    }
    expectKnownResult(this.output(driver));
    return written.repeated;
  }

  private output(driver: KubeObject): string {
    return path.join(this.bucket, JOB, driver.spec.hostname ?? driver.metadata.name);
  }

  /** @throws if a Job has failed */
  public async notFailed(): Promise<void> {
    const failed = (await this.jobs()).find((job) => condition(job, 'Failed'));
    if (failed) {
      throw new Broken(`the Job ${failed.metadata.name} failed\n${await this.describe()}`);
    }
  }
}
