import { ExposurePlan } from './exposure';

/**
 * The members that an endpoint connects to.
 */
export enum EndpointRole {
  /** Any member. */
  ANY = 'any',
  /** The member that accepts writes. */
  PRIMARY = 'primary',
  /** Each member, at a separate address. */
  EACH = 'each',
}

/**
 * How the pods that have the role of an endpoint are selected.
 */
export enum MemberSelection {
  /** All ready pods have the role. */
  ALL = 'all',
  /** By ordinal: the primary is the first pod. With the role EACH, each pod is selected by its own ordinal. */
  ORDINAL = 'ordinal',
}

/**
 * How clients authenticate.
 */
export enum Credentials {
  /** No authentication. */
  NONE = 'none',
  /** A client certificate: mutual TLS (mTLS). */
  CERTIFICATE = 'certificate',
  /** A password. */
  PASSWORD = 'password',
}

/** An address for clients. */
export interface EndpointPlan {
  /** Short name, such as `bootstrap`. */
  readonly name: string;
  /**
   * The suffix of the Service's name: `rw` gives `<name>-rw`. With the role EACH it follows the member's name:
   * `<name>-node-0-rw`. Endpoints with the same suffix share a Service, unless they are exposed.
   * @default - none: the Service has the workload's name
   */
  readonly suffix?: string;
  /** The component that serves the endpoint. */
  readonly component: string;
  /** Name of the component's port. */
  readonly port: string;
  /**
   * The port of the Service, if clients use another number than the pods. Not with `exposure`.
   * @default - the number of the component's port
   */
  readonly servicePort?: number;
  /** Which members of the component serve it. */
  readonly role: EndpointRole;
  /** How these members are selected. */
  readonly selectedBy: MemberSelection;
  /** Whether the connection is encrypted. */
  readonly encrypted: boolean;
  /** How clients authenticate. */
  readonly credentials: Credentials;
  /** Whether clients can log in with only a password, and then have the permissions of the administrator. */
  readonly passwordOnly?: boolean;
  /**
   * How clients outside of the Kubernetes cluster connect.
   * @default - they can't
   */
  readonly exposure?: ExposurePlan;
}
