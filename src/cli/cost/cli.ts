import { Arguments, parseArguments, USAGE } from './arguments';
import { areComparable, Change, changesOf } from './changes';
import { reportsOf, reportWith } from './estimate';
import { json } from './output/json';
import { assumptionsSection, gapsSection, pricesSection, remarksOf, Section, sectionsOf } from './output/remarks';
import { changeTables, costTables } from './output/tables';
import { markdown, text } from './output/text';
import { below, usageOf } from './read/usage';
import { wrong } from '../../core/manifests/read/usage-error';
import { refuseEmpty } from '../check/cli';
import { readSides } from '../check/sides';
import { Answer } from '../command/answer';
import { isHelp } from '../command/help';
import { nameOfInput, readInputs } from '../survives/input';

/** The text of `--help`. */
export const usage = USAGE;

/** Runs the command `cost` with its arguments. */
export function run(words: string[]): Answer {
  if (words.some(isHelp)) return { exitCode: 0, out: USAGE, err: '' };
  const asked = parseArguments(words);
  return { exitCode: 0, out: asked.previous === undefined ? estimate(asked) : compare(asked, asked.previous), err: '' };
}

function estimate(asked: Arguments): string {
  const used = usageOf(readInputs(asked.inputs, 'cost', asked.charts), below(asked.inputs));
  if (used.items.length + used.unknown.length === 0) {
    wrong(
      nameOfInput(asked.inputs),
      'manifests',
      'no object with pods or volumes',
      'workloads, PVCs or custom resources',
      'name the manifests that have them',
    );
  }
  const [report] = reportsOf([used], asked);
  return asked.format === 'json'
    ? json(report)
    : (asked.format === 'markdown' ? markdown : text)(costTables(report), remarksOf(report));
}

function compare(asked: Arguments, previous: string): string {
  const [next] = asked.inputs;
  const sides = readSides({ previous, next, isCommit: asked.isCommit, charts: asked.charts });
  refuseEmpty(sides.is, next);
  const [was, is] = reportsOf(
    [sides.was, sides.is].map((side) => usageOf(side, side.relative)),
    asked,
  );
  const changes = changesOf(was, is);
  if (asked.format === 'json') return json(is, { previous: was, changes });
  const format = asked.format === 'markdown' ? markdown : text;
  if (changes.length === 0) {
    const isQuiet = asked.format === 'markdown' && is.unknown.length === was.unknown.length;
    return isQuiet
      ? ''
      : format([], [{ title: 'Nothing that is counted changes', lines: [] }, ...sectionsOf(is, gapsSection)]);
  }
  const changed = reportWith(
    changes.map((change) => change.estimate),
    is.unknown,
    asked,
  );
  const sections = [
    ...keptVolumes(changes),
    ...missingRates(changes),
    ...sectionsOf(changed, gapsSection, assumptionsSection, pricesSection),
  ];
  return format(changeTables(changes, was, is), sections);
}

function keptVolumes(changes: readonly Change[]): Section[] {
  const names = changes
    .filter(
      ({ was, is }) => was?.item.period === 'month' && (is?.quantities.volumes ?? 0) < (was.quantities.volumes ?? 0),
    )
    .map((change) => change.estimate.name);
  return names.length > 0
    ? [
        {
          title: 'Volumes',
          lines: [`${names.join(', ')}: a PVC that is no longer used costs money until it is deleted`],
        },
      ]
    : [];
}

/** The section of gaps has only the newer side. */
function missingRates(changes: readonly Change[]): Section[] {
  const lines = changes
    .filter(({ was, is }) => was && is && is.bills.some((_, cloud) => !areComparable([was], [is], cloud)))
    .map((change) => `${change.estimate.name}: a part without a rate changes, so the difference is not known`);
  return lines.length > 0 ? [{ title: 'Not compared', lines }] : [];
}
