import { KafkaAuthentication } from './kafka-authentication';
import { refuse } from '../../core/guarantees/message';
import { ExposureType, ExposurePlan } from '../../core/plan';
import { formatValue } from '../../core/props/values';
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
export interface KafkaExternalAccessOptions {
  /**
   * The DNS name that clients connect to first, such as `kafka.example.com`. It must resolve to all brokers.
   */
  readonly bootstrapHost: string;
  /**
   * How external clients authenticate. All of them use the same listener, and therefore the same type of credentials.
   * @default KafkaAuthentication.certificate()
   */
  readonly authentication?: KafkaAuthentication;
  /**
   * Whether external-dns publishes the names, by annotations of the Services. Both annotation prefixes are written: the
   * one of external-dns up to 0.21, and the one since 0.22.0.
   * @see https://kubernetes-sigs.github.io/external-dns/latest/docs/sources/service/
   * @default false - you publish the names by other means
   */
  readonly externalDns?: boolean;
  /**
   * Further annotations for all Services. Annotations that configure the platform can't be overridden.
   * @default - none
   */
  readonly annotations?: Record<string, string>;
}

/**
 * Options of external access through load balancers.
 */
export interface KafkaLoadBalancerOptions extends KafkaExternalAccessOptions {
  /**
   * The DNS name of each broker. `{ordinal}` is a placeholder for its number, starting at 0:
   * `broker-{ordinal}.kafka.example.com`.
   */
  readonly brokerHost: string;
  /**
   * Whether the load balancers have public addresses. Otherwise their addresses are in the private network of the
   * platform, such as the VPC or virtual network. It has no effect with `Platform.onPrem()`, where the address pool of
   * the load balancer decides.
   * @default false
   */
  readonly internet?: boolean;
  /**
   * Address ranges (CIDR) from which the load balancers accept connections: `['203.0.113.0/24']`. The platform must
   * support `loadBalancerSourceRanges`, as AKS, EKS and GKE do. The ranges don't protect the node ports behind the load
   * balancers.
   * @default - all; on EKS, unless `internet` is true, the ranges of the VPC, which the AWS Load Balancer Controller
   * uses by default
   * @see https://kubernetes-sigs.github.io/aws-load-balancer-controller/latest/guide/service/annotations/#lb-source-ranges
   */
  readonly allowedSourceRanges?: string[];
  /**
   * The class of the load balancer, such as `eks.amazonaws.com/nlb`. It can't be changed later.
   * @default - the Kubernetes cluster's default
   */
  readonly loadBalancerClass?: string;
}

/**
 * Options of external access through node ports.
 */
export interface KafkaNodePortOptions extends KafkaExternalAccessOptions {
  /**
   * The DNS name of each broker. `{ordinal}` is a placeholder for its number, starting at 0.
   * @default - `bootstrapHost`, because all nodes accept connections on all ports
   */
  readonly brokerHost?: string;
  /**
   * The first node port, from 30000 to 32767. It leads to all brokers, and broker N has the port
   * `firstNodePort + 1 + N`. Keep the following ports free for further brokers. Since 1.28, Kubernetes assigns the
   * ports from 30000 to 30085 automatically only if no others are free.
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#avoid-nodeport-collisions
   */
  readonly firstNodePort: number;
}

/**
 * Options of external access through Routes of OpenShift.
 */
export interface KafkaRouteOptions {
  /** The DNS name that clients connect to first, such as `kafka.apps.example.com`. */
  readonly bootstrapHost: string;
  /** The DNS name of each broker. `{ordinal}` is a placeholder for its number: `kafka-{ordinal}.apps.example.com`. */
  readonly brokerHost: string;
  /**
   * How external clients authenticate.
   * @default KafkaAuthentication.certificate()
   */
  readonly authentication?: KafkaAuthentication;
}

/** The port on which OpenShift's router accepts TLS. */
const ROUTER_PORT = 443;

/** The placeholder for the broker's number. */
export const ORDINAL_PLACEHOLDER = '{ordinal}';
/** The highest ordinal, because a cluster has at most 1,000 brokers. */
const MAX_ORDINAL = '999';

/**
 * The limit for names in a certificate. A certificate and its chain are sent in one handshake message, for which Java
 * has a limit of 32 KiB. Half of it is for the names.
 * https://github.com/openjdk/jdk/blob/master/src/java.base/share/classes/sun/security/ssl/SSLConfiguration.java
 * (jdk.tls.maxHandshakeMessageSize)
 */
const MAX_DNS_NAMES_BYTES = 16 * 1024;

/**
 * External access to the brokers, for clients outside of the Kubernetes cluster. A Kafka client asks any broker for the
 * addresses of all brokers, and then connects to the leaders of its partitions. So each broker needs an external
 * address that is known when it starts, and a certificate with that name.
 */
export class KafkaExternalAccess {
  /**
   * Creates a load balancer for each broker, and one for all of them. The platform charges for each.
   *
   * The names must resolve to the load balancers (`externalDns`, or manual DNS records). Requires `Platform.aks()`,
   * `Platform.eks()`, `Platform.gke()` or `Platform.onPrem()`, which define the annotations of load balancers.
   *
   * @throws if a name, range or annotation is not valid
   */
  public static loadBalancer(options: KafkaLoadBalancerOptions): KafkaExternalAccess {
    const path = 'KafkaExternalAccess.loadBalancer';
    const { bootstrapHost, brokerHost } = options;
    checkSeparateHosts(path, bootstrapHost, brokerHost);
    const exposure = resolveLoadBalancer(path, options);
    return new KafkaExternalAccess(
      requiresPassword(path, options),
      { ...exposure, host: bootstrapHost },
      { ...exposure, host: brokerHost },
    );
  }

  /**
   * Opens ports on every node, one for each broker and one for all of them. Any node forwards connections to the right
   * broker, so the name may resolve to any nodes or to an external load balancer. Clients try all addresses of a name.
   * The brokers don't see the client's address.
   *
   * @throws if a name, port or annotation is not valid
   */
  public static nodePort(options: KafkaNodePortOptions): KafkaExternalAccess {
    const path = 'KafkaExternalAccess.nodePort';
    const { bootstrapHost, brokerHost = bootstrapHost, firstNodePort } = options;
    checkHost(path, 'bootstrapHost', bootstrapHost, false);
    if (brokerHost !== bootstrapHost) checkHost(path, 'brokerHost', brokerHost, true);
    if (!Number.isInteger(firstNodePort) || firstNodePort < MIN_NODE_PORT || firstNodePort >= MAX_NODE_PORT) {
      refuse({
        path,
        what: 'firstNodePort',
        got: formatValue(firstNodePort),
        expected: `a whole number from ${MIN_NODE_PORT} to ${MAX_NODE_PORT}, followed by enough ports for the brokers`,
        change: `write firstNodePort: ${MIN_NODE_PORT}`,
      });
    }
    const { publishHost, ...exposure } = { type: ExposureType.NODE_PORT, ...resolveCommonExposure(path, options) };
    const publish = publishHost ? { publishHost } : {};
    return new KafkaExternalAccess(
      requiresPassword(path, options),
      { ...exposure, ...publish, host: bootstrapHost, nodePort: firstNodePort },
      // a name must only be published once
      { ...exposure, ...(brokerHost !== bootstrapHost && publish), host: brokerHost, nodePort: firstNodePort + 1 },
    );
  }

  /**
   * Lets Strimzi create a Route of OpenShift for each broker, and one for all of them. The names must resolve to the
   * router, and clients connect to its port 443.
   *
   * @throws if a name is not valid
   */
  public static route(options: KafkaRouteOptions): KafkaExternalAccess {
    const path = 'KafkaExternalAccess.route';
    const { bootstrapHost, brokerHost } = options;
    checkSeparateHosts(path, bootstrapHost, brokerHost);
    return new KafkaExternalAccess(
      requiresPassword(path, options),
      { type: ExposureType.ROUTE, host: bootstrapHost },
      { type: ExposureType.ROUTE, host: brokerHost },
    );
  }

  private constructor(
    /** @internal Whether clients authenticate with a password. */
    public readonly _requiresPassword: boolean,
    /** @internal The exposure of the bootstrap address. */
    public readonly _bootstrap: ExposurePlan,
    /** @internal The exposure of each broker. */
    public readonly _brokerExposure: ExposurePlan,
  ) {}
}

/** Returns the address that external clients connect to first. */
export function externalAddress(
  { _bootstrap: { type, host, nodePort } }: KafkaExternalAccess,
  listenerPort: number,
): string {
  return `${host}:${type === ExposureType.ROUTE ? ROUTER_PORT : (nodePort ?? listenerPort)}`;
}

/** Returns the external names for the brokers' certificate. */
export function externalDnsNames(access: KafkaExternalAccess, replicas: number): string[] {
  const brokers = Array.from({ length: replicas }, (_, ordinal) =>
    access._brokerExposure.host.replace(ORDINAL_PLACEHOLDER, String(ordinal)),
  );
  return [...new Set([access._bootstrap.host, ...brokers])];
}

/**
 * Checks limits that depend on the number of brokers. `issuesCertificate` is false if the user provides the
 * certificate.
 */
export function checkExternalAccess(
  path: string,
  access: KafkaExternalAccess,
  replicas: number,
  issuesCertificate: boolean,
): void {
  const firstBrokerPort = access._brokerExposure.nodePort;
  if (firstBrokerPort !== undefined && firstBrokerPort + replicas - 1 > MAX_NODE_PORT) {
    refuse({
      path,
      what: 'externalAccess.firstNodePort',
      problem: `with ${firstBrokerPort - 1}, the last of ${replicas} brokers would get the port ${firstBrokerPort + replicas - 1}, but node ports end at ${MAX_NODE_PORT}`,
      change: `write firstNodePort: ${MAX_NODE_PORT - replicas} or less`,
    });
  }
  const bytes = externalDnsNames(access, replicas).reduce((sum, name) => sum + name.length + 2, 0);
  if (issuesCertificate && bytes > MAX_DNS_NAMES_BYTES) {
    refuse({
      path,
      what: 'externalAccess.brokerHost',
      problem: `the names of ${replicas} brokers take ${bytes} bytes in one certificate, but clients accept at most ${MAX_DNS_NAMES_BYTES}`,
      change: 'use a shorter brokerHost, or provide a wildcard certificate with Certificates.secrets()',
    });
  }
}

/** Whether the clients of a listener log in with passwords. */
export function requiresPassword(
  path: string,
  { authentication = KafkaAuthentication.certificate() }: Pick<KafkaExternalAccessOptions, 'authentication'>,
): boolean {
  const { password, secretName } = authentication;
  if (secretName !== undefined) {
    refuse({
      path,
      what: 'authentication',
      problem: `each user has a separate password, so the listener can't use the Secret ${secretName}`,
      change: 'write KafkaAuthentication.scram()',
    });
  }
  return password;
}

/** Checks the names of an access that tells the brokers apart by their names. */
function checkSeparateHosts(path: string, bootstrapHost: string, brokerHost: string): void {
  checkHost(path, 'bootstrapHost', bootstrapHost, false);
  checkHost(path, 'brokerHost', brokerHost, true);
  const [before, after] = brokerHost.split(ORDINAL_PLACEHOLDER);
  if (
    bootstrapHost.startsWith(before) &&
    bootstrapHost.endsWith(after) &&
    /^\d+$/.test(bootstrapHost.slice(before.length, bootstrapHost.length - after.length))
  ) {
    refuse({
      path,
      what: 'bootstrapHost',
      problem: `'${bootstrapHost}' is the name of one broker, but must lead to all of them`,
      change: 'use another name',
    });
  }
}

function checkHost(path: string, what: string, host: string, isBrokerHost: boolean): void {
  const isValid = (text: string) =>
    DNS_NAME.test(longestHostName(text, isBrokerHost)) && (!isBrokerHost || text.includes(ORDINAL_PLACEHOLDER));
  if (!isValid(host)) {
    const name = extractHostName(host);
    const prefix = isBrokerHost && !name.includes(ORDINAL_PLACEHOLDER) ? `broker-${ORDINAL_PLACEHOLDER}.` : '';
    const example = `${isBrokerHost ? `broker-${ORDINAL_PLACEHOLDER}.` : ''}kafka.example.com`;
    const suggestion = isValid(`${prefix}${name}`) ? `${prefix}${name}` : example;
    refuse({
      path,
      what,
      got: formatValue(host),
      expected: `a DNS name in lower case${isBrokerHost ? `, with ${ORDINAL_PLACEHOLDER} for the broker's number` : ''}, because certificates contain names and addresses can change`,
      change: `write ${what}: '${suggestion}'`,
    });
  }
}

function longestHostName(host: string, isBrokerHost: boolean): string {
  return isBrokerHost ? host.replace(ORDINAL_PLACEHOLDER, MAX_ORDINAL) : host;
}
