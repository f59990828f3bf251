// The control of NetworkPolicies: a pod without a grant can't connect to a system, while a granted one can.
import { expected } from './broken';
import { PAUSE_IMAGE } from '../../images/pause';
import { LocalCluster } from '../cluster/cluster';
import { PodNetwork } from '../cluster/pod-network';
import { KubeObject } from '../kubernetes/api';
import { isReady } from '../kubernetes/status';
import { Figures } from '../record';

const NAME = 'without-grant';
const PATIENCE_SECONDS = 60;

/** Pods of one namespace, by the beginning of their names. */
export interface Access {
  /** The pods of a system, such as `db-server`. */
  readonly servers: string;
  /** A granted client. For a system without clients, another of its own pods. */
  readonly granted: string;
}

/**
 * Runs the control for any number of systems of an installation. It also works in a namespace that is restricted, has a
 * quota, and denies by default.
 */
export async function onlyGrantedPodsConnect(
  cluster: LocalCluster,
  namespace: string,
  accesses: readonly Access[],
): Promise<Figures> {
  const stranger = await Stranger.start(cluster, namespace);
  try {
    let refusedPorts = 0;
    for (const access of accesses) {
      refusedPorts += await stranger.isRefused(access);
    }
    return { systems: accesses.length, refusedPorts };
  } finally {
    await stranger.remove();
  }
}

/**
 * A pod without a grant. Its own policy allows it to connect everywhere, so only the policies of a system can refuse
 * it.
 */
export class Stranger {
  public static async start(cluster: LocalCluster, namespace: string): Promise<Stranger> {
    const stranger = new Stranger(cluster, namespace);
    await cluster.api.applyAll(stranger.objects);
    await cluster.api.until(
      'the stranger runs',
      { apiVersion: 'v1', kind: 'Pod', namespace, labels: `app=${NAME}` },
      (pods) => pods.some(isReady),
      PATIENCE_SECONDS,
    );
    return stranger;
  }

  private constructor(
    private readonly cluster: LocalCluster,
    private readonly namespace: string,
  ) {}

  /**
   * Checks that the stranger is refused on each port on which a server listens, and returns their number. A refusal
   * looks like a closed port, so the granted pod must connect first, and the stranger must connect once a policy admits
   * it.
   */
  public async isRefused({ servers, granted }: Access): Promise<number> {
    const [server] = await this.running(servers);
    const client = (await this.running(granted)).find(({ metadata }) => metadata.uid !== server.metadata.uid)!;
    const [stranger] = await this.running(NAME);
    const ports = await (await PodNetwork.of(this.cluster, server)).listeningPorts();
    const openPorts = async (from: KubeObject) => {
      const network = await PodNetwork.of(this.cluster, from);
      const open = await Promise.all(ports.map((port) => network.connects(server.status.podIP, port)));
      return ports.filter((_, i) => open[i]);
    };
    const connects = (from: KubeObject) =>
      this.cluster.until(
        `${from.metadata.name} connects to ${server.metadata.name} on one of the ports ${ports}`,
        async () => (await openPorts(from)).length > 0,
        PATIENCE_SECONDS,
      );

    await connects(client);
    const forStranger = await openPorts(stranger);
    expected(forStranger.length === 0, `a pod without a grant connects to ${server.metadata.name} on ${forStranger}`);

    const admission = this.policy(`${NAME}-to-${server.metadata.name}`, server.metadata.labels!, {
      ingress: [{ from: [{ podSelector: { matchLabels: { app: NAME } } }] }],
    });
    await this.cluster.api.apply(admission);
    try {
      await connects(stranger);
    } finally {
      await this.cluster.api.delete(admission);
    }
    return ports.length;
  }

  public async remove(): Promise<void> {
    for (const object of this.objects) {
      await this.cluster.api.delete(object, { gracePeriodSeconds: 0 });
    }
  }

  private async running(name: string): Promise<KubeObject[]> {
    const all = await this.cluster.api.list({ apiVersion: 'v1', kind: 'Pod', namespace: this.namespace });
    const pods = all.filter(
      ({ metadata, status }) =>
        metadata.name.startsWith(name) && status.phase === 'Running' && !metadata.deletionTimestamp,
    );
    if (pods.length === 0) {
      throw new Error(`no pod ${name} runs in ${this.namespace}`);
    }
    return pods;
  }

  private get objects(): KubeObject[] {
    const size = { 'cpu': '50m', 'memory': '32Mi', 'ephemeral-storage': '1Mi' };
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: NAME, namespace: this.namespace, labels: { app: NAME } },
      spec: {
        automountServiceAccountToken: false,
        securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
        containers: [
          {
            name: NAME,
            image: PAUSE_IMAGE,
            resources: { requests: size, limits: size },
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
          },
        ],
      },
    };
    return [this.policy(NAME, { app: NAME }, { egress: [{}], policyTypes: ['Egress'] }), pod];
  }

  private policy(name: string, matchLabels: Record<string, string>, rules: object): KubeObject {
    return {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name, namespace: this.namespace },
      spec: { podSelector: { matchLabels }, ...rules },
    };
  }
}
