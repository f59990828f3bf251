/**
 * How an endpoint is exposed to clients outside of the Kubernetes cluster.
 */
export enum ExposureType {
  /** By a load balancer of the platform. */
  LOAD_BALANCER = 'load-balancer',
  /** By a port on every node. */
  NODE_PORT = 'node-port',
  /** By a Route of OpenShift, which passes TLS through. Only Strimzi creates them. */
  ROUTE = 'route',
}

/**
 * How clients outside of the Kubernetes cluster connect to an endpoint. The endpoint gets its own Service. With the
 * role EACH, each member gets its own Service.
 */
export interface ExposurePlan {
  /** The type of exposure. */
  readonly type: ExposureType;
  /**
   * The host name that clients connect to. The certificate contains it. With the role EACH, `{ordinal}` is a
   * placeholder for the member's ordinal.
   */
  readonly host: string;
  /**
   * The node port. With the role EACH it is the port of the first member; each further member has the next one. Only
   * with NODE_PORT.
   */
  readonly nodePort?: number;
  /**
   * Whether the load balancer has a public address, or one in the platform's private network. Only with LOAD_BALANCER.
   * It has no effect on platforms that don't distinguish the two.
   */
  readonly internet?: boolean;
  /**
   * Address ranges (CIDR) from which the load balancer accepts connections. Only with LOAD_BALANCER.
   * @default - all
   */
  readonly sourceRanges?: string[];
  /**
   * The class of the load balancer. Only with LOAD_BALANCER.
   * @default - the Kubernetes cluster's default
   */
  readonly loadBalancerClass?: string;
  /** Whether the Services are annotated so that external-dns publishes the host name. */
  readonly publishHost?: boolean;
  /**
   * Further annotations of the Services. Annotations that configure the platform or external-dns can't be overridden.
   */
  readonly annotations?: Record<string, string>;
}
