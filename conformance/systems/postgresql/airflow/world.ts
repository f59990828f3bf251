// Airflow and its database in their namespace.
import { setTimeout as sleep } from 'timers/promises';
import { declare, NAMESPACE, Release, STORE_NAMESPACE } from './declaration';
import { Variables } from './variables';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { condition, isReady } from '../../../harness/kubernetes/status';
import { poll } from '../../../harness/poll';
import { Figures } from '../../../harness/record';
import { CloudNativePgWorld, HEALING_SECONDS } from '../cloudnative-pg/world';

export const CLUSTER = 'db';
export const KEYS = 'airflow-keys';

const WRITERS = 3;
const WRITE_PAUSE_MS = 500;

export class AirflowWorld extends CloudNativePgWorld {
  /** The variables that Airflow has acknowledged. */
  public readonly written = new Map<string, string>();
  private requests = 0;

  public constructor(local: LocalCluster) {
    super(local, { namespace: NAMESPACE });
  }

  /** Creates the namespace, with the user's own Secrets. */
  public async createNamespace(): Promise<void> {
    await this.api.apply(namespaceOf(NAMESPACE));
    for (const name of ['store-keys', 's3-ca']) {
      const { data } = (await this.api.get('v1', 'Secret', name, STORE_NAMESPACE))!;
      await this.api.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name, namespace: NAMESPACE }, data });
    }
  }

  public async release(release: Release): Promise<void> {
    const objects = declare(release);
    // Backups and new standbys wait for a checkpoint, which is otherwise spread over minutes.
    objects.find(({ kind }) => kind === 'Cluster')!.spec.postgresql.parameters.checkpoint_completion_target = '0';
    await this.api.applyAll(objects);
  }

  /** Waits until the migration is complete, and only Ready servers of that version are left. */
  public async serves({ version }: Release): Promise<void> {
    const isDone = (job: KubeObject) =>
      job.metadata.name === `migrate-${version.replaceAll('.', '-')}` && condition(job, 'Complete');
    await this.api.until(
      'Airflow has migrated',
      this.of('Job', 'batch/v1'),
      (all) => all.some(isDone),
      HEALING_SECONDS,
    );
    const isCurrent = (pod: KubeObject) => isReady(pod) && pod.spec.containers[0].image.endsWith(version);
    await poll(
      `two servers of ${version} are Ready`,
      async () => {
        const pods = await this.servers();
        return pods.length === 2 && pods.every(isCurrent);
      },
      { seconds: HEALING_SECONDS },
    );
    const served = await (await this.variables()).version();
    expected(served === version, `the version: got ${served}, expected ${version}`);
  }

  public async servers(): Promise<KubeObject[]> {
    return (await this.api.list(this.of('Pod'))).filter(({ metadata }) => metadata.name.startsWith('api-'));
  }

  /** Runs an action while clients write variables, until they have succeeded again. Then reads all variables. */
  public async underLoad(action: () => Promise<unknown>): Promise<Figures> {
    const variables = await this.variables();
    const before = this.written.size;
    let [isOver, rejected, longestGap, lastWrite] = [false, 0, 0, Date.now()];
    const write = async () => {
      for (; !isOver; await sleep(WRITE_PAUSE_MS)) {
        const [key, value] = [`v${this.requests++}`, `plain ${Date.now()}`];
        try {
          await variables.write(key, value);
          this.written.set(key, value);
          longestGap = Math.max(longestGap, (Date.now() - lastWrite) / 1000);
          lastWrite = Date.now();
        } catch (error) {
          if (rejected++ < 3) console.log(String(error).slice(0, 300));
        }
      }
    };
    const writesGoOn = (count = this.written.size) =>
      poll('writes succeed', async () => this.written.size > count + 4 * WRITERS, { seconds: HEALING_SECONDS / 4 });
    const writers = Array.from({ length: WRITERS }, write);
    try {
      await writesGoOn();
      await action();
      await writesGoOn();
    } finally {
      isOver = true;
      await Promise.all(writers);
    }
    await this.readsAllVariables();
    return { acknowledged: this.written.size - before, rejected, longestGap };
  }

  /** @throws unless Airflow decrypts each acknowledged variable */
  public async readsAllVariables(): Promise<number> {
    const variables = await this.variables();
    // A server finds a broken connection of its pool only when it uses it.
    const read = await poll('the variables are read', () => variables.readAll(), { seconds: 60 });
    const wrong = [...this.written].filter(([key, value]) => read.get(key) !== value);
    expected(wrong.length === 0, `${wrong.length} variables are lost or unreadable, such as ${wrong[0]}`);
    return this.written.size;
  }

  public async ask(sql: string): Promise<string> {
    return this.sql(await this.primary(CLUSTER), sql, 'airflow');
  }

  /** Like the Service, it sends requests to the Ready pods in turns. */
  private async variables(): Promise<Variables> {
    let turn = 0;
    return new Variables(await this.api.secretValue(NAMESPACE, KEYS, 'jwt-secret'), async () => {
      const ready = (await this.servers()).filter((pod) => isReady(pod) && !pod.metadata.deletionTimestamp);
      return `${ready[turn++ % ready.length].status.podIP}:8080`;
    });
  }
}
