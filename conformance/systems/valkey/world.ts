// A Valkey cluster in its own namespace, with the means to observe it. Clients run in the test's process, which reaches
// pods and Services.
import { randomUUID } from 'crypto';
import { Connection, Login, Reply } from './connection';
import { CLIENT, CLUSTER, declare, SERVERS, ValkeyDeclaration } from './declaration';
import { UntimedClients } from './untimed-clients';
import { Writer } from './writer';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Defect, withDefects } from '../../harness/guarantees/defect';
import { Api, KubeObject, Selection } from '../../harness/kubernetes/api';
import { namespaceOf, removeAtOnce } from '../../harness/kubernetes/namespace';
import { isReady } from '../../harness/kubernetes/status';
import { poll } from '../../harness/poll';

/** A time limit that also holds on a busy machine. */
export const PATIENCE_SECONDS = 240;

export const SERVER_PORT = 6379,
  PROXY_PORT = 6380,
  SENTINEL_PORT = 26379;

export class ValkeyWorld {
  public readonly api: Api;
  public readonly namespace: string;
  public readonly servers: Selection;
  private readonly writers: Writer[] = [];
  private readonly untimed: UntimedClients[] = [];

  public constructor(
    public readonly cluster: LocalCluster,
    public declaration: ValkeyDeclaration,
    private readonly defects: Defect[] = [],
  ) {
    this.api = cluster.api;
    this.namespace = declaration.namespace;
    this.servers = {
      apiVersion: 'v1',
      kind: 'Pod',
      namespace: this.namespace,
      labels: `app.kubernetes.io/instance=${CLUSTER},app.kubernetes.io/component=server`,
    };
  }

  public async apply(changes: Partial<ValkeyDeclaration> = {}): Promise<void> {
    this.declaration = { ...this.declaration, ...changes };
    await this.api.applyAll([namespaceOf(this.namespace), ...withDefects(declare(this.declaration), this.defects)]);
  }

  public async remove(): Promise<void> {
    this.untimed.forEach((clients) => clients.abandon());
    await Promise.all(this.writers.map((writer) => writer.stop()));
    await removeAtOnce(this.api, this.namespace, [], PATIENCE_SECONDS);
  }

  /**
   * Waits until all pods have the newest template and are Ready, and the primary has all replicas. Returns the pods.
   */
  public async settled(): Promise<KubeObject[]> {
    const {
      api,
      namespace,
      declaration: { replicas },
    } = this;
    try {
      await api.until(
        `${SERVERS} is rolled out`,
        { apiVersion: 'apps/v1', kind: 'StatefulSet', namespace },
        (sets) =>
          sets.some(
            ({ metadata, status }) =>
              metadata.name === SERVERS &&
              status.observedGeneration === metadata.generation &&
              status.replicas === replicas &&
              status.updatedReplicas === replicas &&
              status.readyReplicas === replicas,
          ),
        PATIENCE_SECONDS,
      );
      await this.eventually(
        'the primary has all replicas',
        async () => (await this.info()).match(/state=online/g)?.length === replicas - 1 || replicas === 1,
      );
      return await api.until(
        'all servers are Ready',
        this.servers,
        (pods) => pods.length === replicas && pods.every(isReady),
        PATIENCE_SECONDS,
      );
    } catch (failed) {
      throw new Error(`${(failed as Error).message}\n${await this.logs()}`, { cause: failed });
    }
  }

  public pods(): Promise<KubeObject[]> {
    return this.api.list(this.servers).then((pods) => pods.map((pod) => ({ ...pod, apiVersion: 'v1', kind: 'Pod' })));
  }

  /** Returns the pod to which the cluster's address leads. */
  public async primary(): Promise<KubeObject> {
    const [, name] = (await this.eventually('the address leads to a server', () =>
      this.send('default', 'CONFIG', 'GET', 'replica-announce-ip'),
    )) as string[];
    return (await this.pods()).find((pod) => name.startsWith(`${pod.metadata.name}.`))!;
  }

  /** Returns the login of a user at the Service, or at a port of a pod. */
  public async login(user: string, at?: { pod: KubeObject; port: number }): Promise<Login> {
    const { api, namespace } = this;
    const place = at
      ? { address: at.pod.status.podIP, port: at.port, host: `${at.pod.metadata.name}.${SERVERS}.${namespace}.svc` }
      : {
          address: await this.serviceAddress(),
          port: SERVER_PORT,
          host: `${CLUSTER}.${namespace}.svc`,
        };
    return {
      ...place,
      user,
      ca: await api.secretValue(namespace, `${SERVERS}-tls`, 'ca.crt'),
      password: await api.secretValue(
        namespace,
        `${CLUSTER}-${user === 'default' ? 'admin' : user}-password`,
        'password',
      ),
    };
  }

  /** Sends one command to the Service as a user, or with a login. */
  public async send(as: string | Login, ...command: string[]): Promise<Reply> {
    const connection = await Connection.open(typeof as === 'string' ? await this.login(as) : as);
    return connection.send(...command).finally(() => connection.close());
  }

  /** Returns INFO of the primary. */
  public async info(): Promise<string> {
    return String(await this.send('default', 'INFO'));
  }

  /** Starts a writer with the user of the grant, and waits for its first writes. */
  public async writer(at?: { pod: KubeObject; port: number }): Promise<Writer> {
    const resolve = at ? undefined : () => this.serviceAddress();
    const writer = new Writer(await this.login(CLIENT, at), `session:written-${randomUUID()}`, resolve);
    this.writers.push(writer);
    await writer.goesOn(PATIENCE_SECONDS);
    return writer;
  }

  /** Starts clients without timeouts, with the user of the grant. */
  public async untimedClients(at?: { pod: KubeObject; port: number }): Promise<UntimedClients> {
    const clients = new UntimedClients(await this.login(CLIENT, at));
    this.untimed.push(clients);
    return clients;
  }

  /** Repeats `attempt` until it neither fails nor returns false, and returns its result. */
  public eventually<T>(what: string, attempt: () => Promise<T>): Promise<T> {
    return poll(what, attempt, { seconds: PATIENCE_SECONDS, pauseMs: 500 });
  }

  /** Makes the kubelets update the mounted files now. They would do it within about a minute. */
  public async refreshMounts(): Promise<void> {
    for (const pod of await this.pods()) {
      await this.api.patch(pod, { metadata: { annotations: { 'conformance/refreshed': String(Date.now()) } } });
    }
  }

  /** The last lines of all containers, for errors. */
  public async logs(): Promise<string> {
    const containers = (await this.pods()).flatMap((pod) =>
      (pod.spec.containers as { name: string }[]).map(({ name }) => [pod.metadata.name, name]),
    );
    const tail = async ([pod, name]: string[]) =>
      `${pod} ${name}:\n${(await this.api.logs(this.namespace, pod, name).catch(String)).split('\n').slice(-15).join('\n')}`;
    return (await Promise.all(containers.map(tail))).join('\n');
  }

  private async serviceAddress(): Promise<string> {
    return (await this.api.get('v1', 'Service', CLUSTER, this.namespace))!.spec.clusterIP;
  }
}
