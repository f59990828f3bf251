/*
 * The state of certificates and of the custom resources of operators.
 */

import { SYSTEM_ERRORS } from './logs';
import { recreatedCaProblems } from './recreated-ca';
import { Findings, NO_FINDINGS, StatusProblem } from './report';
import { createdAt, HOUR, MINUTE, ClusterView } from './view';
import { groupKindOf, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { at, asMap, asMaps } from '../../core/manifests/value';
import { findCondition, isStatusOutdated, isConditionTrue, resourceHealth } from '../../support/model/read/health';
import { findRefusedOperator } from '../cluster/operators';

export const CERTIFICATE = 'cert-manager.io/Certificate';

/** How long a renewal may be overdue, as in the alerts for certificates. */
const RENEWAL_GRACE_SECONDS = 2 * HOUR;
const RENEWAL_PAGE = 'see docs/runbooks/postgresql.md#postgrescertificatenotrenewed';

/** A controller that runs writes a first status within seconds. */
const FIRST_STATUS_SECONDS = MINUTE / 2;

type Cause = Pick<StatusProblem, 'text' | 'next'>;

/** Returns why a Certificate is not Ready. */
export function findCertificateCause(certificate: KubeObject, view: ClusterView): Cause | undefined {
  if (isConditionTrue(certificate, 'Ready')) return undefined;
  const ready = findCondition(certificate, 'Ready');
  if (!ready) {
    if (view.secondsSince(createdAt(certificate)) < FIRST_STATUS_SECONDS) return { text: 'is new' };
    return {
      text: 'has no status, so cert-manager does not run',
      next: 'install or start cert-manager; the pods continue',
    };
  }
  const { kind = 'Issuer', name, group = 'cert-manager.io' } = asMap(at(certificate, 'spec', 'issuerRef'));
  const issuer = view.inventory.findByName(`${group}/${kind}`, name, certificate);
  const isListed = kind === 'Issuer' && !view.unread.some(({ resource }) => resource === `issuers.${group}`);
  if (!issuer && isListed && group === 'cert-manager.io') {
    return {
      text: `names the Issuer ${name}, which does not exist`,
      next: 'create it, or correct the issuer in certificates',
    };
  }
  if (issuer && !isConditionTrue(issuer, 'Ready')) return { text: `waits for the Issuer ${name}` };
  return { text: `is not issued by the ${kind} ${name}: ${ready.message}`, next: RENEWAL_PAGE };
}

export function certificateFindings(objects: readonly KubeObject[], view: ClusterView): Findings {
  const certificates = objects.filter((object) => groupKindOf(object) === CERTIFICATE);
  if (certificates.length === 0) return NO_FINDINGS;
  const problems = certificates.flatMap((certificate): StatusProblem[] => {
    const cause = findCertificateCause(certificate, view) ?? findRenewalCause(certificate, view);
    return cause
      ? [{ state: 'at-risk', subjects: [`the Certificate ${objectNameOf(certificate).name}`], ...cause }]
      : [];
  });
  problems.push(...certificates.flatMap((certificate) => recreatedCaProblems(certificate, view)));
  const [earliestExpiry] = certificates.flatMap((certificate) => at(certificate, 'status', 'notAfter') ?? []).sort();
  return { summary: earliestExpiry === undefined ? [] : [`certificates until ${formatDay(earliestExpiry)}`], problems };
}

function findRenewalCause({ status }: KubeObject, view: ClusterView): Cause | undefined {
  if (!(view.secondsSince(status.renewalTime) > RENEWAL_GRACE_SECONDS)) return undefined;
  return {
    text: `was due for renewal ${view.formatAgo(status.renewalTime)}, and ends on ${formatDay(status.notAfter)}`,
    next: RENEWAL_PAGE,
  };
}

function formatDay(time: string): string {
  return time.slice(0, 'YYYY-MM-DD'.length);
}

/** The kinds that are ready only when their work is complete. */
const RUN_TO_COMPLETION_KINDS =
  /^(TFJob|PyTorchJob|TrainJob|JobSet|Job|FlinkStateSnapshot|CassandraTask|K8ssandraTask)$/;

export function runsToCompletion({ kind }: KubeObject): boolean {
  return RUN_TO_COMPLETION_KINDS.test(kind);
}

/** Whether a custom resource is not ready. Backups and certificates have their own findings. */
function isUnreadyResource(resource: KubeObject): boolean {
  return (resourceHealth(resource) ?? 'ready') !== 'ready' && !['Backup', 'Certificate'].includes(resource.kind);
}

/** Returns the problems of a custom resource with a known health check. */
export function resourceProblems(resource: KubeObject, view: ClusterView): StatusProblem[] {
  if (!isUnreadyResource(resource)) return [];
  const refused = findRefusedOperator(resource, view.inventory, view.allDeployments);
  if (!refused) return healthProblems(resource, view);
  const subjects = [`the NetworkPolicy ${objectNameOf(refused.policy).name}`];
  const refusal: StatusProblem = {
    state: 'at-risk',
    subjects,
    text: refused.text,
    next: refused.fix,
    isRootCause: true,
  };
  return [refusal, ...healthProblems(resource, view)];
}

function healthProblems(resource: KubeObject, view: ClusterView): StatusProblem[] {
  const health = resourceHealth(resource);
  const baseProblem = { state: 'at-risk', subjects: [`the ${resource.kind} ${objectNameOf(resource).name}`] } as const;
  if (resource.status === undefined) {
    const isNew = view.secondsSince(createdAt(resource)) < FIRST_STATUS_SECONDS;
    return [
      {
        ...baseProblem,
        text: 'has no status',
        next: isNew ? undefined : 'check that its operator runs, and watches this namespace',
      },
    ];
  }
  if (isStatusOutdated(resource)) {
    return [{ ...baseProblem, text: 'has a change that its operator has not applied yet' }];
  }
  if (health === 'pending' && runsToCompletion(resource)) return [];
  const reason = findFailureReason(resource);
  const text = `${health === 'failed' ? 'has failed' : 'is not ready'}${reason ? `: ${reason}` : ''}`;
  const { nextStep: next, isRootCause, isWait } = SYSTEM_ERRORS.find(({ pattern }) => pattern.test(reason ?? '')) ?? {};
  const isFinal = health === 'failed' && runsToCompletion(resource);
  return [{ ...baseProblem, text, next, isRootCause, isSymptom: isWait, isFinal }];
}

function findFailureReason({ status }: KubeObject): string | undefined {
  const failedCondition = asMaps(status.conditions).find(({ type, status: value, message }) => {
    const isNegative = /Fail|NotReady|Degraded|Invalid/.test(type);
    return message && (isNegative ? value === 'True' : type === 'Ready' && value !== 'True');
  });
  const phase = [status.phase, status.phaseReason].filter(Boolean).join(': ');
  return [phase, failedCondition?.message, status.message, status.error].find(
    (text) => typeof text === 'string' && text !== '',
  );
}
