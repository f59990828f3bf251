// A namespace with data systems and their clients, with the means to observe and restart them.
import { Broken } from '../harness/guarantees/broken';
import { Api, KubeObject } from '../harness/kubernetes/api';
import { removeAtOnce } from '../harness/kubernetes/namespace';
import { condition, isReady } from '../harness/kubernetes/status';
import { poll } from '../harness/poll';

/** A time limit that also holds on a busy machine. */
export const PATIENCE_SECONDS = 300;

/** A password with the characters that have a meaning in URLs, JSON, shells or Kubernetes' variables. */
export const SPECIAL_PASSWORD = 'p@ss:w/rd?#%41+ &x="\\\'$(HOME)ä';

export class World {
  public constructor(
    public readonly api: Api,
    public readonly namespace: string,
    public readonly objects: readonly KubeObject[],
  ) {}

  /** @param level the Pod Security level that the namespace enforces */
  public async apply(level: 'baseline' | 'restricted' = 'baseline'): Promise<void> {
    const labels = { 'pod-security.kubernetes.io/enforce': level };
    await this.api.applyAll([
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: this.namespace, labels } },
      ...this.objects,
    ]);
  }

  public remove(): Promise<void> {
    return removeAtOnce(this.api, this.namespace, [], PATIENCE_SECONDS);
  }

  /** Returns the pods whose names begin with a word, except those that are being deleted. */
  public async pods(name = ''): Promise<KubeObject[]> {
    const all = await this.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: this.namespace });
    return all
      .filter(({ metadata }) => metadata.name.startsWith(name) && !metadata.deletionTimestamp)
      .map((pod) => ({ ...pod, apiVersion: 'v1', kind: 'Pod' }));
  }

  /** Waits until a workload has pods, and all are Ready. */
  public async ready(...names: string[]): Promise<void> {
    for (const name of names) {
      await this.eventually(`${name} is Ready`, () =>
        this.pods(name).then((pods) => pods.length > 0 && pods.every(isReady)),
      );
    }
  }

  /** Waits for the Job whose name begins with a word. */
  public async complete(name: string): Promise<void> {
    const jobs = () => this.api.list({ apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace });
    await this.eventually(`the Job ${name} is complete`, async () =>
      (await jobs()).some((job) => job.metadata.name.startsWith(name) && condition(job, 'Complete')),
    );
  }

  /** Deletes a Job and applies it again, as the manual says to do after a password was changed. */
  public async runAgain(name: string): Promise<void> {
    const job = this.objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith(name))!;
    await this.api.delete(job);
    await this.api.apply(job);
    await this.complete(name);
  }

  /** Deletes the pods of workloads, and waits for their successors. */
  public async restart(...names: string[]): Promise<void> {
    for (const name of names) {
      for (const pod of await this.pods(name)) {
        await this.api.delete(pod);
      }
    }
    await this.ready(...names);
  }

  public secret(name: string, key: string): Promise<string> {
    return this.api.secretValue(this.namespace, name, key);
  }

  public async setPassword(secretName: string, password: string): Promise<void> {
    await this.api.apply(
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: secretName, namespace: this.namespace },
        stringData: { password },
      },
      { manager: 'person' },
    );
  }

  /** Runs a command in the first container of a workload. Returns its output, or throws it. */
  public async run(name: string, ...command: string[]): Promise<string> {
    const [{ metadata, spec }] = await this.pods(name);
    const { code, out, err } = await this.api.exec(this.namespace, metadata.name, spec.containers[0].name, command);
    if (code !== 0) {
      throw new Error(`${name}: exit code ${code}: ${out}${err.slice(-1500)}`);
    }
    return out.trim();
  }

  /** Runs a statement as the superuser of the cluster `db`. */
  public sql(database: string, statement: string): Promise<string> {
    return this.run('db-server', 'psql', '--no-align', '--tuples-only', `--command=${statement}`, database);
  }

  /** Repeats `attempt` until it neither fails nor returns false, and returns its result. */
  public eventually<T>(what: string, attempt: () => Promise<T | false>): Promise<T> {
    return poll(what, attempt, {
      seconds: PATIENCE_SECONDS,
      explain: async (message) => new Broken(`${message}\n${await this.logs()}`),
    });
  }

  /** The states and last lines of all containers, for errors. */
  public async logs(): Promise<string> {
    const tails = (await this.pods()).flatMap(({ metadata: { name: pod }, status }) =>
      [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [{ state: status.conditions }])].map(
        async ({ name, state }) => {
          const log = await this.api.logs(this.namespace, pod, name).catch(() => '');
          return `${pod} ${name} ${JSON.stringify(state)}:\n${log.split('\n').slice(-12).join('\n')}`;
        },
      ),
    );
    return (await Promise.all(tails)).join('\n');
  }
}
