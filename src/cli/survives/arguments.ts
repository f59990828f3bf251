import { nearestWord } from '../../core/guarantees/nearest';
import { Verdict } from '../../support/model/verdict';
import { OutputFormat, resolveOutputFormat, Option, parseCommandLine, refuse } from '../command/arguments';
import { EXCLUDE_OPTION, resolveInputs } from '../command/inputs';
import { EventName, EVENTS, Incident, EVENT_SHORT_NAMES } from '../model/report';
import { CHART_OPTIONS, ChartOptions, resolveChartOptions } from '../repository/chart-options';

export interface Arguments {
  readonly inputs: readonly string[];
  /** The worst verdict that passes, for each required event. */
  readonly required: ReadonlyMap<EventName, Verdict>;
  /** The file with the accepted findings, if it is not the default one. */
  readonly accepted?: string;
  /** The incident of `--without` and `--draining`, with the names from the command line. */
  readonly incident?: Incident;
  /** Whether objects and files that were not judged make the command fail. */
  readonly strict: boolean;
  /** Whether the events start from a healthy system, also if the input has Pods that are not Ready. */
  readonly assumesHealthy?: boolean;
  /** Whether to list the objects and files that were not judged and have no sign of data. */
  readonly all?: boolean;
  readonly format: OutputFormat;
  readonly html?: string;
  readonly charts?: ChartOptions;
  readonly exclude?: readonly string[];
  /** The options for the costs on the page. */
  readonly costArguments: Partial<Record<string, string[]>>;
}

const OPTIONS = {
  ...CHART_OPTIONS,
  ...EXCLUDE_OPTION,
  'require': { value: 'events', multiple: true },
  'accepted': { value: 'file' },
  'without': { value: 'domain', multiple: true },
  'draining': { value: 'node' },
  'strict': {},
  'all': {},
  'assume-healthy': {},
  'json': {},
  'markdown': {},
  'github': {},
  'html': { value: 'file' },
};

const TOLERABLE_VERDICTS: readonly Verdict[] = ['serves', 'pauses', 'stops-until-repaired'];

export function parseArguments(args: string[], costOptions: Record<string, Option> = {}): Arguments {
  const { options, positionals } = parseCommandLine('survives', { ...OPTIONS, ...costOptions }, args);
  const costArguments = Object.fromEntries(Object.entries(options).filter(([name]) => name in costOptions));
  for (const name of options.html ? [] : Object.keys(costArguments)) {
    refuse(
      `--${name} without --html`,
      'both, because only the page shows costs',
      'add --html report.html, or run cdk8s-data cost',
    );
  }
  const required = new Map((options.require ?? []).flatMap((list) => list.split(',')).flatMap(parseRequirement));
  const incident =
    options.without || options.draining ? parseIncident(options.without ?? [], options.draining?.[0]) : undefined;
  if (incident && required.size > 0) {
    refuse('--require with --without or --draining', 'one of them', 'run the command once for each');
  }
  const inputs = resolveInputs(positionals);
  const format = resolveOutputFormat(options);
  if (incident && ['markdown', 'github'].includes(format)) {
    refuse(`--${format} with --without or --draining`, 'text or --json', `remove --${format}`);
  }
  const [accepted, html] = [options.accepted?.[0], options.html?.[0]];
  const [strict, assumesHealthy] = [options.strict !== undefined, options['assume-healthy'] !== undefined];
  const all = options.all !== undefined;
  const charts = resolveChartOptions(options);
  return {
    inputs,
    required,
    incident,
    format,
    strict,
    all,
    assumesHealthy,
    accepted,
    html,
    charts,
    exclude: options.exclude,
    costArguments,
  };
}

/**
 * Parses one value of `--require`, such as `node=pauses`, into the worst verdict that passes for each event that it
 * names.
 */
function parseRequirement(word: string): [EventName, Verdict][] {
  const [, name, level = 'serves'] = /^([^=]*)(?:=(.*))?$/s.exec(word.trim().toLowerCase()) ?? [];
  const events = EVENTS.filter((event) =>
    [event, EVENT_SHORT_NAMES[event], 'all'].some((one) => one.toLowerCase() === name),
  );
  if (events.length === 0) {
    const names = Object.values(EVENT_SHORT_NAMES);
    refuse(`--require '${name}'`, `${names.join(', ')} or all`, `write --require ${nearestWord(name, names).word}`);
  }
  const verdict =
    TOLERABLE_VERDICTS.find((one) => one === level) ??
    refuse(
      `--require ${word}`,
      `one of ${TOLERABLE_VERDICTS.join(', ')} after =`,
      `write --require ${name}=${nearestWord(level, TOLERABLE_VERDICTS).word}`,
    );
  return events.map((event) => [event, verdict]);
}

function parseIncident(without: readonly string[], drainedNode?: string): Incident {
  const lost = without
    .flatMap((list) => list.split(','))
    .map(
      (word) =>
        /^(zone|node)=(.+)$/i.exec(word) ??
        refuse(
          `--without ${word}`,
          'zone=<name or number> or node=<name>',
          `write --without zone=${word.replace(/.*[=:]/, '') || 2}`,
        ),
    );
  const [lostZones, lostNodes] = ['zone', 'node'].map((domain) => [
    ...new Set(lost.filter((found) => found[1].toLowerCase() === domain).map((found) => found[2])),
  ]);
  return { lostZones, lostNodes, drainedNode };
}
