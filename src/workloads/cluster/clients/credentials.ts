import { CertificatePlan, Credentials } from '../../../core/plan';
import { Access, CredentialFiles } from '../../../render/access';

/** The name of the certificate whose Secret only provides the certificate authority. */
export const PUBLIC_CERTIFICATE = 'public';

/** The cluster to which certificates belong. */
export interface CertificateOwner {
  readonly name: string;
  readonly namespaceName: string;
  /** The Secrets of `Certificates.secrets()`, by the certificate's short name. */
  readonly secretNames?: Record<string, string>;
}

/** How a user authenticates. */
export interface Authentication {
  /** Whether the user has a password. Otherwise it has a client certificate. */
  readonly password: boolean;
  /** An existing Secret with the password. */
  readonly secretName?: string;
}

/** The keys of the credentials in the Secrets that the library creates, and the names of the files in `user/`. */
export const STANDARD_KEYS = { certificate: 'tls.crt', key: 'tls.key', password: 'password' };

/**
 * The `systemName` of a login whose user name is only in its Secret. A variable of a grant with this value refers to
 * the Secret, and a Job replaces it in URLs and in the keys of `secret`. Other clients read the file `user/username`.
 */
export const SECRET_USERNAME = '{secretUsername}';

/**
 * The source of the file `trust/ca.crt`. Without one, a declared cluster has `ca.crt` in `user/`, and an existing
 * server has no TLS.
 */
export interface Trust {
  readonly trustSecretName?: string;
  /** The key in that Secret. By default it is `ca.crt`. */
  readonly trustKey?: string;
  /** The image from which the public roots are copied, instead of a Secret. */
  readonly rootsImage?: string;
}

/** The Secrets that a client mounts. */
export interface ClientSecrets extends Trust {
  /** The Secret with the credentials. Empty for a client of an existing server that has none. */
  readonly secretName: string;
  /** For a Secret of the program: the only files in `user/`, each with its key. Otherwise each key is a file. */
  readonly keys?: Record<string, string>;
}

/** Returns the key of the Secret that has the value of a file in `user/`, such as `password`. */
export function secretKeyOfFile({ keys }: ClientSecrets, file: string): string {
  return keys?.[file] ?? file;
}

/** Returns the Secret with a user's random password. */
export function passwordSecretName(clusterName: string, user: string): string {
  return `${clusterName}-${user}-password`;
}

/** The credentials of a user. */
export interface UserCredentials extends CredentialFiles, ClientSecrets {
  readonly kind: Credentials;
  /** The certificate to issue. Undefined with a password, and if an operator issues it. */
  readonly certificateToIssue?: CertificatePlan;
}

/** Returns the authentication of a user with a random password, or with one from an existing Secret. */
export function passwordAuthentication(options: {
  readonly passwordSecret?: { readonly name: string };
}): Authentication {
  return { password: true, secretName: options.passwordSecret?.name };
}

/** Returns the Secret of a certificate: the declared one, or the one that the cluster creates. */
export function tlsSecretName(owner: CertificateOwner, holder: string): string {
  return owner.secretNames?.[holder] ?? `${owner.name}-${holder}-tls`;
}

/** Returns the certificate of a component, or of the administrator. */
export function clusterCertificate(owner: CertificateOwner, holder: string, dnsNames: string[]): CertificatePlan {
  return {
    name: holder,
    secretName: tlsSecretName(owner, holder),
    commonName: `${owner.name}-${holder}`,
    organization: owner.namespaceName,
    dnsNames,
  };
}

/**
 * Returns the certificate of a user. Its organizational unit is the cluster, so that several clusters can share an
 * issuer.
 */
export function userCertificate(owner: CertificateOwner, user: string): CertificatePlan {
  return {
    name: user,
    secretName: tlsSecretName(owner, user),
    commonName: user,
    organization: owner.namespaceName,
    unit: owner.name,
    dnsNames: [],
  };
}

/**
 * Returns the credentials of a user.
 * @param server the short name of the certificate that the members show to clients, if they have TLS
 * @param access the names that an operator defines
 */
export function userCredentials(
  owner: CertificateOwner,
  user: string,
  authentication: Authentication,
  server: string | undefined,
  access?: Access,
): UserCredentials {
  const { password, secretName } = authentication;
  const kind = password ? Credentials.PASSWORD : Credentials.CERTIFICATE;
  if (access?.credentials) return { kind, ...access.credentials(user, kind) };
  const files = { kind, systemName: user, ...STANDARD_KEYS };
  if (password) {
    return {
      ...files,
      secretName: secretName ?? passwordSecretName(owner.name, user),
      trustSecretName: server && tlsSecretName(owner, server),
    };
  }
  const certificateToIssue = userCertificate(owner, user);
  return { ...files, secretName: certificateToIssue.secretName, certificateToIssue };
}
