import { writeFileSync } from 'fs';
import { qualifiedSystemName } from './accepted';
import { parseArguments } from './arguments';
import { formatAnnotations } from './github';
import { formatMarkdown } from './markdown';
import { htmlPage } from './page/page';
import { SurvivesResult, judgeInputs } from './result';
import { formatChangeWithSteps } from './steps';
import { formatText } from './text';
import { WhatIf, judgeWhatIfs } from './what-if';
import { throwUsageError } from '../../core/manifests/read/usage-error';
import { VerdictPatterns } from '../command/color';
import { printableJson } from '../command/printable';
import { CommandResult } from '../command/result';
import { CostSection } from '../model/cost-section';
import { formatInputNames } from '../model/input';
import { EVENTS, Finding, SystemReport } from '../model/report';

export const VERDICTS: VerdictPatterns = {
  good: /(?<=: | {2})serves(?= {2}|$)|^passed(?=:)/gm,
  doubtful: /(?<=: | {2})(pauses|unknown|drain blocked)(?= {2}|$)|^(not judged(?=:)|passed for the judged systems)/gm,
  bad: /(?<=: | {2})(stops until repaired|LOSES DATA)(?= {2}|$)|^failed(?=:)/gm,
};

/** Runs the command `survives` with its arguments. */
export function run(args: string[], cost?: CostSection): CommandResult {
  const options = parseArguments(args, cost?.options);
  const result = judgeInputs(options);
  const incidents = options.incident && judgeWhatIfs(result.report, options.incident);
  if (options.html !== undefined) {
    writePage(
      options.html,
      htmlPage(
        result.report,
        formatInputNames(options.inputs),
        cost?.render(result.repository, options.inputs, options.costArguments),
      ),
    );
  }
  const formats = {
    text: () => formatText(result, incidents, options.accepted),
    json: () => formatJson(result, incidents),
    markdown: () => formatMarkdown(result, formatInputNames(options.inputs)),
    github: () => formatAnnotations(result),
  };
  return { exitCode: result.passed ? 0 : 1, out: formats[options.format](), err: '' };
}

function writePage(file: string, page: string): void {
  if (/\.(ya?ml|json)$/i.test(file)) {
    throwUsageError(
      file,
      '--html',
      'the name of a manifest',
      'the name of the page to write',
      'write --html report.html',
    );
  }
  try {
    writeFileSync(file, page);
  } catch (error) {
    throwUsageError(
      file,
      '--html',
      (error as Error).message,
      'a file that can be written',
      'name a file in an existing folder',
    );
  }
}

/** The version of the format. It changes only if programs that read the former one would misread the new one. */
const FORMAT_VERSION = 1;

/**
 * Formats the report as JSON for programs. docs/commands/survives.md lists the main fields.
 * - An event's `change` is null if the system serves, and has a further line for each step.
 * - `present` is the state of an export with Pods before any event. `whatIf` is the result of `--without` and
 *   `--draining`. `siteLoss` is the loss of a whole site, which `--require` ignores.
 * - `unrecognized` has the `object` of each entry of `notJudged`, `notes` the skipped files, and `warnings` the
 *   accepted findings that match nothing.
 */
export function formatJson(
  { report, failures, warnings }: SurvivesResult,
  whatIfs?: ReadonlyMap<SystemReport, WhatIf>,
): string {
  const findingJson = (finding: Finding) => {
    const { verdict, reason, fields, accepted, place } = finding;
    return { verdict, reason, change: formatChangeWithSteps(finding) ?? null, fields, accepted, ...place };
  };
  const whatIfJson = (whatIf?: WhatIf) =>
    whatIf && { ...whatIf, change: formatChangeWithSteps(whatIf), steps: undefined };
  return printableJson({
    format: FORMAT_VERSION,
    systems: report.systems.map((system) => {
      const { name, namespace, environment, place, objects, engine, summary, groups, risks, sources } = system;
      const events = Object.fromEntries(EVENTS.map((event) => [event, findingJson(system.events[event])]));
      const siteLoss = system.siteLoss && findingJson(system.siteLoss);
      return {
        name,
        namespace,
        environment,
        ...place,
        objects,
        engine,
        summary,
        groups,
        present: system.present,
        events,
        siteLoss,
        whatIf: whatIfJson(whatIfs?.get(system)),
        risks,
        sources,
      };
    }),
    failures: failures.map(({ system, event }) => ({
      system: qualifiedSystemName(system),
      environment: system.environment,
      event,
      verdict: system.events[event].verdict,
    })),
    notJudged: report.notJudged.map(({ place, ...rest }) => ({ ...rest, ...place })),
    external: report.external ?? [],
    unrecognized: report.notJudged.flatMap(({ object }) => object ?? []),
    notes: report.notes,
    warnings,
  });
}
