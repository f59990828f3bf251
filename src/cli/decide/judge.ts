import { belowFloor, DatedRisk, expiry, maturityRisks, unconfirmedLosses } from './maturity';
import { Need, needsOf, Purpose } from './needs';
import { Project } from './projects';
import { Answers } from './questions';
import { Finding, Gap, isService, Mechanism, System, when } from './system';
import { operationInWords, statement, timeInWords } from './words';
import { Automation, OperationPlan } from '../../core/plan';
import { Skill } from '../../core/props/decision';
import { Declaration } from '../../core/props/decision-object';
import { compareMinors } from '../../core/props/version';

/** A mechanism, compared with the answers. Accepted risks are not applied yet. */
export interface Judged {
  readonly mechanism: Mechanism;
  readonly gaps: readonly Gap[];
  /** Whether it supports all operations that are needed. Its gaps then come from its maturity, the team or the permissions. */
  readonly capable: boolean;
  readonly risks: readonly Finding[];
  readonly expiries: readonly DatedRisk[];
  /** The needed operations that take no person, and those that do. */
  readonly automated: readonly OperationPlan[];
  readonly manual: readonly OperationPlan[];
  /** The names of the automated operations that keep the service up. */
  readonly handled: readonly string[];
  /** The number of operations that recur in a growing system and are not automated. */
  readonly chores: number;
}

/** Compares one mechanism with the answers. The floor of maturity comes first. */
export function judge(system: System, mechanism: Mechanism, answers: Answers, declaration?: Declaration): Judged {
  const { projects, operations } = mechanism;
  const needed = needsOf(system, answers).flatMap((need) =>
    operations.filter(({ name }) => need.operations.includes(name)).map((operation) => ({ need, operation })),
  );
  const open = needed.filter(({ operation }) => !isAutomated(operation));
  const unmet = open.filter(({ need, operation }) => !isTolerable(need, operation));
  const technical = [
    ...unmet
      .filter(({ need }) => !unmet.some((other) => other.need.id === need.follows))
      .map(({ need, operation }) => operationGap(need, operation)),
    ...lossGaps(system, mechanism, answers),
    ...(mechanism.gaps ?? []),
  ];
  const tolerated = open.filter((one) => !unmet.includes(one));
  const knowsSystem = answers.knows.includes(system.skill.id);
  const unskilled = { id: 'skill/system', text: `the team does not know ${system.title}` };
  return {
    mechanism,
    capable: technical.length === 0,
    gaps: [
      ...projects.flatMap(belowFloor),
      ...technical,
      ...when(!knowsSystem && !operatesSystem(system, mechanism), { ...unskilled, anywhere: true }),
      ...operatorGaps(projects, answers, declaration),
    ],
    risks: [
      ...(mechanism.risks ?? []),
      ...tolerated.map(({ need, operation }) => operationRisk(need, operation)),
      ...projects.flatMap(maturityRisks),
      ...when(answers.keepsAcknowledgedWrites && answers.replicas > 1, ...projects.flatMap(unconfirmedLosses)),
      ...when(!knowsSystem, { ...unskilled, text: `${unskilled.text}, and an operator does not repair everything` }),
    ],
    expiries: projects.filter((project) => !declaresNewer(project, declaration)).map(expiry),
    automated: needed.map(({ operation }) => operation).filter(isAutomated),
    manual: tolerated.map(({ operation }) => operation).filter(({ automation }) => automation === Automation.MANUAL),
    handled: needed
      .filter(({ need, operation }) => need.purpose === Purpose.SERVICE && isAutomated(operation))
      .map(({ operation }) => operation.name),
    chores: tolerated.filter(({ need }) => need.purpose !== Purpose.UPKEEP).length,
  };
}

function isAutomated({ automation }: OperationPlan): boolean {
  return automation === Automation.AUTOMATIC || automation === Automation.HELPER;
}

/** A person may bring redundancy or room back, but not the service. */
function isTolerable({ purpose }: Need, { automation }: OperationPlan): boolean {
  return purpose === Purpose.COMFORT || (purpose !== Purpose.SERVICE && automation === Automation.MANUAL);
}

/** The operator of a service performs the routine operations of its system. The controller of a job only starts pods. */
function operatesSystem(system: System, { projects }: Mechanism): boolean {
  return projects.length > 0 && isService(system);
}

function operationGap({ id, otherwise, acceptedBy }: Need, { automation, how, source }: OperationPlan): Gap {
  return {
    id,
    text: `${otherwise} (${automation === Automation.MANUAL ? 'by hand: ' : ''}${how})`,
    source,
    acceptedBy,
  };
}

function operationRisk({ id }: Need, { name, automation, how, source }: OperationPlan): Finding {
  return {
    id,
    text: `${operationInWords(name)} ${automation === Automation.MANUAL ? 'takes a person' : 'is not supported'} (${how})`,
    source,
  };
}

function lossGaps(system: System, { leastLossSeconds = 0, operations }: Mechanism, { recoveryPoint }: Answers): Gap[] {
  const source = operations.find(({ name }) => name === 'backup')?.source;
  const odd = leastLossSeconds % 60;
  const loss =
    odd === 0 ? `${timeInWords(leastLossSeconds)} or more` : `more than ${timeInWords(leastLossSeconds - odd)}`;
  const text = `${statement(system, 'recoveryPoint', recoveryPoint)}, but its backups can lose ${loss}`;
  return when(recoveryPoint < leastLossSeconds, {
    id: 'recovery/provided',
    text,
    source,
    acceptedBy: ['recovery/provided'],
  });
}

/** A program that declares a commercial operator has settled the licence; synthesis warns if it declares none. */
function operatorGaps(
  projects: readonly Project[],
  { mayInstallOperators, knows }: Answers,
  declaration?: Declaration,
): Gap[] {
  if (projects.length === 0) return [];
  return [
    ...projects
      .filter(({ id, licence }) => licence !== undefined && id !== declaration?.operator?.name)
      .map(({ title, licence, source }) => ({
        id: 'operator/licence',
        text: `${title} needs ${licence}`,
        source,
        acceptedBy: ['operator/licence'],
      })),
    ...when(!mayInstallOperators, { id: 'operator/not-allowed', text: 'operators may not be installed here' }),
    ...when(!knows.includes(Skill.OPERATORS.id), {
      id: 'skill/operators',
      text: 'the team does not know how to install and upgrade operators',
    }),
  ];
}

/** The dates of a version don't apply to a later one. */
function declaresNewer({ id, version }: Project, declaration?: Declaration): boolean {
  return declaration?.operator?.name === id && compareMinors(declaration.operator.version, version) > 0;
}
