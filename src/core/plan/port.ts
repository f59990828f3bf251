/**
 * The clients that may connect to a port.
 */
export enum Audience {
  /** Only the components that are listed as peers of the port. */
  PEERS = 'peers',
  /** Peers, and the workloads that are declared as clients. */
  CLIENTS = 'clients',
  /** All clients, inside and outside of the Kubernetes cluster. */
  OUTSIDE = 'outside',
  /** Peers, and the Prometheus server. */
  MONITORING = 'monitoring',
}

/** A port that a component listens on. */
export interface PortPlan {
  /** Name in the pod and its Services: at most 15 lower-case characters. */
  readonly name: string;
  /** Port number, 1 to 65535. */
  readonly containerPort: number;
  /** The clients that may connect. */
  readonly audience: Audience;
  /** Names of the components of the same plan that may connect. */
  readonly peers?: string[];
  /**
   * The application protocol, for Services (`appProtocol`).
   * @default - not set
   */
  readonly appProtocol?: string;
}
