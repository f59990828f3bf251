import { existsSync } from 'fs';
import { COST_OPTIONS, CostOptions, resolveCostOptions } from './options';
import { OutputFormat, resolveOutputFormat, parseCommandLine, refuse } from '../command/arguments';
import { resolveToday } from '../command/date';

export interface Arguments extends CostOptions {
  readonly inputs: readonly string[];
  /** A folder, or a commit of git. */
  readonly previous?: string;
  readonly isCommit: boolean;
  /** The folder with pulled charts. */
  readonly charts?: string;
  readonly format: OutputFormat;
}

/** The folder that `cdk8s synth` writes to. */
const DEFAULT_FOLDER = 'dist';

export const USAGE = `cdk8s-data cost [<folder>...]

Estimates what the systems in any manifests cost in a month, and their jobs in an hour, beside the nearest
managed service. It uses dated list prices, and needs no network and no account.

  <folder>                    a repository, a folder, a file, or - for standard input (default: ${DEFAULT_FOLDER})
  --on <clouds>               aws, gcp or azure, separated by commas (default: all)
  --writes <name=rate>        the average writes to a data system, such as events=10MB/s; can be repeated
  --reads <name=rate>         the average reads of clients in any zone (default for Kafka: as the writes)
  --backups <name=size>       the size of all stored backups, such as db=500GiB
  --accelerator <name=model>  the model of a workload's accelerators: l4, a100-80gb or h100
  --zones <number>            the zones of the Kubernetes cluster (default: 3)
  --prices <file>             your own rates in any currency, in place of the list prices
  --previous <folder>         print only the difference from these manifests
  --base <commit>             the same with the manifests of a commit, such as origin/main
  --charts <folder>           remote charts from helm pull, with which releases are rendered
  --today <date>              the day with which the dates of prices are compared (default: today)
  --json                      print JSON
  --markdown                  print Markdown for a comment on a pull request
  --help                      print this text

Exit code: 0; 2 if the command is wrong, a file cannot be read, or the manifests contain nothing that costs money.
`;

const OPTIONS = {
  ...COST_OPTIONS,
  previous: { value: 'folder' },
  base: { value: 'commit' },
  charts: { value: 'folder' },
  today: { value: 'date' },
  json: {},
  markdown: {},
};

export function parseArguments(args: string[]): Arguments {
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
  const inputs =
    positionals.length > 0 ? positionals : [isCommit && !existsSync(DEFAULT_FOLDER) ? '.' : DEFAULT_FOLDER];
  return {
    ...resolveCostOptions(options, resolveToday(options.today?.[0])),
    inputs,
    previous,
    isCommit,
    charts: options.charts?.[0],
    format: resolveOutputFormat(options),
  };
}
