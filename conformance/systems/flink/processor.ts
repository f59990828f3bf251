// A stream processor in a cluster. Its state is read from its pods and from Flink's REST API.
import { deriveJobId } from '../../../src/systems/flink/identity';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Api, KubeObject, Selection } from '../../harness/kubernetes/api';
import { isReady } from '../../harness/kubernetes/status';

type Component = 'leader' | 'worker' | 'savepoint';

/** A time limit that is longer than any experiment takes. */
export const PATIENCE_SECONDS = 600;
/** The interval for polling states that can't be watched. */
const EVERY_MILLIS = 200;

/** The state of the job in Flink's REST API. */
interface JobSeen {
  readonly id: string;
  readonly state: string;
  /** Whether all tasks run. Tasks of the source that got no range of numbers may have finished. */
  readonly whole: boolean;
}

export abstract class ObservedJob {
  public constructor(
    public readonly cluster: LocalCluster,
    public readonly name: string,
    public readonly namespace: string,
  ) {}

  public get api(): Api {
    return this.cluster.api;
  }

  /** The current run, if it is not the first. */
  protected abstract get run(): string | undefined;

  public pods(component: Component): Selection {
    return {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.namespace,
      labels: `app.kubernetes.io/instance=${this.name},app.kubernetes.io/component=${component}`,
    };
  }

  /** Returns the running pods that are not being deleted. */
  public async members(component: Component): Promise<KubeObject[]> {
    return (await this.api.list(this.pods(component)))
      .filter((pod) => !pod.metadata.deletionTimestamp && pod.status?.phase === 'Running')
      .map((pod): KubeObject => ({ ...pod, apiVersion: 'v1', kind: 'Pod' }));
  }

  public async ready(component: Component, count: number, seconds = PATIENCE_SECONDS): Promise<void> {
    await this.api.until(
      `${count} ${component}s Ready`,
      this.pods(component),
      (pods) => pods.filter(isReady).length === count,
      seconds,
    );
  }

  /** Calls Flink's REST API through the Service of the processor. Returns undefined if it does not respond. */

  public async rest(method: string, url: string, body?: unknown): Promise<any> {
    const answer = await this.api
      .request(method, `/api/v1/namespaces/${this.namespace}/services/${this.name}-rest:rest/proxy${url}`, body)
      .catch(() => undefined);
    return answer && answer.status < 300 ? answer.body : undefined;
  }

  /** Returns the job of the current run. After a release, leaders of the previous run answer until they have ended. */
  public async job(): Promise<JobSeen | undefined> {
    const overview = await this.rest('GET', '/jobs/overview');
    const [job] = overview?.jobs ?? [];
    if (this.run && job?.jid !== deriveJobId(`/${this.namespace}/${this.name}.${this.run}`)) {
      return undefined;
    }
    return (
      job && {
        id: job.jid,
        state: job.state,
        whole: job.state === 'RUNNING' && job.tasks.running + job.tasks.finished === job.tasks.total,
      }
    );
  }

  /** Waits until all tasks of the job run, and returns its ID. */
  public async running(seconds = PATIENCE_SECONDS): Promise<string> {
    return this.until(
      'the job runs',
      async () => {
        const job = await this.job();
        return job?.whole ? job.id : undefined;
      },
      seconds,
    );
  }

  /** Waits until all tasks run and two more checkpoints are completed. The second one began after this call. */
  public async goesOn(): Promise<void> {
    const job = await this.running();
    const completed = async () =>
      (await this.rest('GET', `/jobs/${job}/checkpoints`))?.counts?.completed as number | undefined;
    const before = await this.until('the REST API returns checkpoints', completed);
    await this.until('two more checkpoints', async () => (((await completed()) ?? 0) >= before + 2 ? true : undefined));
  }

  /** Returns the ID of the last completed checkpoint, or undefined if the job does not answer. */
  public async lastCheckpoint(): Promise<number | undefined> {
    const job = await this.job();
    return job && (await this.rest('GET', `/jobs/${job.id}/checkpoints`))?.latest?.completed?.id;
  }

  /** Returns the kind of state from which the job started last. */
  public async beganWith(): Promise<'savepoint' | 'checkpoint' | 'nothing'> {
    const { latest } = await this.until('the REST API returns checkpoints', () =>
      this.running().then((job) => this.rest('GET', `/jobs/${job}/checkpoints`)),
    );
    if (!latest.restored || latest.restored.external_path.endsWith('/runs/empty')) return 'nothing';
    return latest.restored.is_savepoint ? 'savepoint' : 'checkpoint';
  }

  /** Returns the path of the checkpoint or savepoint from which the job started last. */
  public async restoredPath(): Promise<string | undefined> {
    const { latest } = await this.until('the REST API returns checkpoints', () =>
      this.running().then((job) => this.rest('GET', `/jobs/${job}/checkpoints`)),
    );
    return latest.restored?.external_path;
  }

  public async until<T>(what: string, ask: () => Promise<T | undefined>, seconds = PATIENCE_SECONDS): Promise<T> {
    for (const end = Date.now() + seconds * 1000; ;) {
      const got = await ask();
      if (got !== undefined) {
        return got;
      }
      if (Date.now() > end) {
        throw new Error(`not in ${seconds} s: ${what}; ${await this.seen()}`);
      }
      await new Promise((go) => setTimeout(go, EVERY_MILLIS));
    }
  }

  /** Describes the state of the job and its pods, for error messages. */
  public async seen(): Promise<string> {
    const pods = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: this.namespace });
    const said = await Promise.all(
      pods.map(async ({ metadata: { name }, status, spec }) => {
        const log = await this.api.logs(this.namespace, name, spec.containers[0].name).catch(() => '');
        return `${name} ${status?.phase} ${JSON.stringify(status?.containerStatuses?.[0]?.state ?? {})} ${log
          .split('\n')
          .filter((line) => /ERROR|WARN|Exception|refused/.test(line))
          .slice(-3)
          .join(' | ')}`;
      }),
    );
    return `the job: ${JSON.stringify(await this.job())}; ${said.join('; ')}`;
  }

  /** Returns the leader's pod, from the ConfigMap in which the other pods find it. */
  public async leader(): Promise<KubeObject | undefined> {
    const id = this.run ? `${this.name}.${this.run}` : this.name;
    const told = JSON.stringify(
      (await this.api.get('v1', 'ConfigMap', `${id}-cluster-config-map`, this.namespace))?.data ?? {},
    );
    return (await this.members('leader')).find((pod) => told.includes(`${pod.status.podIP}:`));
  }

  /** Waits until another pod than `former` is the leader. */
  public async leadsAnother(former: KubeObject): Promise<KubeObject> {
    return this.until(`another pod than ${former.metadata.name} is the leader`, async () => {
      const now = await this.leader();
      return now && now.metadata.name !== former.metadata.name ? now : undefined;
    });
  }

  /** Returns the names of the ConfigMaps that Flink created for its runs. */
  public async kept(): Promise<string[]> {
    const maps = await this.api.list({ apiVersion: 'v1', kind: 'ConfigMap', namespace: this.namespace });
    return maps.map(({ metadata: { name } }) => name).filter((name) => /-config-map$/.test(name));
  }
}

export abstract class Processor extends ObservedJob {
  /** Checks the output so far. Throws `Broken` if a record was not counted exactly once. */
  public abstract exactlyOnce(): Promise<{ readonly records: number }>;
}
