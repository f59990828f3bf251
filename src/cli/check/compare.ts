import { Difference } from './diff/difference';
import { Change, ManifestDiff } from './diff/manifest-diff';
import { groupByKeys } from './diff/memoize';
import { pathPrefixKeys, pathKey, formatFieldPath } from './diff/path';
import { withoutSecretValues } from './diff/secret-values';
import { ClusterDiff, diffCluster, groupByCluster } from './picture/clusters';
import { regeneratedSecrets } from './picture/keys';
import { findRivals } from './picture/rivals';
import { classSeverity, ChangeClass, isFailingClass } from './risk/change-class';
import { dataSignOfChange } from './risk/touched-data';
import { CHANGE_RULES, TASK_RULES } from './rules';
import { ADDED } from './rules/added';
import { DEPENDENCY } from './rules/dependency';
import { KEY } from './rules/key';
import { ChangeJudgement, ChangeRule } from './rules/rule-definition';
import { effectsAsChanges, ServerEffect } from './servers/effects';
import { holdEffects } from './servers/hold-effects';
import { serverEffects } from './servers/server-effects';
import { worseVerdicts } from './servers/verdicts';
import { findRestart, Restart } from './workloads/restart';
import { isReplacedTask } from './workloads/tasks';
import { KubeObject, formatObjectName, labelOf, ObjectName } from '../../core/manifests/kube-object';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { INSTANCE_LABEL } from '../../render/builtin/names';
import { ComparedEnvironment } from '../access/changes';
import { reportProgress } from '../command/progress';
import { compareSigns, DataSign, strongestSign } from '../model/signs/sign';
import { SourceLocation } from '../repository/source-locations';

/** A change and its effect. */
export interface ChangeFinding {
  readonly object: ObjectName;
  /** The path of the field. Empty for an object that was added or removed. */
  readonly path: string;
  readonly class: ChangeClass;
  readonly rule: string;
  /** Undefined if the field was absent. */
  readonly was?: unknown;
  /** Undefined if the field is absent. */
  readonly is?: unknown;
  /** The reason, and what to do. */
  readonly remedy?: string;
  /** True if no order of steps makes the change. */
  readonly impossible?: boolean;
  /** True if the system survives less afterwards, which fails with `--strict`. */
  readonly survivesLess?: boolean;
  /** The restart that the field causes. */
  readonly restart?: Restart;
  /** The cluster, processor or job of this library that the object belongs to. */
  readonly instance?: string;
  /** False if the effect of the change is not known. */
  readonly judged: boolean;
  /** True if it only carries out a change that another finding describes, such as a release. */
  readonly implied?: boolean;
  /** How likely it is that the change touches data. */
  readonly data: DataSign;
  readonly place?: SourceLocation;
  /** The environments with this finding, if the manifests have several. */
  readonly environments?: readonly string[];
}

/**
 * Compares two sets of manifests. Objects that fail come first, then those with data. In both groups the worst object
 * is first, and stream processors precede their objects. Within an object, the worst finding is first.
 */
export function compareManifests(previous: KubeObject[], next: KubeObject[]): ChangeFinding[] {
  return sortFindings(
    compareEnvironments([{ name: '', previous, next }]).map(({ environments: _, ...finding }) => finding),
  );
}

/** Compares each environment with its previous state, in the picture of its whole cluster. */
export function compareEnvironments(environments: readonly ComparedEnvironment[]): ChangeFinding[] {
  const clusters = groupByCluster(environments);
  const rivals = findRivals(clusters);
  return clusters.flatMap((cluster, i) => {
    reportProgress('comparing cluster', i, clusters.length);
    return judgeCluster({ ...diffCluster(cluster), rivals });
  });
}

function judgeCluster(diff: ClusterDiff): ChangeFinding[] {
  const findings = diff.changes.flatMap((change, i) => {
    reportProgress('judging change', i, diff.changes.length);
    return judgeChange(change, diff);
  });
  for (const change of regeneratedSecrets(diff)) {
    findings.push(...judgeChange({ ...change, environment: diff.environmentOf.get(change.after!) }, diff, [KEY]));
  }
  const judgeEffects = (effects: ServerEffect[]) =>
    effectsAsChanges(effects, diff.environmentOf).flatMap((one) => judgeChange(one, diff));
  findings.push(...withoutRepetitions(judgeEffects([...serverEffects(diff), ...holdEffects(diff)]), findings));
  const stopped = findings.filter(isFailing).map(({ object }) => object);
  return [...markImplied(findings, diff), ...judgeEffects(worseVerdicts(diff, stopped))];
}

/** Marks the harmless findings that a change inside of a system implies. They need no advice. */
function markImplied(findings: ChangeFinding[], { changes }: ManifestDiff): ChangeFinding[] {
  const bySystem = groupByKeys(changes, ({ name, consequences }) =>
    consequences ? [`${name.namespace} ${name.name}`] : [],
  );
  const isImplied = (finding: ChangeFinding) =>
    bySystem
      .get(`${finding.object.namespace} ${finding.instance ?? finding.object.name}`)
      ?.some(({ consequences = [] }) => consequences.some(({ implies }) => implies?.(finding)));
  return findings.map((finding) =>
    finding.judged && !isFailing(finding) && isImplied(finding)
      ? { ...finding, implied: true, remedy: finding.path === '' ? undefined : finding.remedy }
      : finding,
  );
}

function isFailing(finding: ChangeFinding): boolean {
  return isFailingClass(finding.class);
}

/** Omits the findings for settings that the rules for an operator's resource have already stopped. */
function withoutRepetitions(added: ChangeFinding[], known: ChangeFinding[]): ChangeFinding[] {
  const failing = groupByKeys(known.filter(isFailing), ({ object }) => [objectSortKey(object)]);
  return added.filter(
    ({ object, path, rule }) =>
      !failing
        .get(objectSortKey(object))
        ?.some((other) => other.path === path || (other.rule === rule && path.startsWith(other.path))),
  );
}

/** Judges the differences of an object. The first rule that recognizes a difference judges it. */
export function judgeChange(change: Change, diff: ManifestDiff, rules = rulesFor(change)): ChangeFinding[] {
  const object = change.after ?? change.before;
  let remaining = change.differences;
  return rules.flatMap((rule) => {
    const { used, unmatched } = matchJudgements(rule.judge(change, remaining, diff), remaining);
    remaining = unmatched;
    return used.map(({ path, was, is, remedy, impossible, judged = true }): ChangeFinding => ({
      object: change.name,
      path: formatFieldPath(path),
      class: rule.class,
      rule: rule.id,
      ...withoutSecretValues(change, path, { was, is }),
      remedy,
      impossible,
      survivesLess: rule.survivesLess,
      restart: findRestart(change, path, rule.class, diff),
      instance: isLibraryObject(object) ? labelOf(object, INSTANCE_LABEL) : undefined,
      judged,
      data: dataSignOfFinding(rule, judged, change, diff),
      environments: change.environment === undefined ? undefined : [change.environment],
    }));
  });
}

/**
 * Returns whether a finding touches data. A rule that reports lost or moved data, or that leaves the change not judged,
 * overrides the heuristic for the object. An added object that no earlier rule has tied to data affects none.
 */
function dataSignOfFinding(rule: ChangeRule, judged: boolean, change: Change, diff: ManifestDiff): DataSign {
  if ([ChangeClass.DESTROYS_DATA, ChangeClass.DATA_MOVEMENT].includes(rule.class)) return 'likely';
  if (rule === DEPENDENCY || rule === KEY) return 'likely';
  const sign = dataSignOfChange(change, diff);
  if (sign === 'none' && !judged) return 'unknown';
  return sign === 'unknown' && rule === ADDED ? 'none' : sign;
}

function rulesFor({ before, after }: Change): ChangeRule[] {
  return before && after && isReplacedTask(before, after) ? TASK_RULES : CHANGE_RULES;
}

export function sortFindings(findings: ChangeFinding[]): ChangeFinding[] {
  const ranks = new Map(
    [...groupByKeys(findings, ({ object }) => [objectSortKey(object)])].map(([key, objectFindings]) => [
      key,
      objectRank(objectFindings),
    ]),
  );
  const ruleOrder = CHANGE_RULES.map(({ id: rule }) => rule);
  return findings.sort(
    (a, b) =>
      compareRanks(ranks.get(objectSortKey(a.object))!, ranks.get(objectSortKey(b.object))!) ||
      compareText(objectSortKey(a.object), objectSortKey(b.object)) ||
      classSeverity(b.class) - classSeverity(a.class) ||
      ruleOrder.indexOf(a.rule) - ruleOrder.indexOf(b.rule) ||
      compareText(a.path, b.path),
  );
}

/** The facts about an object that decide its place in the output. */
interface ObjectRank {
  /** The severity of the object's worst class if that makes the command fail, otherwise 0. */
  readonly failingSeverity: number;
  readonly dataSign: DataSign;
  readonly worstSeverity: number;
  /** Whether it describes the state of a stream processor, which the findings of its objects don't show. */
  readonly isProcessor: boolean;
}

function objectRank(findings: ChangeFinding[]): ObjectRank {
  const worstSeverity = findings.reduce(
    (most, { class: changeClass }) => Math.max(most, classSeverity(changeClass)),
    0,
  );
  const fails = findings.some(({ class: changeClass }) => isFailingClass(changeClass));
  return {
    failingSeverity: fails ? worstSeverity : 0,
    dataSign: strongestSign(findings.map(({ data }) => data)),
    worstSeverity,
    isProcessor: findings[0].object.kind === 'StreamProcessor',
  };
}

function compareRanks(a: ObjectRank, b: ObjectRank): number {
  return (
    b.failingSeverity - a.failingSeverity ||
    compareSigns(a.dataSign, b.dataSign) ||
    b.worstSeverity - a.worstSeverity ||
    Number(b.isProcessor) - Number(a.isProcessor)
  );
}

function objectSortKey(name: ObjectName): string {
  return `${formatObjectName(name)} ${name.apiVersion}`;
}

function compareText(a: string, b: string): number {
  if (a < b) return -1;
  return a > b ? 1 : 0;
}

/** The judgements of one rule that match a difference, and the remaining differences for other rules. */
interface MatchedJudgements {
  readonly used: ChangeJudgement[];
  readonly unmatched: Difference[];
}

/**
 * Assigns each difference to the first judgement at its path or above. It uses an index, because a CRD may have
 * thousands of both.
 */
function matchJudgements(judgements: ChangeJudgement[], remaining: Difference[]): MatchedJudgements {
  if (judgements.length === 0) return { used: [], unmatched: remaining };
  const indexByPath = new Map<string, number>();
  judgements.forEach(({ path }, i) => {
    if (!indexByPath.has(pathKey(path))) indexByPath.set(pathKey(path), i);
  });
  const used = new Set<number>();
  const unmatched = remaining.filter(({ path }) => {
    const first = Math.min(...pathPrefixKeys(path).map((key) => indexByPath.get(key) ?? Infinity));
    if (first < Infinity) used.add(first);
    return first === Infinity;
  });
  return { used: judgements.filter((_, i) => used.has(i)), unmatched };
}
