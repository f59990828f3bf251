// A ring with its clients in its own namespace, on which the experiments run.
import { attempt, CLIENT_CONTAINER, Outcome, PATIENCE_SECONDS, Request, Row, WITNESS } from './client';
import { CassandraDeclaration, CLUSTER, declare, MEMBER, MEMBERS } from './declaration';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Defect, withDefects } from '../../harness/guarantees/defect';
import { Api, KubeObject, Selection } from '../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../harness/kubernetes/namespace';
import { PodLogs } from '../../harness/kubernetes/pod-logs';
import { condition, containerId, isReady } from '../../harness/kubernetes/status';
import { Ledger } from '../../harness/ledger';
import { poll } from '../../harness/poll';
import { forPrometheusOperator } from '../../harness/watching/scraped';

export class CassandraWorld {
  public readonly api: Api;
  public readonly namespace: string;
  /** The rows that the witness has written, and its errors. */
  public readonly ledger = new Ledger();
  private readonly selection: Selection;
  private readonly witness: PodLogs;
  private objects: KubeObject[] = [];

  public constructor(
    public readonly cluster: LocalCluster,
    public declaration: CassandraDeclaration,
    private readonly defects: readonly Defect[] = [],
  ) {
    const { api } = cluster,
      { namespace } = declaration;
    this.api = api;
    this.namespace = namespace;
    this.selection = {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace,
      labels: `app.kubernetes.io/instance=${CLUSTER},app.kubernetes.io/component=${MEMBER}`,
    };
    this.witness = new PodLogs(api, { namespace, prefix: `${WITNESS}-`, container: CLIENT_CONTAINER }, (line) =>
      this.ledger.take(line),
    );
  }

  /** `written`: the manifests, if another release of the library synthesized them. */
  public async apply(changes: Partial<CassandraDeclaration> = {}, written?: KubeObject[]): Promise<void> {
    this.declaration = { ...this.declaration, ...changes };
    this.objects = withDefects(written ?? declare(this.declaration), this.defects).filter(
      (object) => !forPrometheusOperator(object),
    );
    await this.api.applyAll([namespaceOf(this.namespace), ...this.objects]);
    this.witness.follow();
  }

  public async remove(): Promise<void> {
    this.witness.close();
    await removeAtOnce(this.api, this.namespace, this.objects, PATIENCE_SECONDS);
  }

  /** Waits until the pods of the members meet a condition, and returns them in the order of their ordinals. */
  public async members(
    what = 'exist',
    holds: (pods: KubeObject[]) => boolean = () => true,
    seconds = PATIENCE_SECONDS,
  ): Promise<KubeObject[]> {
    const pods = await this.explained(
      this.api.until(`${this.namespace}: members ${what}`, this.selection, holds, seconds),
    );
    return pods
      .map((pod) => ({ ...pod, apiVersion: 'v1', kind: 'Pod' }))
      .sort((a, b) => a.metadata.name.localeCompare(b.metadata.name));
  }

  /**
   * Waits until all members have the newest template and are Ready. None may still run in the containers of the
   * `former` pods.
   */
  public async settled(former: readonly KubeObject[] = []): Promise<KubeObject[]> {
    const {
        api,
        namespace,
        declaration: { replicas },
      } = this,
      ended = former.map(containerId),
      seconds = 2 * PATIENCE_SECONDS;
    await this.explained(
      api.until(
        `${MEMBERS} is rolled out`,
        { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace },
        (sets) =>
          sets.some(
            ({ metadata, status }) =>
              status.observedGeneration === metadata.generation && status.updatedReplicas === replicas,
          ),
        seconds,
      ),
    );
    const started = (pod: KubeObject) => !ended.includes(containerId(pod));
    return this.members(
      'are Ready',
      (pods) => pods.length === replicas && pods.every((pod) => isReady(pod) && started(pod)),
      seconds,
    );
  }

  /** Waits until the Job has created keyspaces and roles. */
  public async setUp(): Promise<void> {
    const { name } = this.objects.find(
      ({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith(`${CLUSTER}-setup-`),
    )!.metadata;
    await this.explained(
      this.api.until(
        `Job ${name} is complete`,
        { apiVersion: 'batch/v1', kind: 'Job', namespace: this.namespace },
        (jobs) => jobs.some((job) => job.metadata.name === name && condition(job, 'Complete')),
        PATIENCE_SECONDS,
      ),
    );
  }

  /** Runs a statement with the grant of a workload, and returns the outcome even after an error. */
  public attempt(request: Request, workload = WITNESS): Promise<Outcome> {
    return this.eventually('a client runs', () => attempt(this.api, this.namespace, workload, request));
  }

  /** Repeats a statement until it succeeds, and returns its rows. */
  public query(request: Request, workload = WITNESS): Promise<Row[]> {
    return this.eventually(request.cql, async () => {
      const { rows, error } = await attempt(this.api, this.namespace, workload, request);
      if (!rows) {
        throw new Error(error);
      }
      return rows;
    });
  }

  /** Runs a command in the container of a member as a person would, and returns its output. */
  public run(pod: KubeObject, ...command: string[]): Promise<string> {
    return this.api.output(this.namespace, pod.metadata.name, MEMBER, command, PATIENCE_SECONDS);
  }

  /**
   * Repeats `action` until it neither fails nor returns false, and returns its result. It pauses in between, because
   * actions start programs in pods.
   */
  public eventually<T>(what: string, action: () => Promise<T | false>): Promise<T> {
    return poll(what, action, { seconds: PATIENCE_SECONDS, pauseMs: 3000 });
  }

  /** Adds the last lines of all members and Jobs to the error of a wait. */
  private async explained<T>(waiting: Promise<T>): Promise<T> {
    try {
      return await waiting;
    } catch (failed) {
      const logs = this.api.run(
        'logs',
        '-n',
        this.namespace,
        '--selector',
        `app.kubernetes.io/instance=${CLUSTER}`,
        '--prefix',
        '--tail=25',
      );
      throw new Error(`${(failed as Error).message}\n${logs.out.replace(/^(.{400}).+/gm, '$1')}${logs.err}`, {
        cause: failed,
      });
    }
  }
}

/** Runs experiments in a new world, and removes it afterwards. */
export async function withWorld(
  cluster: LocalCluster,
  declaration: CassandraDeclaration,
  defects: readonly Defect[],
  experiments: (world: CassandraWorld) => Promise<void>,
): Promise<void> {
  const world = new CassandraWorld(cluster, declaration, defects);
  await experiments(world).finally(() => world.remove());
}
