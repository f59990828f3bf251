import { Credentials } from '../core/plan';

/**
 * The location of a user's credentials, and the user's name in the system.
 */
export interface CredentialFiles {
  /** The user's name in the system: the common name of the certificate, or the login name. */
  readonly systemName: string;
  /** The Secret that contains the credentials. */
  readonly secretName: string;
  /** The key of the certificate chain in the Secret, PEM. */
  readonly certificate: string;
  /** The key of the private key in the Secret, PKCS#8 in PEM. */
  readonly key: string;
  /** The key of the password in the Secret. */
  readonly password: string;
  /**
   * The Secret with the certificates that clients must trust, under the key `ca.crt`.
   * @default - the Secret with the credentials
   */
  readonly trustSecretName?: string;
}

/** The labels and Secrets that clients need and that depend on the renderer. */
export interface Access {
  /** The Secret with only the certificate authority, if the operator issues the certificates. */
  readonly caSecretName?: string;
  /** Returns the labels that select the pods of a component. */
  podLabels(component: string): Record<string, string>;
  /**
   * Returns the location of a user's credentials. Undefined if the operator uses the same Secrets as built-in objects.
   */
  credentials?(user: string, credentials: Credentials): CredentialFiles;
}
