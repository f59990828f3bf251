/**
 * The destinations outside of a workload that its pods may connect to, in namespaces that deny egress by default.
 * Addresses are ranges (CIDR), such as `10.0.0.0/28`.
 */
export interface EgressOptions {
  /**
   * The addresses of DNS servers besides the pods in `kube-system` and `openshift-dns`, which are always allowed.
   * NodeLocal DNSCache needs its address, usually `169.254.20.10/32`, and that of the Service `kube-dns`.
   * @default - any address, on the ports 53 and 5353
   */
  readonly dnsAddresses?: string[];
  /**
   * The addresses of the API server: those of the Service `kubernetes` in the namespace `default`, and of its
   * endpoints. Cilium applies them to an API server on the cluster's nodes only with `policyCIDRMatchMode: nodes`.
   * @default - any address, on the API server's ports
   */
  readonly apiServerAddresses?: string[];
  /**
   * The ports of the Service `kubernetes` and of its endpoints.
   * @default [443, 6443]
   */
  readonly apiServerPorts?: number[];
  /**
   * The addresses of the object stores outside of the Kubernetes cluster, and of the services that issue tokens for
   * them, such as AWS STS.
   * @default - any address, on the port of each store
   */
  readonly storeAddresses?: string[];
}

/** A server outside of the workload that pods connect to, for egress rules. */
export interface DestinationPlan {
  /** Its host name or IP address. */
  readonly host: string;
  /** Its TCP ports. Empty if they are unknown, which allows all. */
  readonly ports: number[];
  /**
   * Its address ranges (CIDR).
   * @default - the namespace of the Service, if the host is one. Otherwise any address
   */
  readonly addresses?: string[];
  /** Whether a task of a declared cluster connects to it without TLS. */
  readonly plaintext?: boolean;
}

/**
 * A service mesh in the namespaces of the workloads.
 */
export enum ServiceMesh {
  /** Istio, with sidecars or in ambient mode. */
  ISTIO = 'istio',
  /** Linkerd. */
  LINKERD = 'linkerd',
}
