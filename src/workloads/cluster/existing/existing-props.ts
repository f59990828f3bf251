import { ISecret } from 'cdk8s-plus-27';
import { ServerCa } from './server-ca';
import { Risk } from '../../../core/guarantees/risk';
import { Failure, PodOptions } from '../../../core/plan';
import { Platform } from '../../../core/platform/platform';
import { SecretSync } from '../clients/secret-sync';

/**
 * A login of an existing server, in a Secret of your own. Variables and files refer to that Secret, and pods get none
 * of its other keys.
 */
export interface LoginSecret {
  /** The Secret, in the namespace of the construct: `Secret.fromSecretName(chart, 'db-login', 'db-login')`. */
  readonly secret: ISecret;
  /**
   * The user name, if it is not in the Secret.
   * @default - the value of `usernameKey`
   */
  readonly username?: string;
  /**
   * The key with the user name.
   * @default - `username`. For Valkey none: without `username`, clients send only the password
   */
  readonly usernameKey?: string;
  /**
   * The key with the password.
   * @default 'password'
   */
  readonly passwordKey?: string;
}

/**
 * How clients reach a server that this program does not declare, apart from its address.
 */
export interface ServerAccessOptions {
  /**
   * The certificate authority (CA) with which clients verify the server: `ServerCa.publicRoots()`,
   * `ServerCa.fromSecret()` or `ServerCa.fromPem()`.
   * @default - none, which needs `plaintext`
   */
  readonly ca?: ServerCa;
  /**
   * Whether clients connect without TLS, so that passwords and data are readable on the network. It needs the accepted
   * risk `Rule.SECURITY_ENCRYPTED`.
   * @default false
   */
  readonly plaintext?: boolean;
  /**
   * The login of the clients. The library creates no user for it, and **a grant does not limit it**: each client has
   * all permissions of this login.
   * @default - users that the library creates, if it manages them. Otherwise none, which needs the accepted risk
   * `Rule.SECURITY_AUTHENTICATED`
   */
  readonly login?: LoginSecret;
  /**
   * The address ranges (CIDR) of the server, for platforms with `egress`: `['10.0.8.0/22']`.
   * @default - the namespace of the Service, if the host is one. Otherwise any address, on the server's ports
   */
  readonly addresses?: string[];
}

/**
 * Your statement of the guarantees of an existing system. The rule of delivery relies on it; the library can't check
 * it.
 */
export interface ExistingClusterGuarantees {
  /**
   * The largest failure during which the system keeps serving.
   * @default Failure.NONE
   */
  readonly survives?: Failure;
  /**
   * Whether acknowledged writes survive that failure.
   * @default false
   */
  readonly keepsAcknowledgedWrites?: boolean;
}

/**
 * Properties of `existing()` of all clusters.
 */
export interface ExistingClusterProps extends ServerAccessOptions {
  /**
   * The system's name in this program. It is the first part of all object names, and the last part of the folder with
   * the clients' files.
   * @default - the construct's ID
   */
  readonly clusterName?: string;
  /**
   * The guarantees of the system, for jobs that have its databases or topics in `reads` or `writes`.
   * @default - none is assumed
   */
  readonly guarantees?: ExistingClusterGuarantees;
  /**
   * Rules that may be violated, each with a reason. The manifests contain them.
   * @default - none
   */
  readonly acceptedRisks?: Risk[];
  /**
   * The operator that copies credentials to clients in other namespaces: `SecretSync.externalSecrets()`.
   * @default - none: grants need workloads in the construct's namespace
   */
  readonly secretSync?: SecretSync;
  /**
   * The platform: its Kubernetes version and its egress rules.
   * @default - the platform that is applied to an enclosing construct, otherwise Kubernetes 1.27
   */
  readonly platform?: Platform;
  /**
   * Labels, node selectors, tolerations and other additions to the pods of the construct's Jobs.
   * @default - the `pods` of the platform, with which these are merged
   */
  readonly pods?: PodOptions;
  /**
   * Registry, with an optional path, that replaces the one of the default images: `registry.example.com/mirror`.
   * @default - the `imageRegistry` of the platform, otherwise the registry of each image
   */
  readonly imageRegistry?: string;
  /**
   * The image of the init containers that provide the public roots and bundles. It needs bash, awk, cp and
   * `/etc/ssl/certs/ca-certificates.crt`.
   * @default - docker.io/library/bash:5.2.37
   */
  readonly scriptImage?: string;
}
