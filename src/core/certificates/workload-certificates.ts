import { Construct } from 'constructs';
import { Certificates } from './certificates';
import { CA_VALIDITY_MINUTES, formatMinutes } from './lifetime';
import { formatMessage, refuse } from '../guarantees/message';
import { addValidation } from '../guarantees/validation';
import { PlainObject } from '../manifests/write/plain-object';
import { CertificatePlan } from '../plan';
import { orNone, withoutUndefined } from '../plan/absent';

/**
 * An obsolete purpose (RFC 4945), with which TLS rejects a certificate. A certificate that names no purpose would be
 * valid for all.
 */
const NON_TLS_USAGE = 'ipsec user';

const API_VERSION = 'cert-manager.io/v1';

/**
 * ECDSA on P-256 in PKCS#8. A server signs once for each connection, and signatures cost it much less than with RSA.
 * All clients can read it: Kafka and other Java servers try RSA, DSA and EC in turn. Kafka accepts
 * only PKCS#8, but cert-manager writes PKCS#1 by default.
 * https://github.com/apache/kafka/blob/4.3.1/clients/src/main/java/org/apache/kafka/common/security/ssl/DefaultSslEngineFactory.java
 * (PemStore)
 * https://cert-manager.io/docs/reference/api-docs/#cert-manager.io/v1.CertificatePrivateKey
 */
const PRIVATE_KEY = { algorithm: 'ECDSA', encoding: 'PKCS8', size: 256 };

interface WorkloadCertificatesProps {
  /** The workload's name: the first part of all object names. */
  readonly workloadName: string;
  readonly namespaceName: string;
  readonly certificates: Certificates;
  /** The certificates that are known when the workload is created. */
  readonly plans: CertificatePlan[];
  readonly labels: Record<string, string>;
}

/**
 * The cert-manager objects that create and renew a workload's certificates. There are none if the user provides the
 * Secrets.
 *
 * The Secrets don't get the workload's labels (`secretTemplate`). A GitOps tool that selects its objects by label
 * would otherwise delete them, because they are not in git.
 */
export class WorkloadCertificates extends Construct {
  /** All certificates, including the root. */
  private readonly declared: Array<Pick<CertificatePlan, 'name' | 'secretName'>> = [];
  private issuer?: { readonly group: string; readonly kind: string; readonly name: string };

  constructor(
    scope: Construct,
    id: string,
    private readonly props: WorkloadCertificatesProps,
  ) {
    super(scope, id);
    props.plans.forEach((plan) => this.add(plan));
    addValidation(this, () => [...this.missingSecretErrors(), ...this.unusedSecretErrors()]);
  }

  /**
   * Adds a certificate, such as that of a user who is declared after the workload. With `forTls: false`, TLS rejects
   * the certificate, so it can't be used to log in.
   */
  public add(plan: CertificatePlan, { forTls } = { forTls: true }): void {
    const { certificates } = this.props;
    // a workload without certificates needs no root
    if (!certificates._secrets) this.issuer ??= certificates._issuer ?? this.renderRoot();
    this.checkCertificate(plan);
    this.declared.push(plan);
    if (this.issuer) {
      this.renderCertificate(plan.name, `${this.props.workloadName}-${plan.name}`, {
        ...(plan.combined && { additionalOutputFormats: [{ type: 'CombinedPEM' }] }),
        commonName: plan.commonName,
        ...(plan.dnsNames.length > 0 && { dnsNames: plan.dnsNames }),
        duration: formatMinutes(this.props.certificates._lifetime.validMinutes),
        issuerRef: this.issuer,
        ...(plan.keystorePassword !== undefined && {
          keystores: { jks: { create: true, password: plan.keystorePassword } },
        }),
        privateKey: { ...PRIVATE_KEY, rotationPolicy: 'Always' }, // explicit, because the default was Never before 1.18
        renewBefore: formatMinutes(this.props.certificates._lifetime.renewBefore),
        secretName: plan.secretName,
        secretTemplate: orNone(withoutUndefined({ annotations: plan.secretAnnotations, labels: plan.secretLabels })),
        subject: {
          organizations: [plan.organization],
          ...(plan.unit !== undefined && { organizationalUnits: [plan.unit] }),
        },
        // `key encipherment` is only used with RSA (https://www.rfc-editor.org/rfc/rfc5480#section-3).
        usages: ['digital signature', ...(forTls ? tlsUsages(plan) : [NON_TLS_USAGE])],
      });
    }
  }

  /** Renders a self-signed root, and the issuer that signs with it. */
  private renderRoot() {
    const { workloadName, namespaceName, certificates } = this.props;
    const name = `${workloadName}-ca`;
    const secretName = `${name}-tls`;
    checkSubjectLength('common name of the root', name, this.node.scope!.node.path);
    const selfSigned = this.renderIssuer('self-signed', `${workloadName}-self-signed`, { selfSigned: {} });
    this.renderCertificate('root', name, {
      commonName: name,
      duration: formatMinutes(CA_VALIDITY_MINUTES),
      isCA: true,
      issuerRef: selfSigned,
      // The key never changes: members that trust a root with a new key would reject those that still use the old one.
      privateKey: { ...PRIVATE_KEY, rotationPolicy: 'Never' },
      // A certificate that is signed just before the root is renewed expires before the root does.
      renewBefore: formatMinutes(certificates._lifetime.validMinutes),
      secretName,
      subject: { organizations: [namespaceName] },
      usages: ['cert sign', 'crl sign'],
    });
    this.declared.push({ name: 'ca', secretName });
    return this.renderIssuer('issuer', name, { ca: { secretName } });
  }

  private renderIssuer(id: string, name: string, spec: object) {
    new PlainObject(this, id, { apiVersion: API_VERSION, kind: 'Issuer', metadata: this.metadata(name), spec });
    return { group: 'cert-manager.io', kind: 'Issuer', name };
  }

  private renderCertificate(id: string, name: string, spec: object) {
    new PlainObject(this, `certificate-${id}`, {
      apiVersion: API_VERSION,
      kind: 'Certificate',
      metadata: this.metadata(name),
      // Old requests are not needed. Before 1.18, cert-manager kept all of them by default.
      spec: { ...spec, revisionHistoryLimit: 1 },
    });
  }

  private metadata(name: string) {
    return { name, namespace: this.props.namespaceName, labels: { ...this.props.labels } };
  }

  private checkCertificate(plan: CertificatePlan) {
    const path = this.node.scope!.node.path;
    checkSubjectLength(`common name of certificate '${plan.name}'`, plan.commonName, path);
    checkSubjectLength(`organization of certificate '${plan.name}'`, plan.organization, path);
    checkSubjectLength(`organizational unit of certificate '${plan.name}'`, plan.unit ?? 'none', path);
    if (this.declared.some((other) => other.name === plan.name)) {
      refuse({
        path,
        what: 'certificates',
        got: `'${plan.name}' twice`,
        expected: "a unique name for each certificate ('ca' is the root)",
        change: 'rename one of them',
      });
    }
    // Two Certificates with the same Secret overwrite each other forever:
    // https://github.com/cert-manager/cert-manager/pull/6425
    const withSameSecret = this.issuer && this.declared.find((other) => other.secretName === plan.secretName);
    if (withSameSecret) {
      refuse({
        path,
        what: `secret of certificate '${plan.name}'`,
        got: `'${plan.secretName}', which is the Secret of '${withSameSecret.name}'`,
        expected: 'a separate Secret for each certificate',
        change: 'rename one of them',
      });
    }
  }

  /**
   * Returns an error for the certificates without a Secret in `Certificates.secrets()`. Users are declared after their
   * cluster, so only synthesis can name all missing Secrets at once.
   */
  private missingSecretErrors(): string[] {
    const given = this.props.certificates._secrets;
    const missing = given ? this.declared.filter(({ name }) => !Object.hasOwn(given, name)) : [];
    if (missing.length === 0) return [];
    const entries = missing.map(({ name, secretName }) => `'${name}': '${secretName}'`);
    return [
      formatMessage({
        path: this.node.scope!.node.path,
        what: 'certificates',
        got: `Secrets for ${Object.keys(given!).join(', ') || 'nothing'}`,
        expected: `also ${missing.length === 1 ? 'a Secret' : 'Secrets'} for ${missing.map(({ name }) => `'${name}'`).join(', ')}`,
        change: `add { ${entries.join(', ')} } to Certificates.secrets(), with the names of your Secrets`,
      }),
    ];
  }

  /**
   * Returns errors for Secrets of certificates that don't exist, which are usually typing errors. They are only known
   * at synthesis.
   */
  private unusedSecretErrors(): string[] {
    const given = Object.keys(this.props.certificates._secrets ?? {});
    const needed = this.declared.map((plan) => plan.name);
    return given
      .filter((name) => !needed.includes(name))
      .map((name) =>
        formatMessage({
          path: this.node.scope!.node.path,
          what: 'certificates',
          got: `a Secret for '${name}'`,
          expected: `Secrets for ${needed.join(', ') || 'nothing'}`,
          change: `remove '${name}' from Certificates.secrets()`,
        }),
      );
  }
}

/**
 * Checks that a part of a subject has 1 to 64 bytes. The RFC limits characters, but cert-manager's webhook counts
 * bytes.
 * Source: ub-common-name, ub-organization-name and ub-organizational-unit-name in
 * https://www.rfc-editor.org/rfc/rfc5280#appendix-A.1
 */
function checkSubjectLength(what: string, value: string, path: string) {
  const bytes = Buffer.byteLength(value);
  if (bytes < 1 || bytes > 64) {
    refuse({
      path,
      what,
      got: `'${value}' (${bytes} bytes)`,
      expected: '1 to 64 bytes',
      change: bytes > 64 ? `shorten the names that it consists of by ${bytes - 64}` : 'write a name',
    });
  }
}

/**
 * Returns the extended key usages of a certificate. One with DNS names belongs to members, which connect to each other
 * and so are both servers and clients.
 */
function tlsUsages({ dnsNames }: CertificatePlan): string[] {
  return [...(dnsNames.length > 0 ? ['server auth'] : []), 'client auth'];
}
