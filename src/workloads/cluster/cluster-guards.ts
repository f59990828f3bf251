/**
 * Requests that the API server rejects, by admission policies.
 */
export interface ClusterGuards {
  /**
   * Reject a smaller number of members, unless the removed members were listed in the StatefulSet's annotation
   * `cdk8s-data/draining` before. Kafka's Job must also have moved their data, and Cassandra's members must have left
   * the ring. Requests through `/scale` (`kubectl scale`, autoscalers) can never remove members. The guard can't see
   * whether `nodetool cleanup` has run, and a missing Job or ring ConfigMap doesn't stop the change.
   * @default false
   * @throws if the Kubernetes version of the platform is older than 1.30
   */
  readonly scaleIn?: boolean;
  /**
   * Make rolling restarts wait for members that are down. Without it, the StatefulSet controller of Kubernetes before
   * 1.37 restarts Ready members while another one is down, and the preStop hook delays this only for a limited time.
   * The restart continues when all members are Ready. Deletions by people and evictions are allowed.
   * @default false
   * @throws if the Kubernetes version of the platform is older than 1.30
   */
  readonly rollout?: boolean;
}
