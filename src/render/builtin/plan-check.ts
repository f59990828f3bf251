import { ADMISSION_API } from './admission-policies/admission-policy';
import { sortedJson } from './content-hash';
import { componentFailureRules } from './jobs/job';
import { sweepVariables, MINOR_WITH_LIMIT_PER_INDEX } from './jobs/sweep';
import { checkPlanNames } from './names';
import { checkExposures } from './networking/exposed-service';
import { durableVolumes } from './volumes/volumes';
import { refuse } from '../../core/guarantees/message';
import { ComponentPlan, ExposureType, WorkloadPlan, SuccessPolicy } from '../../core/plan';
import { describeVersionGap, hasKubernetes, MINOR_WITH_SUCCESS_POLICY } from '../../core/platform/kubernetes-version';
import { checkWholeNumber } from '../../core/props/values';

/**
 * Linux starts no program with a longer environment variable: MAX_ARG_STRLEN in
 * https://man7.org/linux/man-pages/man2/execve.2.html
 */
const MAX_TRIALS_BYTES = 128 * 1024 - 'RUN_TRIALS=\0'.length;
/** The name of an annotation has at most 63 characters after the slash, and a prefix takes six. */
const FIXED_VALUE_NAME = /^[-._a-zA-Z0-9]{0,56}[a-zA-Z0-9]$/;

/**
 * Refuses a plan that built-in objects can't express. Collisions of the user's additions with generated names,
 * variables and mounts show only while the objects are built, and are refused there.
 */
export function checkBuiltinPlan(path: string, plan: WorkloadPlan): void {
  checkPlanNames(path, plan);
  if (plan.endpoints.some(({ exposure }) => exposure?.type === ExposureType.ROUTE)) {
    const change = 'use a load balancer or node ports';
    refuse({ path, what: 'externalAccess', problem: 'only Strimzi creates Routes', change });
  }
  for (const component of plan.components) {
    checkWholeNumber(path, `replicas of ${component.name}`, component.replicas, 1);
    checkKubernetesVersion(path, plan, component);
    for (const check of COMPONENT_CHECKS) check(path, component);
  }
  checkGuards(path, plan);
  checkExposures(path, plan);
}

/** ValidatingAdmissionPolicy is in admissionregistration.k8s.io/v1 since Kubernetes 1.30. */
const MINOR_WITH_ADMISSION_POLICIES = 30;

/** The guards, each with the alternative without it. */
const GUARDS = [
  { field: 'drainsFirst', what: 'scale-in', otherwise: 'remove guards.scaleIn, and run cdk8s-data check' },
  {
    field: 'guardedRollout',
    what: 'rollouts',
    otherwise: 'remove guards.rollout, and apply changes only while all pods are Ready',
  },
] as const;

function checkGuards(path: string, { site, components }: WorkloadPlan): void {
  if (hasKubernetes(site, MINOR_WITH_ADMISSION_POLICIES)) return;
  const { got, change } = describeVersionGap(site.kubernetesMinor);
  for (const { field, what, otherwise } of GUARDS) {
    const guarded = components.filter((component) => component[field]).map(({ name }) => name);
    if (guarded.length === 0) continue;
    refuse({
      path,
      what: `guard of ${what} of ${guarded.join(' and ')}`,
      got,
      expected: `1.${MINOR_WITH_ADMISSION_POLICIES} or later, which has ValidatingAdmissionPolicy in ${ADMISSION_API}`,
      change: `${change}, or ${otherwise}`,
    });
  }
}

const COMPONENT_CHECKS = [
  checkUser,
  checkRetention,
  checkFixedValues,
  checkLaunchedMemory,
  checkRoleResources,
  checkExitCodes,
  checkTrials,
];

function checkKubernetesVersion(path: string, { site }: WorkloadPlan, component: ComponentPlan): void {
  if (component.job?.successPolicy === SuccessPolicy.FIRST && !hasKubernetes(site, MINOR_WITH_SUCCESS_POLICY)) {
    const { got, change } = describeVersionGap(site.kubernetesMinor);
    refuse({
      path,
      what: `job.successPolicy of ${component.name}`,
      got: `${SuccessPolicy.FIRST} with ${got}`,
      expected: `Kubernetes 1.${MINOR_WITH_SUCCESS_POLICY} or later, which can stop a Job when index 0 is done`,
      change: `${change}, or wait for ${SuccessPolicy.ALL}`,
    });
  }
  if (component.sweep && !hasKubernetes(site, MINOR_WITH_LIMIT_PER_INDEX)) {
    refuse({
      path,
      what: 'sweep',
      expected: `1.${MINOR_WITH_LIMIT_PER_INDEX} or later, which counts the failures of each trial separately`,
      ...describeVersionGap(site.kubernetesMinor),
    });
  }
}

function checkUser(path: string, { name, runAsUser }: ComponentPlan): void {
  if (Number.isInteger(runAsUser) && runAsUser >= 1) return;
  refuse({
    path,
    what: `user of ${name}`,
    got: String(runAsUser),
    expected: 'a number of 1 or more',
    change: 'use the user of the image, which must not be root',
  });
}

function checkRetention(path: string, component: ComponentPlan): void {
  const [first, ...others] = durableVolumes(component).map(({ name, retain = true }) => ({ name, retain }));
  const other = others.find(({ retain }) => retain !== first.retain);
  if (!other) return;
  refuse({
    path,
    what: `retain of the volumes of ${component.name}`,
    got: `${first.retain} for ${first.name} and ${other.retain} for ${other.name}`,
    expected: 'the same value for all volumes, because a StatefulSet has only one retention policy',
    change: 'set retain: true for both',
  });
}

function checkFixedValues(path: string, { name, fixedOnDisk = {} }: ComponentPlan): void {
  const invalid = Object.keys(fixedOnDisk).find((key) => !FIXED_VALUE_NAME.test(key));
  if (invalid === undefined) return;
  const expected = 'at most 57 letters, digits, dots, hyphens and underscores that end with a letter or digit';
  refuse({ path, what: `immutableSettings of ${name}`, got: `the name '${invalid}'`, expected, change: 'rename it' });
}

function checkLaunchedMemory(path: string, { name, launchedBy, resources }: ComponentPlan): void {
  if (!launchedBy || resources.memoryRequestBytes === undefined) return;
  refuse({
    path,
    what: `memory of ${name}`,
    problem: `without an operator the ${launchedBy.component} creates these pods, and sets their limit to their request`,
    change: 'specify only the limit',
  });
}

function checkRoleResources(path: string, { name, ranks, resources }: ComponentPlan): void {
  const differing = ranks?.roles.find((role) => role.resources && sortedJson(role.resources) !== sortedJson(resources));
  if (!differing) return;
  refuse({
    path,
    what: `resources of ${name}`,
    got: `different resources for the role ${differing.name}`,
    expected: 'the same for all roles, because a Job has one template for all of its pods',
    change: 'use the same resources for all roles, or choose a controller with a template for each role',
  });
}

/** Checks the exit codes for the failure policy of a Job. */
export function checkExitCodes(path: string, component: ComponentPlan): void {
  const { fatalExitCodes = [], uncountedExitCodes = [] } = componentFailureRules(component);
  const reject = (got: string, expected: string) =>
    refuse({ path, what: `fatalExitCodes of ${component.name}`, got, expected, change: 'remove it' });
  for (const code of fatalExitCodes) {
    if (!Number.isInteger(code) || code < 1 || code > 255) reject(String(code), 'whole numbers from 1 to 255');
    if (uncountedExitCodes.includes(code)) {
      reject(`${code}, which is also the exit code of pods that were stopped`, 'other exit codes');
    }
  }
}

function checkTrials(path: string, { sweep }: ComponentPlan): void {
  if (!sweep) return;
  const bytes = Buffer.byteLength(sweepVariables(sweep).RUN_TRIALS ?? '');
  if (bytes > MAX_TRIALS_BYTES) {
    refuse({
      path,
      what: 'sweep',
      problem: `the parameters of all trials have ${bytes} bytes, but an environment variable holds at most ${MAX_TRIALS_BYTES}`,
      change: `write Sweep.numbered(${sweep.trials.length}), and choose the parameters by TRIAL_INDEX in the trainer`,
    });
  }
}
