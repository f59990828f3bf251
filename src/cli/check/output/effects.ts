/*
 * Says in few words what the findings of a change mean.
 */

import { acceptanceSuffix, formatClass, formatDifference, withoutRepeatedRestarts } from './summary';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { formatShortList } from '../../../support/model/words';
import { ChangeClass, isFailingClass } from '../risk/change-class';
import { ADDED } from '../rules/added';
import { POD_TEMPLATE, UNREADY_POD_RISK } from '../rules/pod-template';
import { REMOVED } from '../rules/removed';
import { REMOVED_STATE } from '../rules/removed-state';
import { RESTARTED } from '../rules/restarted';
import { ROLLED_CONFIGURATION } from '../rules/rolled-configuration';
import { TASK } from '../rules/task';
import { DECLARED_API_VERSION } from '../systems/systems';
import { failsIfStrict, ReportedFinding, Status } from '../verdict';
import { Restart } from '../workloads/restart';

/** Findings with one rule and one instruction that fail, need a review, or are accepted. They are never folded. */
export interface Notice {
  readonly status: Status;
  /** The class, the problem, the rule and the objects. */
  readonly problem: string;
  /** What to do about a finding that fails. */
  readonly fix?: string;
}

/** The rules whose advice is about the objects that carry out a change. */
const OBJECT_RULES = [POD_TEMPLATE, REMOVED, ROLLED_CONFIGURATION, TASK].map(({ id }) => id);

const UNWANTED_RESTART = '--fail-on refuses it: accept the finding if the restart is planned';

const MAX_EFFECTS = 3;
const MAX_RESTARTS = 8;

const RESTART_EFFECTS: Readonly<Record<Restart, string>> = {
  downtime: 'restart with downtime of',
  rolling: 'rolling restart of',
  held: 'held restart of',
};

/** The end of a sentence, or a colon that is not in code such as `write replicas: 3`; neither in parentheses. */
const END_OF_CLAUSE = /(?:\. (?=[A-Z])|(?<!\b(?:[Ww]rite|set|apply|declare|add|with|and) \S+): )(?![^(]*\))/;

/** Divides advice into its first clause and the rest. */
function splitAdvice(advice: string): [problem: string, instruction?: string] {
  const end = END_OF_CLAUSE.exec(advice);
  return end ? [advice.slice(0, end.index), advice.slice(end.index + 2)] : [advice];
}

/** Whether a passing finding says more than that objects are replaced or pods restart. */
export function hasOwnEffect({ object, rule, remedy, implied, is, class: changeClass }: ReportedFinding): boolean {
  if (changeClass === ChangeClass.DATA_MOVEMENT) return true;
  if (rule === RESTARTED.id && object.apiVersion !== DECLARED_API_VERSION) return false;
  const isHash = typeof is === 'string' && /^(?=\d*[a-f])[0-9a-f]{8,}$/.test(is);
  return remedy !== undefined && !implied && !isHash && !OBJECT_RULES.includes(rule);
}

/** Returns the effect of the findings of a change that need no review. It is empty if they only replace objects. */
export function describeEffects(findings: readonly ReportedFinding[]): string {
  const passing = findings.filter((finding) => !failsIfStrict(finding) && !finding.allowed && hasOwnEffect(finding));
  const distinct = [...new Set(passing.sort((a, b) => importance(b) - importance(a)).map(describeEffect))];
  const restarts = Object.entries(RESTART_EFFECTS).flatMap(([restart, words]) => {
    const names = listNames(restartedBy(findings, restart), ({ object }) => object.name);
    return names.length === 0 ? [] : `${words} ${formatShortList(names)}`;
  });
  const more = distinct.length > MAX_EFFECTS ? [`and ${distinct.length - MAX_EFFECTS} more`] : [];
  return [...restarts, ...distinct.slice(0, MAX_EFFECTS), ...more].join('; ');
}

/** Moved data comes first, then effects inside of a system. The last line of the report has the restarts. */
function importance({ object, restart, class: changeClass }: ReportedFinding): number {
  if (changeClass === ChangeClass.DATA_MOVEMENT) return 3;
  if (object.apiVersion === DECLARED_API_VERSION) return 2;
  return restart ? 0 : 1;
}

function describeEffect({ object, path, rule, remedy, class: changeClass }: ReportedFinding): string {
  const effect = remedy && rule !== ADDED.id ? splitAdvice(remedy)[0] : remedy;
  const named = path === '' ? effect?.replace(/^it /, `${object.kind} ${object.name} `) : effect;
  return [changeClass === ChangeClass.DATA_MOVEMENT && changeClass, named].filter(Boolean).join(': ');
}

/** `undo`: the instruction that reverts the change. It is added unless the advice has code of its own. */
export function describeNotice(group: readonly ReportedFinding[], status: Status, undo?: string): Notice {
  const [finding] = group;
  const { remedy, reason } = finding;
  const rule = [...new Set(group.map((one) => one.rule))].join(', ');
  const label = `${formatClass(finding)}${acceptanceSuffix(finding)}`;
  const objects = formatShortList(listNames(group));
  if (status !== 'STOP') {
    const field = finding.judged ? '' : `: ${formatDifference(finding)}`;
    const more = !finding.judged && group.length > 1 ? ` and ${group.length - 1} more` : '';
    const text = reason?.trim() ?? remedy;
    return { status, problem: `${label}${text ? `: ${text}` : ''} (${rule} in ${objects}${field}${more})` };
  }
  const advice = finding.isUnwantedRestart && !isFailingClass(finding.class) ? UNWANTED_RESTART : remedy;
  const [first, rest] = advice === undefined ? [] : splitAdvice(advice);
  const [problem, instruction] = rest === undefined ? [undefined, first] : [first, rest];
  const needsUndo = undo !== undefined && !/\bwrite [\w'.-]+[:(]/i.test(instruction ?? '');
  const fix = [instruction, needsUndo && `${instruction ? 'To undo the change, ' : ''}${undo}`].filter(Boolean);
  return {
    status,
    problem: `${[label, advice === undefined ? formatDifference(finding) : problem].filter(Boolean).join(': ')} (${rule} in ${objects})`,
    fix: fix.length > 0 ? fix.join('. ').replace(/^Write /, 'write ') : undefined,
  };
}

function listNames(
  findings: readonly ReportedFinding[],
  nameOf = ({ object }: ReportedFinding) => formatObjectName(object),
): string[] {
  return [...new Set(findings.map(nameOf))];
}

function restartedBy(findings: readonly ReportedFinding[], restart: string): ReportedFinding[] {
  return withoutRepeatedRestarts(findings).filter((finding) => finding.restart === restart);
}

function stopsPods({ object: { apiVersion, kind }, path, is, rule, implied }: ReportedFinding): boolean {
  if (path !== '' || is !== undefined || implied) return false;
  return (
    apiVersion === 'apps/v1' ||
    (rule === REMOVED_STATE.id && apiVersion !== 'v1' && kind !== 'CustomResourceDefinition')
  );
}

/** Returns what restarts, and whether anything is down meanwhile. `statuses`: those of the changes. */
export function describeRestarts(findings: readonly ReportedFinding[], statuses: readonly Status[]): string {
  const [rolling, downtime, held] = ['rolling', 'downtime', 'held'].map((restart) => restartedBy(findings, restart));
  const removed = findings.filter(stopsPods);
  const sentence = (title: string, some: ReportedFinding[]) =>
    some.length > 0 && `${title}: ${formatShortList(listNames(some), MAX_RESTARTS)}.`;
  // the downtime of a change that fails is in its advice
  const judged = findings.some((finding) => !finding.judged) ? ' judged' : '';
  const passing = findings.some((finding) => isFailingClass(finding.class)) ? ' that pass' : '';
  const doubt = (judged || passing) && ` from the${judged} changes${passing}`;
  const sentences = [
    sentence('Rolling restart', rolling),
    !statuses.includes('STOP') &&
      rolling.some(({ remedy }) => remedy?.includes(UNREADY_POD_RISK)) &&
      'Apply only while all their pods are Ready.',
    sentence('Restart with downtime', downtime),
    sentence('Restart when the hold ends', held),
    sentence('Deleted', removed),
    rolling.length + downtime.length === 0 && `Nothing restarts${held.length > 0 ? ' now' : ''}.`,
    downtime.length + removed.length === 0 && statuses.some((status) => status !== 'STOP') && `No downtime${doubt}.`,
  ];
  return sentences.filter(Boolean).join(' ');
}
