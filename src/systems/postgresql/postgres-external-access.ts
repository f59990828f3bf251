import { refuse } from '../../core/guarantees/message';
import { ExposureType, ExposurePlan } from '../../core/plan';
import { checkInRange, formatValue } from '../../core/props/values';
import {
  DNS_NAME,
  extractHostName,
  MAX_NODE_PORT,
  MIN_NODE_PORT,
  resolveCommonExposure,
  resolveLoadBalancer,
} from '../../workloads/cluster/exposure';

/**
 * Options of all types of external access.
 */
export interface PostgresExternalAccessOptions {
  /**
   * The DNS name that clients connect to, such as `db.example.com`. The server's certificate gets it; with
   * `Certificates.secrets()`, add it yourself.
   */
  readonly host: string;
  /**
   * Whether external-dns publishes the name, by annotations of the Service.
   * @default false - you publish the name by other means
   */
  readonly externalDns?: boolean;
  /**
   * Further annotations of the Service. Annotations that configure the platform can't be overridden.
   * @default - none
   */
  readonly annotations?: Record<string, string>;
}

/**
 * Options of external access through a load balancer.
 */
export interface PostgresLoadBalancerOptions extends PostgresExternalAccessOptions {
  /**
   * Whether the load balancer has a public address. Otherwise its address is in the private network of the platform.
   * With `Platform.onPrem()`, the address pool of the load balancer decides.
   * @default false
   */
  readonly internet?: boolean;
  /**
   * Address ranges (CIDR) from which the load balancer accepts connections: `['203.0.113.0/24']`. They don't protect
   * the node port behind it.
   * @default - all; on EKS, unless `internet` is true, the ranges of the VPC
   */
  readonly allowedSourceRanges?: string[];
  /**
   * The class of the load balancer, such as `eks.amazonaws.com/nlb`. It can't be changed later.
   * @default - the Kubernetes cluster's default
   */
  readonly loadBalancerClass?: string;
}

/**
 * Options of external access through a node port.
 */
export interface PostgresNodePortOptions extends PostgresExternalAccessOptions {
  /** The port on all nodes, from 30000 to 32767. */
  readonly nodePort: number;
}

/**
 * Access to the primary for clients outside of the Kubernetes cluster, through the Service `<cluster>-external`.
 */
export class PostgresExternalAccess {
  /**
   * Creates a load balancer with the port 5432. It needs a `Platform`, which defines the annotations of load balancers.
   * @throws if a name, range or annotation is not valid
   */
  public static loadBalancer(options: PostgresLoadBalancerOptions): PostgresExternalAccess {
    const path = 'PostgresExternalAccess.loadBalancer';
    return new PostgresExternalAccess({ host: checkHost(path, options.host), ...resolveLoadBalancer(path, options) });
  }

  /**
   * Opens a port on every node. The name may resolve to any nodes.
   * @throws if a name, port or annotation is not valid
   */
  public static nodePort(options: PostgresNodePortOptions): PostgresExternalAccess {
    const path = 'PostgresExternalAccess.nodePort';
    const { nodePort } = options;
    const host = checkHost(path, options.host);
    checkInRange(path, 'nodePort', nodePort, MIN_NODE_PORT, MAX_NODE_PORT);
    return new PostgresExternalAccess({
      type: ExposureType.NODE_PORT,
      host,
      nodePort,
      ...resolveCommonExposure(path, options),
    });
  }

  private constructor(
    /** @internal */
    public readonly _exposure: ExposurePlan,
  ) {}
}

function checkHost(path: string, host: string): string {
  if (DNS_NAME.test(host)) return host;
  const name = extractHostName(host);
  return refuse({
    path,
    what: 'host',
    got: formatValue(host),
    expected: 'a DNS name in lower case, because the certificate contains names',
    change: `write host: '${DNS_NAME.test(name) ? name : 'db.example.com'}'`,
  });
}
