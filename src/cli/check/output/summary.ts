import { describeValueChange } from './value-text';
import { formatCount } from '../../../core/guarantees/words';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { hasAccessChanges } from '../../access/changes';
import { PRESENT } from '../diff/change';
import { ChangeClass, classSeverity, isFailingClass } from '../risk/change-class';
import { ROLLED_CONFIGURATION } from '../rules/rolled-configuration';
import { DECLARED_API_VERSION } from '../systems/systems';
import { ReportedFinding, CheckVerdict, Status } from '../verdict';
import { Restart } from '../workloads/restart';

const NOT_JUDGED = 'not judged';
const IMPOSSIBLE = 'impossible';
const SURVIVES_LESS = 'survives less';
/** The label of a ConfigMap or a Secret whose readers restart. Only the readers are counted. */
const READ_AT_RESTART = 'read at the restart';

const RESTART_LABELS: Readonly<Record<Restart, string>> = {
  downtime: 'downtime',
  rolling: ChangeClass.ROLLING_RESTART,
  held: 'held restart',
};

/** The labels in the summary, the worst first. */
const COUNTED_LABELS = [
  ChangeClass.DESTROYS_DATA,
  ChangeClass.FORBIDDEN,
  IMPOSSIBLE,
  ChangeClass.TWO_STEPS,
  ChangeClass.DATA_MOVEMENT,
  ...Object.values(RESTART_LABELS),
  ChangeClass.IN_PLACE,
  SURVIVES_LESS,
  NOT_JUDGED,
];

/** Returns the class of a finding as text. A finding that was not judged has no meaningful class. */
export function formatClass(finding: ReportedFinding): string {
  const { class: changeClass, judged, impossible, survivesLess, restart, rule } = finding;
  if (!judged) return NOT_JUDGED;
  if (survivesLess) return SURVIVES_LESS;
  if (impossible) return IMPOSSIBLE;
  if (rule === ROLLED_CONFIGURATION.id) return READ_AT_RESTART;
  const isOnlyRestart = classSeverity(changeClass) <= classSeverity(ChangeClass.ROLLING_RESTART);
  return restart && isOnlyRestart ? RESTART_LABELS[restart] : changeClass;
}

/** Returns the suffix for a restart that the summary counts, but that the class of the finding doesn't show. */
export function restartSuffix(finding: ReportedFinding): string {
  const label = finding.restart && RESTART_LABELS[finding.restart];
  return label && label !== formatClass(finding) ? `, also ${label}` : '';
}

/** Returns a field with its old and new value, or says that the whole object was added or removed. */
export function formatDifference({ path, was, is }: ReportedFinding): string {
  if (path !== '') return `${path}: ${describeValueChange(was, is)}`;
  return is === PRESENT ? 'added' : 'removed';
}

/** Returns the suffix for the class of a finding that was accepted or let through. */
export function acceptanceSuffix({ allowed, reason }: ReportedFinding): string {
  if (reason !== undefined) return ', accepted';
  return allowed ? ', let through' : '';
}

/**
 * Returns the number of objects in each class, the worst first:
 * `1 destroys data (let through), 2 in place, 1 not judged`.
 */
export function formatClassCounts(findings: ReportedFinding[]): string {
  const counted = withoutRepeatedRestarts(findings);
  const hasLabel = (finding: ReportedFinding, label: string) =>
    formatClass(finding) === label || (finding.restart !== undefined && RESTART_LABELS[finding.restart] === label);
  return COUNTED_LABELS.flatMap((label) => {
    const group = counted.filter((finding) => hasLabel(finding, label));
    const objectCount = countObjects(group);
    const suffix = group.every(({ allowed }) => allowed) ? ' (let through)' : '';
    return objectCount === 0 ? [] : `${objectCount} ${label}${suffix}`;
  }).join(', ');
}

/** Omits the restart of a construct, such as a stream processor, if one of its workloads has a restart too. */
export function withoutRepeatedRestarts(findings: readonly ReportedFinding[]): ReportedFinding[] {
  const restarted = new Set(
    findings.filter(({ restart }) => restart).map(({ object, instance }) => `${object.namespace}/${instance}`),
  );
  return findings.filter(
    ({ object, restart }) =>
      !(restart && object.apiVersion === DECLARED_API_VERSION && restarted.has(`${object.namespace}/${object.name}`)),
  );
}

function countObjects(findings: readonly ReportedFinding[]): number {
  return new Set(findings.map(({ object }) => formatObjectName(object))).size;
}

/** Returns the sentence that says whether the changes can be applied, as far as that is known. */
export function describeConclusion({ findings, worst, notJudgedCount, exitCode, access }: CheckVerdict): string {
  if (findings.length === 0) return hasAccessChanges(access) ? 'can be applied: only rights change' : 'nothing changes';
  // the summary of classes counts objects
  const objectCount = countObjects(findings.filter(({ judged, allowed }) => !judged && !allowed));
  const changes =
    formatCount(notJudgedCount, 'change') +
    (objectCount === notJudgedCount ? '' : ` in ${formatCount(objectCount, 'object')}`);
  const doubts = [
    ...(findings.some(({ survivesLess, allowed }) => survivesLess && !allowed) ? [`a system ${SURVIVES_LESS}`] : []),
    ...(notJudgedCount > 0 ? [`${changes} ${notJudgedCount === 1 ? 'was' : 'were'} not judged`] : []),
  ];
  if (exitCode === 0) {
    if (doubts.length === 0) return 'can be applied';
    const isSingle = doubts.length === 1 && notJudgedCount <= 1;
    const result = notJudgedCount > 0 && doubts.length === 1 ? 'no problem found' : 'nothing fails';
    return `${result}, but ${doubts.join(', and ')}: review ${isSingle ? 'it' : 'them'}`;
  }
  if (worst === ChangeClass.TWO_STEPS && findings.some(({ impossible, allowed }) => impossible && !allowed)) {
    return `must not be applied unchanged: ${IMPOSSIBLE}`;
  }
  if (worst !== undefined && isFailingClass(worst)) return `must not be applied unchanged: ${worst}`;
  const unwanted = findings.filter(({ isUnwantedRestart }) => isUnwantedRestart);
  if (unwanted.length > 0) {
    const effect = unwanted.some(({ restart }) => restart === 'downtime') ? 'downtime' : 'rolling';
    return `must not be applied unchanged: ${RESTART_LABELS[effect]}`;
  }
  return `must not be applied unchanged: ${notJudgedCount > 0 ? `${changes} not judged` : doubts[0]}`;
}

/** Returns the conclusion for a program, which counts the user's changes. */
export function describeConclusionOfChanges(
  { exitCode }: CheckVerdict,
  listed: readonly { readonly status: Status; readonly editCount: number }[],
): string {
  const statuses = listed.map(({ status }) => status);
  const total = listed.reduce((sum, { editCount }) => sum + editCount, 0);
  const changes = formatCount(total, 'change');
  const describe = (status: Status, need: string) => {
    const count = statuses.filter((one) => one === status).length;
    return `${count === total ? '' : `${count} of `}${changes} ${count === 1 ? 'needs' : 'need'} ${need}`;
  };
  if (exitCode !== 0) return `must not be applied unchanged: ${describe('STOP', 'a fix')}`;
  return statuses.includes('review')
    ? `nothing fails, but ${describe('review', 'a review')}`
    : `can be applied: ${changes}`;
}
