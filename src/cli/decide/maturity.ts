import { DecisionRisk, Gap, itemsIf } from '../../support/decide/profile';
import { CHECKED_ON, Project } from '../../support/decide/projects';

/**
 * The minimum maturity (the floor) of an operator's project. These limits are this library's judgement, not
 * measurements.
 */
export const TOP_TWO_LIMIT_PERCENT = 80;
export const MAX_MONTHS_WITHOUT_RELEASE = 9;

/** A risk that begins on a known day. */
export interface DatedRisk extends DecisionRisk {
  readonly from: string;
}

/** Returns the ways in which a project is below the floor of maturity. Each is a risk that can be accepted. */
export function maturityGaps(project: Project): Gap[] {
  const {
    title,
    apiVersion,
    deprecationPolicy,
    topTwoPercent = 0,
    latestReleaseDate,
    lossReports = [],
    source,
  } = project;
  const gap = (id: string, text: string, gapSource = source): Gap => ({
    id,
    text,
    source: gapSource,
    acceptedBy: [id],
  });
  return [
    ...itemsIf(
      apiVersion.includes('alpha') && !deprecationPolicy,
      gap('operator/alpha-api', `${title} may change without notice (its API is ${apiVersion})`),
    ),
    ...itemsIf(
      topTwoPercent >= TOP_TWO_LIMIT_PERCENT,
      gap(
        'operator/single-maintainer',
        `${title} depends on two people (they wrote ${topTwoPercent} % of its commits)`,
      ),
    ),
    ...itemsIf(
      releaseOverdueDate(project) <= CHECKED_ON,
      gap('operator/no-recent-release', `${title} has had no release since ${latestReleaseDate}`),
    ),
    ...lossReports
      .filter(({ confirmed }) => confirmed)
      .map((report) =>
        gap('operator/lost-data', `${title} has a known bug that loses data (${report.text})`, report.source),
      ),
  ];
}

/** Returns the risks of a project that is above the floor. */
export function maturityRisks({
  title,
  apiVersion,
  deprecationPolicy,
  isUntested = false,
  source,
}: Project): DecisionRisk[] {
  return [
    ...itemsIf(apiVersion.includes('alpha') && deprecationPolicy === true, {
      id: 'operator/alpha-api',
      text: `a later release of ${title} may require changes to the program (its API is ${apiVersion})`,
      source,
    }),
    ...itemsIf(isUntested, {
      id: 'operator/not-run',
      text: `no test of this library ran ${title}`,
      source: 'docs/reference/versions.md',
    }),
  ];
}

/**
 * Returns the open reports of lost data that the maintainers have not confirmed. They are risks, but don't put a
 * project below the floor.
 */
export function unconfirmedLosses({ title, lossReports = [] }: Project): DecisionRisk[] {
  return lossReports
    .filter(({ confirmed }) => !confirmed)
    .map(({ text, source }) => ({
      id: 'operator/lost-data',
      text: `a user reports that ${title} can lose data, which its maintainers have not confirmed (${text})`,
      source,
    }));
}

/**
 * Returns the risk that begins when the support of a version ends, or else when the next release is overdue. It can't
 * change the answer, because a newer release may exist.
 */
export function expiryRisk(project: Project): DatedRisk {
  const { title, version, supportEnds, latestReleaseDate, source } = project;
  return supportEnds === undefined
    ? {
        id: 'operator/old-facts',
        from: releaseOverdueDate(project),
        text: `the latest known release of ${title} is from ${latestReleaseDate}: check that it is still maintained`,
        source,
      }
    : {
        id: 'operator/support-ends',
        from: `${supportEnds}-01`,
        text: `the support of ${title} ${version} is expected to end in ${supportEnds}: upgrade it`,
        source,
      };
}

function releaseOverdueDate({ latestReleaseDate }: Project): string {
  const day = new Date(latestReleaseDate);
  day.setUTCMonth(day.getUTCMonth() + MAX_MONTHS_WITHOUT_RELEASE);
  return day.toISOString().slice(0, 10);
}
