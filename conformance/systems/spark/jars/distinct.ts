// A stream processor that runs Distinct.java, and the experiments with it.
import * as fs from 'fs';
import * as path from 'path';
import { declareDistinct, PROCESSOR } from './declaration';
import { scrape, servesAlerts } from './metrics';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, secondsSince } from '../../../harness/record';
import { SparkWorld } from '../world';

export class DistinctWorld extends SparkWorld {
  protected readonly instance = PROCESSOR;

  public get sink(): string {
    return path.join(this.bucket, PROCESSOR);
  }

  public async apply(objects: KubeObject[]): Promise<void> {
    this.objects = objects;
    await this.api.applyAll(objects);
  }

  public driver(): Promise<KubeObject> {
    return this.until('a driver runs', async () => (await this.running('driver'))[0]);
  }

  /** Waits until the sink has committed more micro-batches. */
  public async commits(more: number): Promise<void> {
    const before = this.logs().length;
    await this.until(`${more} more micro-batches are committed`, async () => this.logs().length >= before + more);
  }

  /** Waits for the first micro-batch, and returns the time of its commit. */
  public async firstCommit(): Promise<number> {
    const log = await this.until('a micro-batch is committed', async () => this.logs()[0]);
    return fs.statSync(log).mtimeMs;
  }

  /** Checks that the committed files have each number once, and returns how many they have. */
  public writtenOnce(): number {
    const lines = (file: string) => fs.readFileSync(file, 'utf8').split('\n').filter(Boolean);
    // Each tenth log also lists the files of all earlier ones.
    const files = new Set(
      this.logs()
        .flatMap((log) => lines(log).slice(1))
        .map((entry) => path.basename(JSON.parse(entry).path)),
    );
    const numbers = [...files]
      .flatMap((file) => lines(path.join(this.sink, file)))
      .map(Number)
      .sort((a, b) => a - b);
    const wrong = numbers.findIndex((number, at) => number !== at);
    expected(numbers.length > 0 && wrong < 0, `the sink has ${numbers[wrong]} instead of ${wrong}`);
    return numbers.length;
  }

  /** Returns the logs of the file sink, one for each micro-batch. */
  private logs(): string[] {
    const folder = path.join(this.sink, '_spark_metadata');
    return fs.existsSync(folder)
      ? fs
          .readdirSync(folder)
          .filter((file) => /^\d+(\.compact)?$/.test(file))
          .map((file) => path.join(folder, file))
      : [];
  }
}

/** Kills the driver. The next one continues with the state, which the checkpoint file manager for S3 has written. */
export async function killDriver(world: DistinctWorld): Promise<Figures> {
  await world.apply(declareDistinct());
  await world.commits(3);
  for (const pod of await world.pods()) {
    expected(
      (await world.log(pod)).includes('AbortableStreamBasedCheckpointFileManager: Writing'),
      `${pod.metadata.name} writes its checkpoint with renames`,
    );
  }
  const executors = await world.pods('executor'),
    began = Date.now();
  world.kill(await world.driver());
  await world.gone('the executors of the killed driver', executors);
  await world.commits(2);
  return { resumedAfter: secondsSince(began), records: world.writtenOnce() };
}

/**
 * The driver serves the metrics that the alerts read. Those of the query end with it, although the driver keeps
 * running.
 */
export async function metrics(world: DistinctWorld): Promise<Figures> {
  const driver = await world.driver(),
    served = await servesAlerts(driver, world.objects);
  fs.writeFileSync(`${world.sink}.stop`, '');
  const ofQuery = (name: string) => name.startsWith('metrics_spark_driver_spark_streaming_');
  await world.until(
    'the metrics of the query have ended',
    async () => ![...(await scrape(driver)).keys()].some(ofQuery),
  );
  return { metrics: served };
}
