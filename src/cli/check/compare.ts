import { worldOf } from './change';
import { badness, ChangeClass, stops } from './change-class';
import { Difference } from './difference';
import { indexed } from './once';
import { keysAbove, Path, pathKey, pathText } from './path';
import { RULES, TASK_RULES } from './rules';
import { ADDED } from './rules/added';
import { Judgement, RuleDefinition } from './rules/rule-definition';
import { isReplacedTask } from './tasks';
import { signOfChange } from './touched-data';
import { Change, World } from './world';
import { KubeObject, nameText, ObjectName } from '../../core/manifests/kube-object';
import { progress } from '../command/progress';
import { Place } from '../repository/places';
import { compareSigns, DataSign, strongest } from '../survives/signs/sign';

/** A change and its effect. */
export interface Finding {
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
  readonly todo?: string;
  /** False if the effect of the change is not known. */
  readonly judged: boolean;
  /** Whether the change touches data. */
  readonly data: DataSign;
  readonly place?: Place;
  /** The environments with this finding, if the manifests have several. */
  readonly environments?: readonly string[];
}

/** Compares two sets of manifests. Objects that fail come first, then those with data, each with the worst first and stream processors before their objects; and within each object the worst finding. */
export function compare(previous: KubeObject[], next: KubeObject[]): Finding[] {
  const world = worldOf(previous, next);
  return sorted(
    world.changes.flatMap((change, i) => {
      progress('judging change', i, world.changes.length);
      return judge(change, world);
    }),
  );
}

/** Judges the differences of an object. The first rule that recognizes a difference judges it. */
export function judge(change: Change, world: World, rules = rulesFor(change)): Finding[] {
  let open = change.differences;
  return rules.flatMap((rule) => {
    const { used, left } = assign(rule.judge(change, open, world), open);
    open = left;
    return used.map(({ path, was, is, todo, judged = true }): Finding => ({
      object: change.name,
      path: pathText(path),
      class: rule.class,
      rule: rule.id,
      ...shown(change, path, { was, is }),
      todo,
      judged,
      data: signOfFinding(rule, judged, change, world),
    }));
  });
}

/** A rule that finds a loss or doubts a change knows more than the signs do. An added object of a known kind affects no other. */
function signOfFinding(rule: RuleDefinition, judged: boolean, change: Change, world: World): DataSign {
  if ([ChangeClass.DESTROYS_DATA, ChangeClass.DATA_MOVEMENT].includes(rule.class)) return 'likely';
  const sign = signOfChange(change, world);
  if (sign === 'none' && !judged) return 'unknown';
  return sign === 'unknown' && rule === ADDED ? 'none' : sign;
}

function rulesFor({ before, after }: Change): RuleDefinition[] {
  return before && after && isReplacedTask(before, after) ? TASK_RULES : RULES;
}

const HIDDEN = '(hidden)';

/** Hides the values of Secrets. */
function shown(
  { kind }: Change,
  path: Path,
  { was, is }: { was?: unknown; is?: unknown },
): Pick<Difference, 'is' | 'was'> {
  const hide = (value: unknown) =>
    kind === 'Secret' && ['data', 'stringData'].includes(path[0]) && value !== undefined ? HIDDEN : value;
  return { was: hide(was), is: hide(is) };
}

export function sorted(findings: Finding[]): Finding[] {
  const ranks = new Map(
    [...indexed(findings, ({ object }) => [id(object)])].map(([key, ofObject]) => [key, rankOf(ofObject)]),
  );
  const order = RULES.map(({ id: rule }) => rule);
  return findings.sort(
    (a, b) =>
      compareRanks(ranks.get(id(a.object))!, ranks.get(id(b.object))!) ||
      compareText(id(a.object), id(b.object)) ||
      badness(b.class) - badness(a.class) ||
      order.indexOf(a.rule) - order.indexOf(b.rule) ||
      compareText(a.path, b.path),
  );
}

/** The facts about an object that decide its place in the output. */
interface Rank {
  /** The badness of its worst class that makes the command fail, or 0. */
  readonly failing: number;
  readonly data: DataSign;
  readonly worst: number;
  /** Whether it describes the state of a stream processor, which the findings of its objects don't show. */
  readonly isProcessor: boolean;
}

function rankOf(findings: Finding[]): Rank {
  const worst = findings.reduce((most, { class: of }) => Math.max(most, badness(of)), 0);
  const fails = findings.some(({ class: of }) => stops(of));
  return {
    failing: fails ? worst : 0,
    data: strongest(findings.map(({ data }) => data)),
    worst,
    isProcessor: findings[0].object.kind === 'StreamProcessor',
  };
}

function compareRanks(a: Rank, b: Rank): number {
  return (
    b.failing - a.failing ||
    compareSigns(a.data, b.data) ||
    b.worst - a.worst ||
    Number(b.isProcessor) - Number(a.isProcessor)
  );
}

function id(name: ObjectName): string {
  return `${nameText(name)} ${name.apiVersion}`;
}

function compareText(a: string, b: string): number {
  if (a < b) return -1;
  return a > b ? 1 : 0;
}

/** The judgements of one rule that match a difference, and the remaining differences for other rules. */
interface Assigned {
  readonly used: Judgement[];
  readonly left: Difference[];
}

/** Assigns each difference to the first judgement at its path or above. The definition of a custom resource may have thousands of both. */
function assign(judgements: Judgement[], open: Difference[]): Assigned {
  if (judgements.length === 0) return { used: [], left: open };
  const places = new Map<string, number>();
  judgements.forEach(({ path }, i) => {
    if (!places.has(pathKey(path))) places.set(pathKey(path), i);
  });
  const used = new Set<number>();
  const left = open.filter(({ path }) => {
    const first = Math.min(...keysAbove(path).map((key) => places.get(key) ?? Infinity));
    if (first < Infinity) used.add(first);
    return first === Infinity;
  });
  return { used: judgements.filter((_, i) => used.has(i)), left };
}
