/**
 * The kind of a certificate issuer.
 */
export class IssuerKind {
  /** A cert-manager Issuer in the workload's namespace. */
  public static readonly ISSUER = new IssuerKind('cert-manager.io', 'Issuer');

  /** A cert-manager ClusterIssuer, which works in all namespaces. */
  public static readonly CLUSTER_ISSUER = new IssuerKind('cert-manager.io', 'ClusterIssuer');

  /**
   * An external issuer for cert-manager: `IssuerKind.external('awspca.cert-manager.io', 'AWSPCAClusterIssuer')`.
   *
   * @see https://cert-manager.io/docs/configuration/issuers/
   */
  public static external(group: string, kind: string): IssuerKind {
    return new IssuerKind(group, kind);
  }

  private constructor(
    /** The API group. */
    public readonly group: string,
    /** The kind, as in manifests. */
    public readonly kind: string,
  ) {}
}
