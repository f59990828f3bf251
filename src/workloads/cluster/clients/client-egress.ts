import { Chart } from 'cdk8s';
import { INetworkPolicyPeer, IPodSelector } from 'cdk8s-plus-27';
import { ClusterName } from './secret-copies';
import type * as k8s from '../../../core/manifests/k8s';
import { PlainObject } from '../../../core/manifests/write/plain-object';
import { DestinationPlan, SitePlan } from '../../../core/plan';
import { Platform } from '../../../core/platform/platform';
import { withResolvedTokens } from '../../../core/props/resolve-tokens';
import { contentHash } from '../../../render/builtin/content-hash';
import { MANAGED_BY_LABEL, MANAGED_BY_VALUE } from '../../../render/builtin/names';
import { tcpPorts, egressToDestinations, egressToDns } from '../../../render/builtin/networking/egress/rules';
import { namespacePeer } from '../../../render/builtin/networking/network-policy';
import { toKubeLabelSelector } from '../../grantees/label-selector';

/** A declared cluster, which has pods, or an existing one, which has only addresses. */
export type ReachableCluster = ClusterName & (IPodSelector | { readonly destinations: DestinationPlan[] });

export function isDeclaredCluster(cluster: ReachableCluster): cluster is ClusterName & IPodSelector {
  return !('destinations' in cluster);
}

/** The pods of a granted workload. */
export interface ClientPods {
  readonly peer: INetworkPolicyPeer;
  readonly namespaceName: string;
  /** The name of their user, or of the job. */
  readonly name: string;
  /** Whether the pods are in another namespace than the chart that selects them, so that their platform is unknown. */
  readonly inForeignNamespace?: boolean;
  /** Another address of an existing server, to which these pods connect instead of the clients' address. */
  readonly destinations?: DestinationPlan[];
}

/** Allows granted workloads to connect to a cluster from namespaces that deny egress by default. */
export class ClientEgress {
  private readonly policyIds = new Set<string>();

  constructor(
    private readonly cluster: ReachableCluster,
    private readonly site: SitePlan,
  ) {}

  /**
   * Adds a policy to the chart of the client. An egress policy refuses all other connections of its pods, so only the
   * platform of the client's own namespace can ask for one.
   */
  public allow({ peer, namespaceName, name, inForeignNamespace, destinations }: ClientPods, ports: number[]): void {
    const { cluster } = this;
    const inClusterNamespace = namespaceName === cluster.namespaceName;
    const clientPlatformEgress = inForeignNamespace ? undefined : Platform._appliedTo(peer)?._toSite().egress;
    const egress = clientPlatformEgress ?? (inClusterNamespace ? this.site.egress : undefined);
    if (!egress) return;
    const podSelector = toKubeLabelSelector(peer.toPodSelector()!.toPodSelectorConfig());
    // Several workloads can share a user, and one workload can have users for different ports.
    const policyName = `${cluster.clusterName}-egress-of-${name}-${contentHash([cluster.namespaceName, podSelector, destinations ?? ports], 8)}`;
    const id = `NetworkPolicy-${policyName}-in-${namespaceName}`;
    if (this.policyIds.has(id)) return;
    this.policyIds.add(id);
    new PlainObject(Chart.of(peer), id, {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: policyName, namespace: namespaceName, labels: { [MANAGED_BY_LABEL]: MANAGED_BY_VALUE } },
      spec: {
        egress: [
          egressToDns(withResolvedTokens(peer, egress)),
          ...this.egressToCluster(inClusterNamespace, ports, destinations),
        ],
        podSelector,
        policyTypes: ['Egress'],
      },
    } satisfies k8s.NetworkPolicy);
  }

  private egressToCluster(
    inClusterNamespace: boolean,
    ports: number[],
    destinations?: DestinationPlan[],
  ): k8s.NetworkPolicyEgressRule[] {
    const { cluster } = this;
    if (!isDeclaredCluster(cluster)) {
      return egressToDestinations(cluster.namespaceName, destinations ?? cluster.destinations);
    }
    const members: k8s.NetworkPolicyPeer = {
      ...(!inClusterNamespace && namespacePeer(cluster.namespaceName)),
      podSelector: toKubeLabelSelector(cluster.toPodSelectorConfig()),
    };
    return [{ to: [members], ports: tcpPorts(ports) }];
  }
}
