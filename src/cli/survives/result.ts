import { readAcceptedFindings, withAcceptedFindings } from './accepted';
import { Arguments } from './arguments';
import { surveyRepository } from './environments';
import { formatCount } from '../../core/guarantees/words';
import { isStandardKind } from '../../core/manifests/kinds';
import { groupKindOf } from '../../core/manifests/kube-object';
import { Note } from '../../core/manifests/read/manifests';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { Verdict } from '../../support/model/verdict';
import { readInputs, refuseTemplates, refuseWithoutSystem } from '../model/input';
import { isWorseVerdict } from '../model/judge/explain';
import { EventName, NotJudged, Report, SystemReport } from '../model/report';
import { Repository } from '../repository/model';
import { notesOfReadFiles } from '../repository/repository';

/** The report, and whether it meets the requirements. */
export interface SurvivesResult {
  readonly repository: Repository;
  readonly report: Report;
  readonly failures: readonly UnmetRequirement[];
  /** The objects and files that were neither judged nor accepted. */
  readonly unreviewed: readonly NotJudged[];
  /** Whether there are required events, or `--strict`. */
  readonly hasRequirements: boolean;
  readonly strict: boolean;
  /** The entries of `notJudged` that the outputs name. */
  readonly listedNotJudged: readonly NotJudged[];
  /** The number of the other entries, which have no sign of data. */
  readonly unlistedCount: number;
  readonly passed: boolean;
  /** The notes of the files that were read. */
  readonly remarks: readonly Note[];
  /** The accepted findings that match nothing. */
  readonly warnings: readonly string[];
}

/** Reads the inputs, judges their data systems, and compares the findings with the requirements. */
export function judgeInputs({
  inputs,
  required,
  strict,
  accepted,
  charts,
  exclude,
  assumesHealthy,
  all,
}: Pick<
  Arguments,
  'inputs' | 'required' | 'strict' | 'accepted' | 'charts' | 'exclude' | 'assumesHealthy' | 'all'
>): SurvivesResult {
  const repository = readInputs(inputs, 'survives', { charts, exclude });
  const surveyed = surveyRepository(repository, assumesHealthy, inputs[0]);
  const { report, warnings } = withAcceptedFindings(surveyed, readAcceptedFindings(accepted));
  // manifests without a data system may get a report, but they meet no requirement
  const mayLackSystems = required.size === 0 && isWorthReporting(repository, report);
  const hasSystems = report.systems.length > 0 || (report.external ?? []).length > 0;
  if (!hasSystems && !mayLackSystems) refuseWithoutSystem(inputs, repository, report);
  if (required.size > 0) refuseTemplates(inputs, repository);
  const failures = unmetRequirements(report, required);
  const unreviewed = report.notJudged.filter((one) => one.accepted === undefined);
  const passed = failures.length === 0 && !(strict && unreviewed.length > 0);
  const hasRequirements = strict || required.size > 0;
  const isListed = (one: NotJudged) => all || strict || one.data === 'likely' || one.accepted !== undefined;
  const listedNotJudged = report.notJudged.filter(isListed);
  const unlistedCount = new Set(report.notJudged.filter((one) => !isListed(one)).map(({ name }) => name)).size;
  const remarks = notesOfReadFiles(repository);
  return {
    repository,
    report,
    failures,
    unreviewed,
    listedNotJudged,
    unlistedCount,
    strict,
    hasRequirements,
    passed,
    remarks,
    warnings,
  };
}

/**
 * Whether an input without a data system still gets a report. A repository may have only releases and other custom
 * resources, and a program of this library only jobs. Other input is a mistake.
 */
function isWorthReporting({ environments, isRepository }: Repository, { notJudged }: Report): boolean {
  const objects = environments.flatMap((environment) => environment.objects);
  if (objects.some(isLibraryObject)) return true;
  return isRepository && (notJudged.length > 0 || objects.some((object) => !isStandardKind(groupKindOf(object))));
}

/** Returns the result in one line. */
export function describeConclusion({
  report,
  failures,
  unreviewed,
  hasRequirements,
  strict,
  passed,
}: SurvivesResult): string {
  const unreviewedCount = new Set(unreviewed.map(({ name }) => name)).size;
  const notJudgedText = `${unreviewedCount === 1 ? '1 object or file' : `${unreviewedCount} objects or files`} that may hold data ${unreviewedCount === 1 ? 'was' : 'were'} not judged`;
  const external = report.external?.length
    ? `; ${formatCount(report.external.length, 'external system')} not judged`
    : '';
  if (!hasRequirements) {
    return `${formatCount(report.systems.length, 'data system')}${external}${unreviewedCount > 0 ? `; ${notJudgedText}` : ''}`;
  }
  if (passed) {
    return unreviewedCount === 0
      ? `passed: no finding is worse than required${external}`
      : `passed for the judged systems, but ${notJudgedText}; --strict fails on that`;
  }
  return `failed: ${[...(failures.length > 0 ? [`${formatCount(failures.length, 'finding')} worse than required`] : []), ...(strict && unreviewedCount > 0 ? [notJudgedText] : [])].join(', and ')}`;
}

/** Returns the phrase for the entries that are counted but not listed. */
export function describeUnlisted(unlisted: number): string {
  return `${formatCount(unlisted, 'other object or file', 'other objects or files')} without a sign of data`;
}

/** A finding that makes `--require` fail. */
interface UnmetRequirement {
  readonly system: SystemReport;
  readonly event: EventName;
}

/** Returns the findings that are worse than required and not accepted. `unknown` and a blocked drain never pass. */
function unmetRequirements({ systems }: Report, required: ReadonlyMap<EventName, Verdict>): UnmetRequirement[] {
  return systems.flatMap((system) =>
    [...required]
      .filter(([event, worst]) => {
        const { verdict, accepted } = system.events[event];
        return (
          accepted === undefined &&
          (verdict === 'unknown' || verdict === 'drain-blocked' || isWorseVerdict(verdict, worst))
        );
      })
      .map(([event]) => ({ system, event })),
  );
}
