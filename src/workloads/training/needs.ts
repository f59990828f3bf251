import { ComponentPlan, SuccessPolicy } from '../../core/plan';
import { sortedJson } from '../../render/builtin/content-hash';

/** The features that a training job may need from its controller. */
export enum Ability {
  /** Restarts all pods when one is lost, and not only that one. */
  RESTART_ALL = 'restart of all pods when one is lost',
  /** Continues with fewer pods, within limits. */
  ELASTIC = 'elastic bounds',
  /** Starts all pods together or none, without a queue. */
  GANG = 'gang scheduling',
  /** Fails immediately after certain exit codes. */
  FATAL_EXIT_CODES = 'fatal exit codes',
  /** Counts evicted pods as failures. */
  COUNT_EVICTIONS = 'a limit for evictions',
  /** Stops and fails after a time limit. */
  DEADLINE = 'a deadline',
  /** Can be suspended and resumed. */
  SUSPEND = 'suspension',
  /** Is done when its chief is done, and stops the other pods. */
  CHIEF = 'success when the chief is done',
  /** Has a separate template for each role. */
  ROLES = 'resources for each role',
  /** Runs independent trials, and counts the failures of each separately. */
  SWEEP = 'sweeps',
  /** Starts when another job has succeeded. */
  AFTER = 'a start after another job',
  /** Starts again at set times. */
  SCHEDULE = 'a schedule',
}

/**
 * Returns the features that the plan needs and that not all controllers have, each with the prop that needs it and its
 * value for messages.
 */
export function neededAbilities(component: ComponentPlan): [Ability, string, string][] {
  const { job, resources, ranks } = component;
  const roles = ranks?.roles ?? [];
  const codes = job?.fatalExitCodes ?? [];
  const roleWithOwnResources = roles.find(
    (role) => role.resources && sortedJson(role.resources) !== sortedJson(resources),
  );
  return [
    ...(ranks?.elastic
      ? [
          [Ability.ELASTIC, 'elastic', `${ranks.elastic.minReplicas} to ${ranks.elastic.maxReplicas} pods`] as [
            Ability,
            string,
            string,
          ],
        ]
      : []),
    ...(codes.length > 0
      ? [[Ability.FATAL_EXIT_CODES, 'fatalExitCodes', codes.join(', ')] as [Ability, string, string]]
      : []),
    ...(job?.countsEvictions ? [[Ability.COUNT_EVICTIONS, 'countEvictions', 'true'] as [Ability, string, string]] : []),
    ...(job?.activeDeadlineSeconds !== undefined
      ? [[Ability.DEADLINE, 'deadline', `${job.activeDeadlineSeconds} seconds`] as [Ability, string, string]]
      : []),
    ...(job?.suspended ? [[Ability.SUSPEND, 'suspended', 'true'] as [Ability, string, string]] : []),
    ...(job?.successPolicy === SuccessPolicy.FIRST && roles.length > 1
      ? [[Ability.CHIEF, 'framework', `success when the ${roles[0].name} is done`] as [Ability, string, string]]
      : []),
    ...(component.sweep
      ? [[Ability.SWEEP, 'sweep', `${component.sweep.trials.length} trials`] as [Ability, string, string]]
      : []),
    ...(job?.after ? [[Ability.AFTER, 'after', job.after.name] as [Ability, string, string]] : []),
    ...(job?.schedule ? [[Ability.SCHEDULE, 'schedule', `'${job.schedule.cron}'`] as [Ability, string, string]] : []),
    ...(roleWithOwnResources
      ? [
          [Ability.ROLES, 'resources', `separate resources for the role ${roleWithOwnResources.name}`] as [
            Ability,
            string,
            string,
          ],
        ]
      : []),
  ];
}

/** The name of an ability in `needs` of `cdk8s-data decide`: `restart-all` for `Ability.RESTART_ALL`. */
export function abilityFeatureName(ability: Ability): string {
  return Object.entries(Ability)
    .find(([, one]) => one === ability)![0]
    .toLowerCase()
    .replace(/_/g, '-');
}
