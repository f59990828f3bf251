import { existsSync } from 'fs';
import { areComparable, CostChange, costChanges } from './changes';
import { costReports, reportFromEstimates } from './estimate';
import { CostOptions, resolveCostOptions } from './options';
import { formatCostJson } from './output/json';
import {
  assumptionsSection,
  gapsSection,
  pricesSection,
  remarkSections,
  Section,
  nonEmptySections,
} from './output/remarks';
import { changeTables, costTables } from './output/tables';
import { formatCostMarkdown, formatCostText } from './output/text';
import { relativeToInput, readRepositoryUsage } from './read/usage';
import { COST_OPTIONS } from './shared-options';
import { throwUsageError } from '../../core/manifests/read/usage-error';
import { checkHasManifests } from '../check/input/empty-side';
import { readSides } from '../check/input/read-sides';
import { OutputFormat, resolveOutputFormat, parseCommandLine, refuse } from '../command/arguments';
import { resolveToday } from '../command/date';
import { EXCLUDE_OPTION, resolveInputs } from '../command/inputs';
import { CommandResult } from '../command/result';
import { formatInputNames, readInputs } from '../model/input';
import { CHART_OPTIONS, ChartOptions, resolveChartOptions } from '../repository/chart-options';

/** Runs the command `cost` with its arguments. */
export function run(args: string[]): CommandResult {
  const options = parseArguments(args);
  return {
    exitCode: 0,
    out: options.previous === undefined ? runEstimate(options) : runComparison(options, options.previous),
    err: '',
  };
}

function runEstimate(options: Arguments): string {
  const used = readRepositoryUsage(readInputs(options.inputs, 'cost', options), relativeToInput(options.inputs));
  if (used.items.length + used.uncounted.length === 0) {
    throwUsageError(
      formatInputNames(options.inputs),
      'manifests',
      'no object with pods or volumes',
      'workloads, PVCs or custom resources',
      'name the manifests that have them',
    );
  }
  const [report] = costReports([used], options);
  return options.format === 'json'
    ? formatCostJson(report)
    : (options.format === 'markdown' ? formatCostMarkdown : formatCostText)(costTables(report), remarkSections(report));
}

function runComparison(options: Arguments, previous: string): string {
  const [next] = options.inputs;
  const sides = readSides({ ...options, previous, next });
  checkHasManifests(sides.after, next);
  const [before, after] = costReports(
    [sides.before, sides.after].map((side) => readRepositoryUsage(side, side.relativePath)),
    options,
  );
  const changes = costChanges(before, after);
  if (options.format === 'json') return formatCostJson(after, { previous: before, changes });
  const format = options.format === 'markdown' ? formatCostMarkdown : formatCostText;
  if (changes.length === 0) {
    const isQuiet = options.format === 'markdown' && after.uncounted.length === before.uncounted.length;
    return isQuiet
      ? ''
      : format([], [{ title: 'Nothing that is counted changes', lines: [] }, ...nonEmptySections(after, gapsSection)]);
  }
  const changed = reportFromEstimates(
    changes.map((change) => change.estimate),
    after.uncounted,
    after,
  );
  const sections = [
    ...keptVolumesSection(changes),
    ...missingRatesSection(changes),
    ...nonEmptySections(changed, gapsSection, assumptionsSection, pricesSection),
  ];
  return format(changeTables(changes, before, after), sections);
}

function keptVolumesSection(changes: readonly CostChange[]): Section[] {
  const names = changes
    .filter(
      ({ previous, next }) =>
        previous?.item.period === 'month' && (next?.quantities.volumes ?? 0) < (previous.quantities.volumes ?? 0),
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

/** Names the changes that can't be compared. `gapsSection` lists the missing rates only for the new manifests. */
function missingRatesSection(changes: readonly CostChange[]): Section[] {
  const lines = changes
    .filter(
      ({ previous, next }) =>
        previous && next && next.bills.some((_, cloud) => !areComparable([previous], [next], cloud)),
    )
    .map((change) => `${change.estimate.name}: a part without a rate changes, so the difference is not known`);
  return lines.length > 0 ? [{ title: 'Not compared', lines }] : [];
}

interface Arguments extends CostOptions {
  readonly inputs: readonly string[];
  /** A folder, or a commit of git. */
  readonly previous?: string;
  readonly isCommit: boolean;
  readonly charts?: ChartOptions;
  readonly exclude?: readonly string[];
  readonly format: OutputFormat;
}

const OPTIONS = {
  ...COST_OPTIONS,
  ...CHART_OPTIONS,
  ...EXCLUDE_OPTION,
  previous: { value: 'folder' },
  base: { value: 'commit' },
  today: { value: 'date' },
  json: {},
  markdown: {},
};

function parseArguments(args: string[]): Arguments {
  const { options, positionals } = parseCommandLine('cost', OPTIONS, args);
  const stray = positionals.find((word) => word.includes('=') && !existsSync(word));
  if (stray !== undefined) {
    refuse(stray, 'an option before each fact', `write --writes ${stray}, or join the facts with commas`);
  }
  const [previous, isCommit] = [(options.previous ?? options.base)?.[0], options.base !== undefined];
  if (options.previous && isCommit) refuse('--previous and --base', 'one of them', 'remove the other');
  if (previous !== undefined && positionals.length > 1) {
    refuse(`${positionals.length} folders with new manifests: ${positionals.join(', ')}`, 'one', 'remove the others');
  }
  return {
    ...resolveCostOptions(options, resolveToday(options.today?.[0])),
    inputs: resolveInputs(positionals, { previous, isCommit }),
    previous,
    isCommit,
    charts: resolveChartOptions(options),
    exclude: options.exclude,
    format: resolveOutputFormat(options),
  };
}
