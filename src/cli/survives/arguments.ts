import { ACCEPTED_FILE } from './accepted';
import { nearestWord } from '../../core/guarantees/nearest';
import { OutputFormat, resolveOutputFormat, Option, parseCommandLine, refuse } from '../command/arguments';
import { EventName, EVENTS, Incident, EVENT_SHORT_NAMES, Verdict } from '../model/report';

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
  /** The folder with pulled charts. */
  readonly charts?: string;
  /** The options for the costs on the page. */
  readonly costArguments: Partial<Record<string, string[]>>;
}

/** The folder that `cdk8s synth` writes to. */
const DEFAULT_INPUT = 'dist';

export const USAGE = `cdk8s-data survives [<folder>...]

Finds the data systems in any manifests and reports what happens when a node, a zone or a volume is lost,
a node is drained, or the pods restart.

  <folder>             a repository, a folder, a file, or - for standard input (default: ${DEFAULT_INPUT})
  --require <events>   fail unless each system serves in these events: node, zone, drain, restart, volume or all,
                       separated by commas. node=pauses also lets a pause pass
  --strict             also fail if something that may hold data was not judged
  --all                also list what was not judged and has no sign of data; --strict does so too
  --accepted <file>    reviewed findings, each with system, event, verdict and reason (default: ${ACCEPTED_FILE})
  --charts <folder>    remote charts from helm pull, with which releases are rendered
  --without <domain>   what if zone=<name or number> or node=<name> is lost; can be repeated
  --draining <node>    what if this node is drained; can be combined with --without
  --assume-healthy     for an export with Pods: judge a healthy system in the worst permitted placement
  --json               print JSON
  --markdown           print Markdown for a comment on a pull request
  --github             print annotations for GitHub Actions
  --html <file>        also write the report as a page, with the cost of each system. For that it takes --on,
                       --writes, --reads, --backups, --accelerator, --zones and --prices of the command cost
  --help               print this text

Exit code: 0; 1 if a required event has a worse verdict that is not accepted, or if --strict fails; 2 if the command is
wrong, a file cannot be read, or the manifests contain no data system.
`;

const OPTIONS = {
  'require': { value: 'events', multiple: true },
  'accepted': { value: 'file' },
  'charts': { value: 'folder' },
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
  const inputs = positionals.length > 0 ? [...new Set(positionals)] : [DEFAULT_INPUT];
  const format = resolveOutputFormat(options);
  if (incident && ['markdown', 'github'].includes(format)) {
    refuse(`--${format} with --without or --draining`, 'text or --json', `remove --${format}`);
  }
  const [accepted, html] = [options.accepted?.[0], options.html?.[0]];
  const [strict, assumesHealthy] = [options.strict !== undefined, options['assume-healthy'] !== undefined];
  const all = options.all !== undefined;
  const charts = options.charts?.[0];
  return { inputs, required, incident, format, strict, all, assumesHealthy, accepted, html, charts, costArguments };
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
