import { Chart } from 'cdk8s';
import { INetworkPolicyPeer, IPodSelector, NetworkPolicyPeerConfig, PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct, IConstruct } from 'constructs';
import { Grantee, GranteeContainer } from './grantee';
import { InvalidValue, refuse } from '../../core/guarantees/message';
import { chartNamespace } from '../../core/props/construct';
import { PlannedWorkload } from '../../render/planned-workload';

type CallSite = Pick<InvalidValue, 'path' | 'what'>;

/**
 * Whether a construct is `Pods` of any cdk8s-plus version. The clusters and jobs of this library select their pods too.
 */
export function isPodSelection(construct: IConstruct): construct is IPodSelector {
  return (
    'toPodSelectorConfig' in construct &&
    'toNetworkPolicyPeerConfig' in construct &&
    !PlannedWorkload.findFor(construct)
  );
}

/**
 * Pods that another program or tool deploys. A grant can't change them, so it gives them a user, Secrets and network
 * access.
 */
export class SelectedGrantee implements Grantee {
  public readonly chart: Chart;
  public readonly namespaceName?: string;
  public readonly userName: string;
  public readonly isSelection = true;
  public readonly inForeignNamespace: boolean;
  private pods?: INetworkPolicyPeer;

  /** @throws if the pods are not in one named namespace */
  constructor(
    call: CallSite,
    public readonly construct: IPodSelector,
  ) {
    this.chart = Chart.of(construct);
    this.userName = construct.node.id.toLowerCase();
    this.namespaceName = selectedNamespace(call, construct) ?? chartNamespace(this.chart);
    this.inForeignNamespace = this.namespaceName !== chartNamespace(this.chart);
  }

  /**
   * Returns the selected pods with an explicit namespace. Without one, a policy would select pods in the namespace of
   * the cluster.
   */
  public peer(): INetworkPolicyPeer {
    const { labelSelector } = this.construct.toPodSelectorConfig();
    this.pods ??= new PodSelection(this.construct, 'granted-pods', {
      labelSelector,
      namespaces: { names: [this.namespaceName!] },
    });
    return this.pods;
  }

  public containers(): GranteeContainer[] {
    return [];
  }
}

/** A pod selection from an existing `PodSelectorConfig`, which `Pods.select()` does not accept. */
class PodSelection extends Construct implements IPodSelector, INetworkPolicyPeer {
  constructor(
    scope: IConstruct,
    id: string,
    private readonly config: PodSelectorConfig,
  ) {
    super(scope, id);
  }

  public toPodSelectorConfig(): PodSelectorConfig {
    return this.config;
  }

  public toNetworkPolicyPeerConfig(): NetworkPolicyPeerConfig {
    return { podSelector: this.config };
  }

  public toPodSelector(): IPodSelector {
    return this;
  }
}

function selectedNamespace(call: CallSite, pods: IPodSelector): string | undefined {
  const { namespaces } = pods.toPodSelectorConfig();
  if (namespaces === undefined) return undefined;
  const { names = [], labelSelector } = namespaces;
  if (names.length === 1 && (labelSelector?.isEmpty() ?? true)) return names[0];
  return refuse({
    ...call,
    problem: `${pods.node.path} does not select one namespace by its name, but the Secrets of a grant must be in the namespace of its pods`,
    change: `make a grant for each namespace, with namespaces: Namespaces.select(chart, 'namespace', { names: ['${names[0] ?? 'wiki'}'] })`,
  });
}
