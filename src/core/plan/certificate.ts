/**
 * A key pair and certificate for the workload or for one of its clients. They are stored in a Secret with the keys
 * `tls.crt`, `tls.key` (PKCS#8, PEM) and `ca.crt`.
 */
export interface CertificatePlan {
  /** Short name, such as `broker`. */
  readonly name: string;
  /** Name of the Secret. */
  readonly secretName: string;
  /** Labels of the Secret, such as one by which an operator notices a renewal. */
  readonly secretLabels?: Record<string, string>;
  /** Annotations of the Secret, for the same purpose. */
  readonly secretAnnotations?: Record<string, string>;
  /** Common name of the subject, at most 64 characters. */
  readonly commonName: string;
  /** Organization of the subject. */
  readonly organization: string;
  /** Organizational unit of the subject. */
  readonly unit?: string;
  /**
   * DNS names in the certificate. Empty if the certificate is used by a client only.
   */
  readonly dnsNames: string[];
  /**
   * The privileged role that its subject logs in as, such as `the superuser`. Synthesis then warns of a shared issuer.
   */
  readonly logsInAs?: string;
  /** Whether each client certificate of the same issuer gets that role too, whatever its subject. */
  readonly acceptsAnySubject?: boolean;
  /** Whether the Secret also has the key `tls-combined.pem`, with the private key and the certificate in one file. */
  readonly combined?: boolean;
  /**
   * The password of `keystore.jks` and `truststore.jks`, which the Secret then also has. It is written into the
   * manifests, so it protects nothing.
   * @default - no Java keystores
   */
  readonly keystorePassword?: string;
}
