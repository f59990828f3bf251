/*
 * Turns a suggested change into the steps that apply it to a system that runs and holds data.
 */

import { KUBERNETES_PROCEDURES } from './kubernetes';
import { RESOURCES, SERVERS } from '../../../catalogue/systems';
import { groupKindOf } from '../../../core/manifests/kube-object';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import {
  isRunByOperator,
  PhasedSteps,
  PHASES,
  Procedure,
  Situation,
  SystemSteps,
} from '../../../support/model/procedure';
import { Pool, System } from '../../../support/model/system';
import { Judgement } from '../../../support/model/verdict';
import { plural } from '../../../support/model/words';

/** Clauses that change nothing in the system. */
const WITHOUT_CHANGE = /^(accept this|check that|repair the|drain the node)|^add .* to the input/;
/** Clauses that restart no pod. */
const WITHOUT_RESTART = /PodDisruptionBudget|\bPDB\b|^set podManagementPolicy/;

/** The constructs create topics, users and members with their own Jobs, and `check` has rules for them. */
const STEPS_FOR_CONSTRUCTS = [
  'make the change in the props of the construct',
  'run cdk8s-data check against the deployed manifests, and follow its findings before you apply them',
];

/** Adds the steps to a judgement, if its change can't simply be applied. */
export function withSteps<J extends Judgement>(judgement: J, system: System, events: Situation['events']): J {
  const steps = planSteps(clausesToApply(judgement, events), system, events);
  if (steps.length < 2) return judgement;
  const isConstruct = isLibraryObject(system.objects[0]);
  return { ...judgement, steps: isConstruct ? STEPS_FOR_CONSTRUCTS : steps };
}

/** Returns the clauses of a change. If it restarts pods that lose their data, the change against that precedes them. */
function clausesToApply(judgement: Judgement, { 'rolling-restart': restart }: Situation['events']): string[] {
  const clausesOf = ({ change }: Judgement) => (change?.split('; ') ?? []).filter((one) => !WITHOUT_CHANGE.test(one));
  const clauses = clausesOf(judgement);
  const losesData = restart.verdict === 'loses-data' && clauses.some((clause) => !WITHOUT_RESTART.test(clause));
  return losesData ? [...new Set([...clausesOf(restart), ...clauses])] : clauses;
}

function planSteps(clauses: readonly string[], system: System, events: Situation['events']): string[] {
  const systemSteps = SERVERS.get(system.family)?.steps ?? {};
  const procedures = proceduresFor(system, systemSteps);
  const phased: PhasedSteps[] = [];
  let hasProcedure = false;
  let { pools } = system;
  for (const clause of clauses) {
    pools = findNamedPools(clause, system) ?? (clause.startsWith('keep the pods') ? pools : system.pools);
    const situation = { clause, system, events, pools };
    const procedure = procedures.find((one) => one.clause.test(clause) && (one.when?.(situation) ?? true));
    if (procedure && 'replacesBecause' in procedure) {
      return replacementSteps(procedure.replacesBecause, system, systemSteps);
    }
    hasProcedure ||= procedure !== undefined;
    phased.push(procedure?.steps(situation) ?? { [clause.startsWith('run ') ? 'members' : 'settings']: [clause] });
  }
  const steps = [...new Set(PHASES.flatMap((phase) => phased.flatMap((one) => one[phase] ?? [])))];
  // steps that only repeat the change add nothing
  return hasProcedure && steps.some((step) => !clauses.includes(step)) ? steps : [];
}

function findNamedPools(clause: string, { pools }: System): Pool[] | undefined {
  const words = ` ${clause.replaceAll(',', '')} `;
  const named = pools.filter(({ role }) => words.includes(` ${plural(role)} `));
  return named.length > 0 ? named : undefined;
}

function proceduresFor(system: System, { procedures = [], withoutOperator = [] }: SystemSteps): Procedure[] {
  const resource = RESOURCES.get(groupKindOf(system.objects[0]));
  const specific = isRunByOperator(system) ? (resource?.procedures ?? []) : withoutOperator;
  return [...specific, ...procedures, ...KUBERNETES_PROCEDURES];
}

function replacementSteps(reason: string, system: System, systemSteps: SystemSteps): string[] {
  const tool = systemSteps.copyTool === undefined ? '' : ` with ${systemSteps.copyTool}`;
  return [
    `create a second system with this change, because ${reason}`,
    ...(systemSteps.findCopySteps?.(system) ?? [`stop the writers, and copy the data${tool}`]),
    'switch the clients to the second system, and only then remove the first',
  ];
}
