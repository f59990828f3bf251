import { Contents } from './layout';
import { Result, resultMarkdown } from './result';
import { OperationPlan } from '../../../core/plan';
import { OnCall, Skill } from '../../../core/props/decision';
import { markdownTable } from '../../command/table';
import { costInWords } from '../cost';
import { Decision, headline } from '../decision';
import { flipCondition } from '../flips';
import { Judged } from '../judge';
import { needsBackups } from '../needs';
import { adviceOf, optionsOf } from '../options';
import { either } from '../questions';
import { Origin, Report } from '../report';
import { REACTION_SECONDS } from '../requirements';
import { Finding, when } from '../system';
import { shortVerdict } from '../text';
import { capitalized, operationInWords, TERMS, timeInWords } from '../words';

const ORIGINS: Readonly<Record<Origin, string>> = {
  assumed: 'assumed',
  declared: 'the program',
  recorded: 'the team',
  set: 'the team',
};

/** Returns the generated parts of a record as Markdown. */
export function contentsOf(report: Report, result: Result): Contents {
  const { decision } = report;
  const before =
    result.before === undefined
      ? ''
      : ` It replaces "${escaped(result.before)}"; the status and other text may still refer to that.`;
  const move = decision.chosen ? ofMove(report, decision.chosen) : withoutMove(decision);
  const cost = costInWords(report.cost);
  return {
    decision: `**${headline(decision)}.** ${adviceOf(decision)} Computed on ${result.decided} for ${decision.system.title}.${before}`,
    context: context(report),
    ...move,
    // The cost has no region of its own, because all releases must find the same regions in a record.
    team: `${move.team}\n\n**${escaped(cost.heading)}**\n\n${list(cost.lines.map((line) => escaped(capitalized(line))))}`,
    alternatives: alternatives(decision),
    risks:
      decision.risks.length > 0
        ? list(decision.risks.map((risk) => `${sourced(risk)}; recorded as \`${risk.id}\``))
        : 'None that this library knows.',
    review: review(report),
    result: resultMarkdown(result),
  };
}

function context({ answers }: Report): string {
  const rows = answers.map(({ name, value, words, origin }) => [
    escaped(capitalized(words)),
    ORIGINS[origin],
    `\`${name}=${value}\``,
  ]);
  return `${table(['Fact', 'From', 'Setting'], rows)}\n\n${TERMS.join(' ')}`;
}

type Move = Pick<Contents, 'solves' | 'problems' | 'team' | 'provider'>;

function ofMove({ subject: { declaration }, decision }: Report, { mechanism, automated, manual }: Judged): Move {
  const { system, answers } = decision;
  const operators = mechanism.projects.map(({ title }) => title);
  const skills = [
    'Kubernetes',
    operators.length > 0 && !answers.knows.includes(system.skill.id) ? `the basics of ${system.title}` : system.title,
    ...when(answers.knows.includes(Skill.OPERATORS.id) && operators.length > 0, 'installing and upgrading operators'),
    ...when(needsBackups(system, answers), 'restores'),
  ];
  return {
    solves:
      automated.length > 0
        ? `This work needs no person:\n\n${list(automated.map(operation))}`
        : 'The workload shares machines and tools with the others in Kubernetes.',
    problems: list([
      'Upgrades of Kubernetes and the maintenance of its machines restart the system.',
      ...when(
        system.kind === 'cluster',
        'One wrong command can delete the data (deleting the namespace or the Kubernetes cluster can delete the volumes).',
      ),
      ...when(
        operators.length > 0,
        `The team must run and upgrade ${either(operators, 'and')}. Removing an operator carelessly deletes all that it manages (deleting a CRD deletes all workloads of its kind).`,
      ),
      ...when(
        system.kind === 'cluster',
        'A later change between built-in objects and an operator creates a new, empty system, so the data must be moved.',
      ),
    ]),
    team: list([
      `Needed skills: ${skills.join('; ')}.`,
      answers.onCall === OnCall.NONE
        ? 'No team responds to alerts.'
        : `An alert can wait up to ${timeInWords(REACTION_SECONDS[answers.onCall])} for a person.`,
      `Each change is a commit in version control${system.kind === 'cluster' ? '; `cdk8s-data check` shows its effect before it is applied' : ''}.`,
      ...manual.map((one) => `The team needs written instructions for ${operation(one)}`),
    ]),
    provider: [
      `It needs Kubernetes${operators.length > 0 ? ` and ${either(operators, 'and')}` : ''}, and no managed service.`,
      ...mechanism.projects.filter(({ licence }) => licence).map(({ title, licence }) => `${title} needs ${licence}.`),
      describeProviderTies(declaration),
    ].join(' '),
  };
}

function describeProviderTies(declaration: Report['subject']['declaration']): string {
  if (declaration === undefined) return 'Disks, cloud accounts and the storage for backups differ between providers.';
  return declaration.ties.length === 0
    ? 'The declaration names no storage class, cloud identity or backup store of a provider.'
    : `A move to another provider changes ${escaped(either(declaration.ties, 'and'))}.`;
}

function withoutMove({ instead }: Decision): Move {
  const managed = instead === 'managed-service' || instead === 'other-system';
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

function alternatives(decision: Decision): string {
  const managed = `a managed service is ${managedServiceStatus(decision)}`;
  return [
    table(
      ['Option', 'Result', 'Why'],
      optionsOf(decision).map(({ title, chosen, standing, reasons }) => [
        chosen ? `**${title}**` : title,
        standing,
        reasons.map(sourced).join('; '),
      ]),
    ),
    `Outside of Kubernetes: ${managed}; on virtual machines the team does all operations itself. This library judges neither.`,
  ].join('\n\n');
}

function managedServiceStatus({ system, answers }: Decision): string {
  if (system.elsewhere !== undefined) return 'not available';
  return answers.mayBeManaged ? 'permitted' : 'ruled out';
}

function review({ decision, flips }: Report): string {
  return list([
    ...(decision.chosen?.expiries ?? []).map((expiry) => `On ${expiry.from}, because ${sourced(expiry)}.`),
    ...flips.map((flip) => `If ${escaped(flipCondition(flip))}, the answer is ${shortVerdict(flip.decision)}.`),
    'When `cdk8s-data decide --check` fails.',
  ]);
}

function operation({ name, how, source }: OperationPlan): string {
  return sourced({ text: `${operationInWords(name)}: ${how}`, source });
}

/** The pages of this library are not in the user's repository, so they are named and not linked. */
function sourced({ text, source }: Omit<Finding, 'id'>): string {
  if (source === undefined) return escaped(text);
  return `${escaped(text)} (${source.startsWith('https://') ? `[source](${source})` : `\`${source}\` of cdk8s-data`})`;
}

/** Reasons from programs can contain anything, including the comments that delimit regions. */
function escaped(text: string): string {
  return text.replace(/[\s\p{Cc}]+/gu, ' ').replace(/[\\`*_~<>[\]|]/g, '\\$&');
}

function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return markdownTable(head, rows).join('\n');
}
