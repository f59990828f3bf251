import { maturityGaps, DatedRisk, expiryRisk, maturityRisks, unconfirmedLosses } from './maturity';
import { Need, requiredOperations, Purpose } from './needs';
import { describeOperation, describeAnswer } from './words';
import { describeSeconds } from '../../core/guarantees/words';
import { Declaration } from '../../core/manifests/decision-declaration';
import { Automation, OperationPlan } from '../../core/plan';
import { Skill } from '../../core/props/decision';
import { compareMinors } from '../../core/props/version';
import { Answers, DecisionRisk, Gap, isService, itemsIf, Mechanism, SystemProfile } from '../../support/decide/profile';
import { Project } from '../../support/decide/projects';

/** A mechanism, compared with the answers. Accepted risks are not applied yet. */
export interface MechanismAssessment {
  readonly mechanism: Mechanism;
  readonly gaps: readonly Gap[];
  /**
   * Whether it supports all operations that are needed. Its gaps then come from its maturity, the team or the
   * permissions.
   */
  readonly hasNeededFeatures: boolean;
  readonly risks: readonly DecisionRisk[];
  readonly expiries: readonly DatedRisk[];
  /** The needed operations that take no person, and those that do. */
  readonly automated: readonly OperationPlan[];
  readonly manual: readonly OperationPlan[];
  /** The names of the automated operations that keep the service up. */
  readonly automatedServiceOperations: readonly string[];
  /** The number of operations that recur in a growing system and are not automated. */
  readonly manualGrowthCount: number;
}

/** Compares one mechanism with the answers. Gaps in the maturity of its operators are listed first. */
export function assessMechanism(
  system: SystemProfile,
  mechanism: Mechanism,
  answers: Answers,
  declaration?: Declaration,
): MechanismAssessment {
  const { projects, operations } = mechanism;
  const needed = requiredOperations(system, answers).flatMap((need) =>
    operations.filter(({ name }) => need.operations.includes(name)).map((operation) => ({ need, operation })),
  );
  const notAutomated = needed.filter(({ operation }) => !isAutomated(operation));
  const unmet = notAutomated.filter(({ need, operation }) => !isTolerable(need, operation));
  const technicalGaps = [
    ...unmet
      .filter(({ need }) => !unmet.some((other) => other.need.id === need.coveredBy))
      .map(({ need, operation }) => operationGap(need, operation)),
    ...recoveryPointGaps(system, mechanism, answers),
    ...(mechanism.gaps ?? []),
  ];
  const tolerated = notAutomated.filter((one) => !unmet.includes(one));
  const knowsSystem = answers.knows.includes(system.skill.id);
  const skillFinding = { id: 'skill/system', text: `the team does not know ${system.title}` };
  return {
    mechanism,
    hasNeededFeatures: technicalGaps.length === 0,
    gaps: [
      ...projects.flatMap(maturityGaps),
      ...technicalGaps,
      ...itemsIf(!knowsSystem && !operatesSystem(system, mechanism), { ...skillFinding, alsoOnVms: true }),
      ...operatorGaps(projects, answers, declaration),
    ],
    risks: [
      ...(mechanism.risks ?? []),
      ...tolerated.map(({ need, operation }) => operationRisk(need, operation)),
      ...projects.flatMap(maturityRisks),
      ...itemsIf(answers.keepsAcknowledgedWrites && answers.replicas > 1, ...projects.flatMap(unconfirmedLosses)),
      ...itemsIf(!knowsSystem, {
        ...skillFinding,
        text: `${skillFinding.text}, and an operator does not repair everything`,
      }),
    ],
    expiries: projects.filter((project) => !declaresNewerVersion(project, declaration)).map(expiryRisk),
    automated: needed.map(({ operation }) => operation).filter(isAutomated),
    manual: tolerated.map(({ operation }) => operation).filter(({ automation }) => automation === Automation.MANUAL),
    automatedServiceOperations: needed
      .filter(({ need, operation }) => need.purpose === Purpose.SERVICE && isAutomated(operation))
      .map(({ operation }) => operation.name),
    manualGrowthCount: tolerated.filter(({ need }) => need.purpose !== Purpose.UPKEEP).length,
  };
}

function isAutomated({ automation }: OperationPlan): boolean {
  return automation === Automation.AUTOMATIC || automation === Automation.HELPER;
}

/**
 * Whether a needed operation may lack automation. Restoring redundancy and adding capacity may be manual, but keeping
 * the service up may not.
 */
function isTolerable({ purpose }: Need, { automation }: OperationPlan): boolean {
  return purpose === Purpose.COMFORT || (purpose !== Purpose.SERVICE && automation === Automation.MANUAL);
}

/**
 * Whether the mechanism has an operator that performs the system's routine operations. The controller of a job does not
 * count, because it only starts pods.
 */
function operatesSystem(system: SystemProfile, { projects }: Mechanism): boolean {
  return projects.length > 0 && isService(system);
}

function operationGap({ id, effectIfMissing, acceptedBy }: Need, { automation, how, source }: OperationPlan): Gap {
  return {
    id,
    text: `${effectIfMissing} (${automation === Automation.MANUAL ? 'by hand: ' : ''}${how})`,
    source,
    acceptedBy,
  };
}

function operationRisk({ id }: Need, { name, automation, how, source }: OperationPlan): DecisionRisk {
  return {
    id,
    text: `${describeOperation(name)} ${automation === Automation.MANUAL ? 'takes a person' : 'is not supported'} (${how})`,
    source,
  };
}

function recoveryPointGaps(
  system: SystemProfile,
  { minLossSeconds = 0, operations }: Mechanism,
  { recoveryPoint }: Answers,
): Gap[] {
  const source = operations.find(({ name }) => name === 'backup')?.source;
  const extraSeconds = minLossSeconds % 60;
  const loss =
    extraSeconds === 0
      ? `${describeSeconds(minLossSeconds)} or more`
      : `more than ${describeSeconds(minLossSeconds - extraSeconds)}`;
  const text = `${describeAnswer(system, 'recoveryPoint', recoveryPoint)}, but its backups can lose ${loss}`;
  return itemsIf(recoveryPoint < minLossSeconds, {
    id: 'recovery/provided',
    text,
    source,
    acceptedBy: ['recovery/provided'],
  });
}

/**
 * Returns the gaps that come from needing operators: their licence, the permission to install them, and the team's
 * skill. A program that declares a commercial operator has settled the licence; synthesis warns if it declares none.
 */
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
    ...itemsIf(!mayInstallOperators, { id: 'operator/not-allowed', text: 'operators may not be installed here' }),
    ...itemsIf(!knows.includes(Skill.OPERATORS.id), {
      id: 'skill/operators',
      text: 'the team does not know how to install and upgrade operators',
    }),
  ];
}

/**
 * Whether the program declares a later minor version of the operator, to which the project's known dates don't apply.
 */
function declaresNewerVersion({ id, version }: Project, declaration?: Declaration): boolean {
  return declaration?.operator?.name === id && compareMinors(declaration.operator.version, version) > 0;
}
