import { CertificateOwner, PUBLIC_CERTIFICATE } from './clients/credentials';
import { Rule } from '../../core/guarantees/rule';
import { Alert, MINUTE } from '../../core/metrics/alerts';
import { AlertSeverity } from '../../core/plan';

/**
 * cert-manager repeats a failed renewal after an hour, so this is the time of two failures.
 * https://cert-manager.io/docs/faq/
 */
const OVERDUE_SECONDS = 120 * MINUTE;

/** Returns PromQL for the seconds by which the renewal of each matching certificate is overdue. */
export function overdueRenewalsQuery(namespaceName: string, namePattern: string): string {
  // Without `honorLabels`, Prometheus renames cert-manager's label `namespace`. A certificate that was never issued has
  // the time 0.
  const renewalTimes = ['namespace', 'exported_namespace'].map(
    (label) =>
      `certmanager_certificate_renewal_timestamp_seconds{${label}="${namespaceName}", name=~"${namePattern}"} > 0`,
  );
  return `time() - (${renewalTimes.join(' or ')}) > ${OVERDUE_SECONDS}`;
}

/**
 * Returns the alert for certificates that are going to expire. It also covers the CA and `caSecretName`.
 * @param prefix the first word of its name, such as `Valkey`
 * @param certificates the short names of the system's certificates
 */
export function certificateNotRenewedAlert(
  prefix: string,
  { name, namespaceName }: CertificateOwner,
  certificates: string[],
): Alert {
  return {
    name: `${prefix}CertificateNotRenewed`,
    rule: Rule.SECURITY_ENCRYPTED.id,
    severity: AlertSeverity.WARNING,
    expression: overdueRenewalsQuery(
      namespaceName,
      `${name}-(${['ca', ...certificates, PUBLIC_CERTIFICATE].join('|')})`,
    ),
    forSeconds: 2 * MINUTE,
    summary: 'cert-manager should have renewed the certificate {{ $labels.name }} {{ $value | humanizeDuration }} ago.',
  };
}
