import { RecordContents } from './layout';
import { RecordedResult, resultMarkdown } from './result';
import { describeSeconds } from '../../../core/guarantees/words';
import { OperationPlan } from '../../../core/plan';
import { OnCall, Skill } from '../../../core/props/decision';
import { DecisionRisk, itemsIf } from '../../../support/decide/profile';
import { printableLine } from '../../command/printable';
import { markdownTable } from '../../command/table';
import { describeCost } from '../cost';
import { Decision } from '../decision';
import { describeFlipCondition } from '../flips';
import { decisionOpening } from '../headline';
import { MechanismAssessment } from '../judge';
import { needsBackups } from '../needs';
import { rankedOptions } from '../options';
import { joinWithConjunction } from '../questions';
import { AnswerOrigin, DecisionReport } from '../report';
import { REACTION_SECONDS } from '../requirements';
import { shortVerdict } from '../text';
import { capitalize, describeOperation, TERMS } from '../words';

const ORIGIN_LABELS: Readonly<Record<AnswerOrigin, string>> = {
  assumed: 'assumed',
  declared: 'the program',
  recorded: 'the team',
  set: 'the team',
};

/** Returns the generated parts of a record as Markdown. */
export function recordContents(report: DecisionReport, result: RecordedResult): RecordContents {
  const { decision } = report;
  const before =
    result.before === undefined
      ? ''
      : ` It replaces "${escapeText(result.before)}"; the status and other text may still refer to that.`;
  const migration = decision.chosen ? sectionsForYes(report, decision.chosen) : sectionsForNo(decision);
  const cost = describeCost(report.cost);
  const { headline, advice } = decisionOpening(report);
  return {
    decision: `**${headline}.** ${advice} Computed on ${result.decided} for ${decision.system.title}.${before}`,
    context: contextSection(report),
    ...migration,
    // The cost has no region of its own, because all releases must find the same regions in a record.
    team: `${migration.team}\n\n**${escapeText(cost.heading)}**\n\n${bulletList(cost.lines.map((line) => escapeText(capitalize(line))))}`,
    alternatives: alternativesSection(decision),
    risks:
      decision.risks.length > 0
        ? bulletList(decision.risks.map((risk) => `${formatWithSource(risk)}; recorded as \`${risk.id}\``))
        : 'None that this library knows.',
    review: reviewSection(report),
    result: resultMarkdown(result),
  };
}

function contextSection({ answers }: DecisionReport): string {
  const rows = answers.map(({ name, value, words, origin }) => [
    escapeText(capitalize(words)),
    ORIGIN_LABELS[origin],
    `\`${name}=${value}\``,
  ]);
  return `${table(['Fact', 'From', 'Setting'], rows)}\n\n${TERMS.join(' ')}`;
}

type MigrationSections = Pick<RecordContents, 'solves' | 'problems' | 'team' | 'provider'>;

function sectionsForYes(
  { subject: { declaration }, decision }: DecisionReport,
  { mechanism, automated, manual }: MechanismAssessment,
): MigrationSections {
  const { system, answers } = decision;
  const operators = mechanism.projects.map(({ title }) => title);
  const skills = [
    'Kubernetes',
    operators.length > 0 && !answers.knows.includes(system.skill.id) ? `the basics of ${system.title}` : system.title,
    ...itemsIf(
      answers.knows.includes(Skill.OPERATORS.id) && operators.length > 0,
      'installing and upgrading operators',
    ),
    ...itemsIf(needsBackups(system, answers), 'restores'),
  ];
  return {
    solves:
      automated.length > 0
        ? `This work needs no person:\n\n${bulletList(automated.map(formatOperation))}`
        : 'The workload shares machines and tools with the others in Kubernetes.',
    problems: bulletList([
      'Upgrades of Kubernetes and the maintenance of its machines restart the system.',
      ...itemsIf(
        system.kind === 'cluster',
        'One wrong command can delete the data (deleting the namespace or the Kubernetes cluster can delete the volumes).',
      ),
      ...itemsIf(
        operators.length > 0,
        `The team must run and upgrade ${joinWithConjunction(operators, 'and')}. Removing an operator carelessly deletes all that it manages (deleting a CRD deletes all workloads of its kind).`,
      ),
      ...itemsIf(
        system.kind === 'cluster',
        'A later change between built-in objects and an operator creates a new, empty system, so the data must be moved.',
      ),
    ]),
    team: bulletList([
      `Needed skills: ${skills.join('; ')}.`,
      answers.onCall === OnCall.NONE
        ? 'No team responds to alerts.'
        : `An alert can wait up to ${describeSeconds(REACTION_SECONDS[answers.onCall])} for a person.`,
      `Each change is a commit in version control${system.kind === 'cluster' ? '; `cdk8s-data check` shows its effect before it is applied' : ''}.`,
      ...manual.map((one) => `The team needs written instructions for ${formatOperation(one)}`),
    ]),
    provider: [
      `It needs Kubernetes${operators.length > 0 ? ` and ${joinWithConjunction(operators, 'and')}` : ''}, and no managed service.`,
      ...mechanism.projects.filter(({ licence }) => licence).map(({ title, licence }) => `${title} needs ${licence}.`),
      describeProviderTies(declaration),
    ].join(' '),
  };
}

function describeProviderTies(declaration: DecisionReport['subject']['declaration']): string {
  if (declaration === undefined) return 'Disks, cloud accounts and the storage for backups differ between providers.';
  return declaration.ties.length === 0
    ? 'The declaration names no storage class, cloud identity or backup store of a provider.'
    : `A move to another provider changes ${escapeText(joinWithConjunction(declaration.ties, 'and'))}.`;
}

function sectionsForNo({ fallback }: Decision): MigrationSections {
  const managed = fallback === 'managed-service' || fallback === 'other-system';
  return {
    solves: 'Nothing yet: on Kubernetes it would have the gaps that are listed under the alternatives.',
    problems: managed
      ? 'This library does not judge managed services. Check that the service closes those gaps.'
      : 'The team must close those gaps without Kubernetes.',
    team: managed
      ? 'The provider operates the system. The team still owns its settings, its access control and its cost.'
      : 'The team operates the system and its machines.',
    provider: managed
      ? "The system depends on the provider's versions, limits and way of exporting data."
      : 'It needs no managed service.',
  };
}

function alternativesSection(decision: Decision): string {
  const managed = `a managed service is ${managedServiceStatus(decision)}`;
  return [
    table(
      ['Option', 'Result', 'Why'],
      rankedOptions(decision).map(({ title, chosen, standing, reasons }) => [
        chosen ? `**${title}**` : title,
        standing,
        reasons.map(formatWithSource).join('; '),
      ]),
    ),
    `Outside of Kubernetes: ${managed}; on virtual machines the team does all operations itself. This library judges neither.`,
  ].join('\n\n');
}

function managedServiceStatus({ system, answers }: Decision): string {
  if (system.fallbackAdvice !== undefined) return 'not available';
  return answers.mayBeManaged ? 'permitted' : 'ruled out';
}

function reviewSection({ decision, flips }: DecisionReport): string {
  return bulletList([
    ...(decision.chosen?.expiries ?? []).map((expiry) => `On ${expiry.from}, because ${formatWithSource(expiry)}.`),
    ...flips.map(
      (flip) => `If ${escapeText(describeFlipCondition(flip))}, the answer is ${shortVerdict(flip.decision)}.`,
    ),
    'When `cdk8s-data decide --check` fails.',
  ]);
}

function formatOperation({ name, how, source }: OperationPlan): string {
  return formatWithSource({ text: `${describeOperation(name)}: ${how}`, source });
}

/**
 * Formats a text as Markdown, followed by its source. Pages of this library are named and not linked, because they are
 * not in the user's repository.
 */
function formatWithSource({ text, source }: Omit<DecisionRisk, 'id'>): string {
  if (source === undefined) return escapeText(text);
  return `${escapeText(text)} (${source.startsWith('https://') ? `[source](${source})` : `\`${source}\` of cdk8s-data`})`;
}

/**
 * Escapes a text for one line of Markdown. Reasons from programs can contain anything, including the comments that
 * delimit regions.
 */
function escapeText(text: string): string {
  return printableLine(text)
    .replace(/\s+/g, ' ')
    .replace(/[\\`*_~<>[\]|]/g, '\\$&');
}

function bulletList(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return markdownTable(head, rows).join('\n');
}
