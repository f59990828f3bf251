import { CertificatePlan } from '../../../core/plan';
import { BROKER, CONTROLLER } from '../identity';

/**
 * The subjects and Secrets of certificates, and the resulting principals in Kafka.
 */

/** The short name of the certificate for the readiness probe, the preStop hook and Jobs. */
export const ADMIN_CERTIFICATE = 'admin';

/** Names that users can't have, because the cluster uses them for its own Secrets and subjects. */
export const RESERVED_USERS = [BROKER, CONTROLLER, ADMIN_CERTIFICATE, 'ca'];

/** Returns the principal in Kafka: the subject in the notation of RFC 2253, which begins with the last part. */
export function certificatePrincipal(certificate: CertificatePlan): string {
  const unit = certificate.unit === undefined ? '' : `OU=${certificate.unit},`;
  return `User:CN=${certificate.commonName},${unit}O=${certificate.organization}`;
}
