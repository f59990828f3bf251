import { Arguments } from './arguments';
import { Conclusion, drainVerdict, entryDisplayName, STATE_LABELS } from './conclusion';
import {
  StatusEntry,
  isPassingState,
  Leftovers,
  StatusProblem,
  Status,
  UnreadResource,
  withCausesFirst,
} from './report';
import { groupByKeys } from '../../core/manifests/lookups';
import { formatShortList } from '../../support/model/words';
import { formatShellCommand } from '../cluster/kubectl';
import { joinBlocks } from '../command/lines';
import { textTable } from '../command/table';

/** Further problems of an entry are counted. `--json` has all. */
const MAX_LISTED_PROBLEMS = 8;
const MAX_PROGRESS_CAUSES = 3;
const INDENT = ' '.repeat(4);

/** Formats the status for a terminal. `kubectlOptions` select the cluster in the printed commands. */
export function formatText(
  status: Status,
  conclusion: Conclusion,
  args: Arguments,
  kubectlOptions: readonly string[],
): string {
  const scope = status.namespace === undefined ? 'all namespaces' : `namespace ${status.namespace}`;
  const [only] = status.entries;
  return joinBlocks(
    [
      [`context ${status.context}, ${scope}`],
      entryLines(status, args),
      args.names.length === 1 && status.entries.length === 1 ? commandLines(only, kubectlOptions) : [],
      [...remarkLines(status, args), conclusionLine(status, conclusion)],
    ].filter((lines) => lines.length > 0),
  );
}

/** Returns the causes of each entry that `--wait` still waits for, or one symptom if no cause is known. */
export function progressLines(status: Status, conclusion: Conclusion): string[] {
  const lines = status.entries
    .filter(({ state }) => !isPassingState(state))
    .flatMap((entry) => {
      const problems = withCausesFirst(entry.problems).filter(({ state }) => !isPassingState(state));
      const causes = problems.filter(({ isSymptom }) => !isSymptom).slice(0, MAX_PROGRESS_CAUSES);
      const symptom = problems.find(({ subjects }) => subjects.length > 0) ?? problems[0];
      const shown = causes.length > 0 || !symptom ? causes : [symptom];
      return shown.map((problem) => `${entryDisplayName(entry, status)}: ${describeProblem(problem)}`);
    });
  return lines.length > 0 ? lines : [conclusion.text];
}

/**
 * Returns the lines of all entries. Workloads that this library did not create are listed only if they have a problem,
 * or were named on the command line.
 */
function entryLines(status: Status, { names, draining }: Arguments): string[] {
  const entries = status.entries.filter(
    ({ type, state }) => type !== 'workload' || !isPassingState(state) || names.length > 0,
  );
  const rows = textTable([
    ...entries.map((entry) => [entryDisplayName(entry, status), entry.title, STATE_LABELS[entry.state], '']),
    ...status.leftovers.map((one) => [entryDisplayName(one, status), one.title, 'leftovers', '']),
  ]);
  return [
    ...entries.flatMap((entry, i) => [
      rows[i] + entry.summary.join('; '),
      ...problemLines(withCausesFirst(entry.problems)),
      ...drainLines(entry, draining).map((line) => INDENT + line),
    ]),
    ...status.leftovers.flatMap((one, i) => [
      rows[entries.length + i] + describeLeftovers(one),
      ...(one.cleanUp ? [`${INDENT}  -> if it is meant to be gone, run ${one.cleanUp}`] : []),
    ]),
  ];
}

function describeLeftovers({ objects }: Leftovers): string {
  const names = objects.map(({ kind, name }) => `${kind === 'PersistentVolumeClaim' ? 'PVC' : kind} ${name}`);
  return `no workload, but ${formatShortList(names)}`;
}

function describeProblem({ subjects, text: words }: StatusProblem): string {
  if (subjects.length === 0) return words;
  return `${subjects[0]}${subjects.length > 1 ? ` (like ${subjects.length - 1} more)` : ''} ${words}`;
}

function problemLines(problems: readonly StatusProblem[]): string[] {
  const lines = problems
    .slice(0, MAX_LISTED_PROBLEMS)
    .flatMap((problem) => [
      describeProblem(problem),
      ...(problem.lastWords ?? []).map((line) => `  > ${line}`),
      ...(problem.next === undefined ? [] : [`  -> ${problem.next}`]),
    ]);
  if (problems.length > MAX_LISTED_PROBLEMS) {
    lines.push(`and ${problems.length - MAX_LISTED_PROBLEMS} more problems, which --json lists`);
  }
  return lines.map((line) => INDENT + line);
}

function drainLines(entry: StatusEntry, draining: string | undefined): string[] {
  if (draining !== undefined) {
    const { isSafe, reason } = drainVerdict(entry, draining);
    return [`${draining} ${isSafe ? 'can' : 'must not'} be drained: ${reason}`];
  }
  const unsafe = (entry.drains ?? []).filter(({ isSafe }) => !isSafe);
  const nodes = unsafe.map(({ node }) => node).sort();
  return unsafe.length === 0 ? [] : [`do not drain ${formatShortList(nodes, 6)}: ${unsafe[0].reason}`];
}

function commandLines({ namespace, commands = {} }: StatusEntry, kubectlOptions: readonly string[]): string[] {
  // the name of a plugin must come before all options
  const line = ([verb, ...rest]: readonly string[]) =>
    formatShellCommand(['kubectl', verb, ...kubectlOptions, '-n', namespace, ...rest]);
  return [
    ...(commands.client ? [`open a client:   ${line(commands.client)}`] : []),
    ...(commands.backup ? [`start a backup:  ${line(commands.backup)}`] : []),
  ];
}

function unreadLine(reason: string, resources: readonly UnreadResource[]): string {
  const names = resources.map(({ resource }) => resource);
  const zones = names.includes('nodes') ? '; zones follow from the pods or their scheduling rules' : '';
  return `not read (${reason}): ${formatShortList(names, 6)}${zones}`;
}

function remarkLines(status: Status, { draining }: Arguments): string[] {
  const lines = [...groupByKeys(status.unread, ({ reason }) => [reason])].map(([reason, resources]) =>
    unreadLine(reason, resources),
  );
  const unjudged = status.notJudged.filter(({ nodes }) => draining !== undefined && nodes.includes(draining));
  if (unjudged.length > 0) {
    lines.push(`not judged, but may hold data: ${formatShortList(unjudged.map(({ name }) => name))}`);
  }
  if (status.leftovers.length > 0) {
    lines.push('to delete the data of leftovers, see docs/tasks/maintain.md#delete-the-data');
  }
  return [...lines, ...unaskedLines(status)];
}

/** A conclusion that passes names the systems for which it has only the pods and their logs. */
function conclusionLine(status: Status, { passed, text }: Conclusion): string {
  const unasked = status.entries.filter((entry) => entry.unasked).map((entry) => entryDisplayName(entry, status));
  return passed && unasked.length > 0 ? `${text}; the servers of ${formatShortList(unasked)} were not asked` : text;
}

/** Says which servers were not asked, and what the verdict therefore lacks. */
function unaskedLines(status: Status): string[] {
  const byReason = groupByKeys(status.entries, ({ unasked }) =>
    unasked ? [`${unasked.reason}${unasked.hasReadLogs ? '' : ", and the logs can't be read"}`] : [],
  );
  const lines = [...byReason].map(
    ([reason, entries]) =>
      `not asked (${reason}): ${formatShortList(entries.map((entry) => entryDisplayName(entry, status)))}`,
  );
  return lines.length === 0 ? [] : [...lines, 'so their free space, connections and replication are not known'];
}
