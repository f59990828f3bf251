import { ApiObject } from 'cdk8s';
import { INetworkPolicyPeer, IPodSelector, NetworkPolicyPeerConfig, PodSelectorConfig } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { declareRisks } from '../core/guarantees/named-violations';
import { Risk } from '../core/guarantees/risk';
import { WorkloadPlan } from '../core/plan';
import { requireChartNamespace } from '../core/props/construct';
import { PlannedWorkload } from '../render/planned-workload';

/**
 * The base of clusters, stream processors and jobs. Network policies can select their pods, and patches can change
 * their objects.
 */
export abstract class DataWorkload extends Construct implements IPodSelector, INetworkPolicyPeer {
  /** Its Kubernetes namespace. */
  public readonly namespaceName: string;

  protected constructor(scope: Construct, id: string, acceptedRisks?: Risk[]) {
    super(scope, id);
    declareRisks(this, acceptedRisks);
    this.namespaceName = requireChartNamespace(this);
  }

  /** Its plan as plain data. @internal */
  public get _plan(): WorkloadPlan {
    return PlannedWorkload.findFor(this)!.plan;
  }

  /**
   * Returns one of its objects, for patches. A patched object is marked, and the rules check it with the patches.
   * @throws if the object does not exist; the error lists the existing objects
   */
  public object(kind: string, name: string): ApiObject {
    return PlannedWorkload.findFor(this)!.object(kind, name);
  }

  /** The selector of its pods. */
  public abstract toPodSelectorConfig(): PodSelectorConfig;

  /** Its pods as a peer in other network policies. */
  public toNetworkPolicyPeerConfig(): NetworkPolicyPeerConfig {
    return { podSelector: this.toPodSelectorConfig() };
  }

  /** Its pods as a pod selector. */
  public toPodSelector(): IPodSelector | undefined {
    return this;
  }
}
