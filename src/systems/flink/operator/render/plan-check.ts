import { createHash } from 'crypto';
import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, Duty, WorkloadPlan } from '../../../../core/plan';
import { refuseStepsWithOperator } from '../../start-steps';

/** DefaultValidator.DEPLOYMENT_NAME_PATTERN of release-1.15.0. */
const DEPLOYMENT_NAME = /^[a-z]([-a-z\d]{0,43}[a-z\d])?$/;

/**
 * Checks that the operator can run a plan, and returns its leader and worker components.
 * @throws for parts of the plan that the operator does not support, or does in its own way
 */
export function checkPlan(path: string, version: string, plan: WorkloadPlan): [ComponentPlan, ComponentPlan] {
  const leader = plan.components.find(({ program }) => program !== undefined);
  const worker = plan.components.find((component) => component !== leader);
  if (plan.system !== 'flink' || !leader || !worker) {
    return refuse({
      path,
      what: 'operator',
      got: `flink-operator for ${plan.system}`,
      expected: 'flink',
      change: 'remove operator, or use one that supports the system',
    });
  }
  if (!DEPLOYMENT_NAME.test(plan.name)) {
    refuse({
      path,
      what: 'name',
      got: `'${plan.name}' with ${plan.name.length} characters`,
      expected: 'at most 45 lower-case letters, digits and hyphens, with a letter first and no hyphen last',
      change: 'shorten it, or write processorName',
    });
  }
  if (leader.image !== worker.image) {
    refuse({
      path,
      what: 'image',
      got: `${leader.image} and ${worker.image}`,
      expected: 'the same image for JobManagers and TaskManagers, because a FlinkDeployment supports only one',
      change: 'build one image for both',
    });
  }
  if (leader.run !== undefined && leader.program!.beginsWith === undefined) {
    refuse({
      path,
      what: 'restoreFrom',
      problem: `Savepoint.named is not supported with flink-operator ${version}, which stops the job and restores its state at each change`,
      change: 'remove restoreFrom and upgrade, or go back to a path with Savepoint.at(path, name, { redeploy: true })',
    });
  }
  if (plan.tasks.some(({ duty }) => duty === Duty.STOP)) {
    refuse({
      path,
      what: 'upgrade',
      problem: `it is not supported with flink-operator ${version}, which stops the job and restores its state at each change`,
      change: 'remove upgrade, and change the program in one commit',
    });
  }
  const durable = [leader, worker].flatMap(({ volumes }) => volumes ?? []).find((volume) => volume.persistent);
  if (durable) {
    refuse({
      path,
      what: 'localRecovery',
      got: `the volume ${durable.name}`,
      expected: 'none with the operator, because its TaskManagers have no persistent volumes',
      change: 'remove localRecovery or operator',
    });
  }
  refuseStepsWithOperator(path, leader);
  const [option] = plan.builtinOptions ?? [];
  if (option !== undefined) {
    refuse({
      path,
      what: option,
      problem: 'it is not supported with the operator, which generates its own',
      change: `remove ${option} or operator`,
    });
  }
  return [leader, worker];
}

/** Returns the job's program. A Python program has no jar, so the jar with Flink's Python driver is used. */
export function jobSpec(path: string, { version }: WorkloadPlan, { program, settings, run }: ComponentPlan): any {
  const { archive = `local:///opt/flink/opt/flink-python-${version}.jar`, entry, beginsWith, replacesState } = program!;
  const parallelism = Number(settings?.['parallelism.default'] ?? 1);
  if (!Number.isInteger(parallelism) || parallelism < 1) {
    refuse({
      path,
      what: 'parallelism',
      got: String(settings?.['parallelism.default']),
      expected: 'a whole number of 1 or more',
      change: 'write parallelism: 1',
    });
  }
  return {
    entryClass: entry,
    initialSavepointPath: beginsWith,
    jarURI: archive,
    parallelism,
    savepointRedeployNonce: replacesState ? redeployNonce(run, beginsWith) : undefined,
  };
}

/**
 * Returns the number whose change makes the operator cancel the job and start it from `initialSavepointPath`. Its
 * formula must never change, and an unchanged program must never get one, because the job would go back to that path.
 */
function redeployNonce(run?: string, path?: string): number {
  return createHash('sha256').update(`${run} ${path}`).digest().readUInt32BE() % 2 ** 31;
}
