import { Duration } from 'cdk8s';
import { refuse } from '../guarantees/message';
import { nearestDurationCode } from '../props/hint-code';

/**
 * The lifetime of certificates.
 *
 * A process reads its certificate when it starts, so a renewal only changes the Secret. A process that
 * is not restarted during the whole `renewBefore` period keeps using an expired certificate. Members of some systems,
 * such as Kafka, restart themselves in time. Clients must be restarted by their operators.
 */
export interface CertificateLifetime {
  /**
   * The validity period. An hour or more, in whole minutes.
   *
   * @default - 2 years
   */
  readonly validFor?: Duration;

  /**
   * The time between the renewal and the expiry of a certificate. When a process starts, its certificate is valid for
   * at least this long. 5 minutes or more, in whole minutes, and less than `validFor`.
   *
   * @default - half of `validFor` if that is set, otherwise 14 months (425 days): a Kubernetes minor version is
   * maintained for that long, after which all nodes, and therefore all pods, have been replaced
   */
  readonly renewBefore?: Duration;
}

/** A lifetime that cert-manager accepts, in minutes. */
export interface Lifetime {
  readonly validMinutes: number;
  readonly renewBefore: number;
}

const MINUTES_PER_HOUR = 60;

/** Ten years, in minutes. */
export const CA_VALIDITY_MINUTES = 10 * 365 * 24 * MINUTES_PER_HOUR;

const DEFAULT_LIFETIME: Lifetime = {
  validMinutes: 2 * 365 * 24 * MINUTES_PER_HOUR,
  // 12 months of support and two of maintenance: https://kubernetes.io/releases/patch-releases/#support-period
  renewBefore: 425 * 24 * MINUTES_PER_HOUR,
};

/** Fills in defaults, and rejects values that cert-manager's webhook would reject. */
export function resolveLifetime(options: CertificateLifetime, path: string): Lifetime {
  // The limits: https://cert-manager.io/docs/reference/api-docs/#cert-manager.io/v1.CertificateSpec
  const validMinutes =
    options.validFor === undefined
      ? DEFAULT_LIFETIME.validMinutes
      : checkWholeMinutes('validFor', options.validFor, MINUTES_PER_HOUR, path);
  const renewBefore = renewBeforeMinutes(options, validMinutes, path);
  if (renewBefore >= validMinutes) {
    refuse({
      path,
      what: 'renewBefore',
      got: `${renewBefore} minutes`,
      expected: `less than the ${validMinutes} minutes of validFor`,
      change: 'shorten renewBefore, or lengthen validFor',
    });
  }
  return { validMinutes, renewBefore };
}

function renewBeforeMinutes(options: CertificateLifetime, valid: number, path: string): number {
  if (options.renewBefore !== undefined) return checkWholeMinutes('renewBefore', options.renewBefore, 5, path);
  return options.validFor !== undefined ? Math.floor(valid / 2) : DEFAULT_LIFETIME.renewBefore;
}

function checkWholeMinutes(what: string, duration: Duration, minMinutes: number, path: string): number {
  const count = duration.toMinutes({ integral: false });
  if (!Number.isInteger(count) || count < minMinutes) {
    const example = `Duration.days(${what === 'validFor' ? 730 : 425})`;
    refuse({
      path,
      what,
      got: `${count} minutes`,
      expected: `a whole number of minutes, at least ${minMinutes}`,
      change: `write ${what}: ${nearestDurationCode(60 * Math.ceil(count), example, 60 * minMinutes)}`,
    });
  }
  return count;
}

/** Formats minutes for manifests: `17520h`. */
export function formatMinutes(minutes: number): string {
  return minutes % MINUTES_PER_HOUR === 0 ? `${minutes / MINUTES_PER_HOUR}h` : `${minutes}m`;
}
