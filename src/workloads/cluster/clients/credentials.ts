import { refuse } from '../../../core/guarantees/message';
import { CertificatePlan, Credentials } from '../../../core/plan';
import { Access, CredentialFiles } from '../../../render/access';

/** The name of the certificate whose Secret only provides the certificate authority. */
export const PUBLIC = 'public';

/** The cluster to which certificates belong. */
export interface Owner {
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

/** The credentials of a user. */
export interface UserCredentials extends CredentialFiles {
  readonly kind: Credentials;
  /** The certificate to issue. Undefined with a password, and if an operator issues it. */
  readonly issued?: CertificatePlan;
}

/** Returns the authentication of a user with a random password, or with one from an existing Secret. */
export function passwordOf(
  path: string,
  user: string,
  options: { readonly passwordSecret?: { readonly name: string } },
): Authentication {
  const { passwordSecret } = options;
  if ('password' in options || (passwordSecret !== undefined && typeof passwordSecret?.name !== 'string')) {
    refuse({
      path,
      what: `addUser('${user}')`,
      problem: 'a password must be in a Secret, because a text would be readable in the manifests',
      change: `omit it to get a random password, or write { passwordSecret: Secret.fromSecretName(chart, '${user}-password', '${user}-password') }`,
    });
  }
  return { password: true, secretName: passwordSecret?.name };
}

/** Returns the Secret of a certificate: the declared one, or the one that the cluster creates. */
export function tlsSecret(owner: Owner, holder: string): string {
  return owner.secretNames?.[holder] ?? `${owner.name}-${holder}-tls`;
}

/** Returns the certificate of a component, or of the administrator. */
export function ownCertificate(owner: Owner, holder: string, dnsNames: string[]): CertificatePlan {
  return {
    name: holder,
    secretName: tlsSecret(owner, holder),
    commonName: `${owner.name}-${holder}`,
    organization: owner.namespaceName,
    dnsNames,
  };
}

/** Returns the certificate of a user. Its organizational unit is the cluster, so that several clusters can share an issuer. */
export function userCertificate(owner: Owner, user: string): CertificatePlan {
  return {
    name: user,
    secretName: tlsSecret(owner, user),
    commonName: user,
    organization: owner.namespaceName,
    unit: owner.name,
    dnsNames: [],
  };
}

/**
 * Returns the credentials of a user.
 * @param server the short name of the certificate that the members show to clients
 * @param access the names that an operator defines
 */
export function credentialsOf(
  owner: Owner,
  user: string,
  authentication: Authentication,
  server: string,
  access?: Access,
): UserCredentials {
  const { password, secretName } = authentication;
  const kind = password ? Credentials.PASSWORD : Credentials.CERTIFICATE;
  if (access?.credentials) return { kind, ...access.credentials(user, kind) };
  const files = { kind, systemName: user, certificate: 'tls.crt', key: 'tls.key', password: 'password' };
  if (password) {
    return {
      ...files,
      secretName: secretName ?? `${owner.name}-${user}-password`,
      trustSecretName: tlsSecret(owner, server),
    };
  }
  const issued = userCertificate(owner, user);
  return { ...files, secretName: issued.secretName, issued };
}
