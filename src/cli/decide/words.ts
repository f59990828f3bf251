/*
 * Plain words for the answers, operations and risks. People who don't run Kubernetes read the decisions too, so a text
 * names the effect first, and has the details for engineers in parentheses.
 */
import { joinWithConjunction, ListName, QuestionName } from './questions';
import { describeSeconds, formatCount } from '../../core/guarantees/words';
import { Failure } from '../../core/plan';
import { Skill } from '../../core/props/decision';
import { Answers, SystemProfile } from '../../support/decide/profile';
import { Ability } from '../../workloads/training/needs';

/** The terms that a decision can't avoid. */
export const TERMS: readonly string[] = [
  'Built-in objects are what Kubernetes offers without extra software.',
  'An operator is extra software in Kubernetes that manages a system.',
  'A managed service is a system that a provider runs for a fee.',
  'A zone is a data center, or a part of one, that can fail as a whole.',
];

/** The operations that a decision can need, by their names in the tables. */
const OPERATION_PHRASES: Readonly<Record<string, string>> = {
  'failover': 'taking over from a failed server',
  'zone awareness': 'spreading it over the zones',
  'safe restart': 'orderly restarts',
  'safe drain': 'moving it off a machine for maintenance',
  'lost worker': 'replacing a failed worker',
  'lost leader': 'replacing a failed coordinator',
  'lost disk': 'replacing a lost disk',
  'lost node': 'recovering from a failed machine',
  'backup': 'making backups',
  'repair': 'repairing differences between the copies',
  'upgrade': 'upgrading',
  'change of the program': 'releasing a new version of the program',
  'certificates': 'renewing certificates',
  'larger volumes': 'enlarging disks',
  'data to new members': 'moving data to added servers',
  'data to new brokers': 'moving data to added servers',
  'members emptied before they go': 'emptying a server before it is removed',
  'brokers emptied before they go': 'emptying a server before it is removed',
  'rescale': 'changing the number of workers',
  'autoscaling': 'scaling with the load',
  'a second site': 'a copy in a second site',
  'schedule': 'runs on a schedule',
  'deadline': 'a time limit for each run',
  'metrics': 'metrics for monitoring',
  'after': 'waiting for another job',
  [Ability.GANG]: 'starting all workers of a job together',
  [Ability.RESTART_ALL]: 'a restart of all workers when one is lost',
  [Ability.ELASTIC]: 'continuing with fewer workers',
  [Ability.FATAL_EXIT_CODES]: 'giving up at once after certain errors',
  [Ability.COUNT_EVICTIONS]: 'a limit for interruptions by Kubernetes',
  [Ability.DEADLINE]: 'a time limit for each run',
  [Ability.SUSPEND]: 'pausing and resuming',
  [Ability.CHIEF]: 'ending when the leading worker is done',
  [Ability.ROLES]: 'workers of different sizes',
  [Ability.SWEEP]: 'independent trials with different parameters',
  [Ability.AFTER]: 'waiting for another job',
  [Ability.SCHEDULE]: 'runs on a schedule',
};

/** The risks that close a gap when they are accepted. */
const RISK_PHRASES: Readonly<Record<string, string>> = {
  'operator/alpha-api': 'an operator that may change without notice',
  'operator/single-maintainer': 'an operator that depends on one or two people',
  'operator/no-recent-release': 'an operator without a recent release',
  'operator/lost-data': 'an operator with a known bug that loses data',
  'operator/licence': 'a commercial licence',
  'backup/none': 'having no backups',
  'backup/untested': 'backups that were never restored',
  'recovery/provided': 'losing more data in a disaster than was agreed',
  'gang/all-or-nothing': 'half-started jobs that block each other',
  'availability/single-point': 'an outage when one part fails',
  'availability/pause': 'a pause at each restart',
};

const SKILL_PHRASES: Readonly<Record<string, readonly [has: string, lacks: string]>> = {
  [Skill.KUBERNETES.id]: ['knows Kubernetes', 'does not know Kubernetes'],
  [Skill.OPERATORS.id]: ['can install and upgrade operators', 'cannot install and upgrade operators'],
  [Skill.RESTORES.id]: ['rehearses restores', 'does not rehearse restores'],
};

const STATEMENTS: { readonly [Name in QuestionName]: (value: Answers[Name], system: SystemProfile) => string } = {
  data: (role) =>
    ({
      cache: 'the data is only a cache',
      rebuildable: 'the data can be rebuilt from another system',
      record: 'the data exists nowhere else',
    })[role],
  onCall: (hours) =>
    ({
      none: 'no team responds to alerts',
      office: 'a team responds in office hours',
      always: 'a team is on call at all times',
    })[hours],
  knows: describeSkills,
  mayInstallOperators: (may) => (may ? 'operators may be installed' : 'operators may not be installed'),
  mayBeManaged: (may) => (may ? 'a managed service is permitted' : 'a managed service is not permitted'),
  grows: (grows) => (grows ? 'its size changes about monthly' : 'its size rarely changes'),
  survives: (failure) =>
    failure === Failure.NONE
      ? 'it may stop when a machine fails'
      : `it must survive the loss of ${describeFailureDomain(failure)}`,
  keepsAcknowledgedWrites: (keeps) =>
    keeps ? 'a failure must not lose confirmed changes' : 'a failure may lose the latest changes',
  servesDuringMaintenance: (serves) =>
    serves ? 'it must stay available during maintenance' : 'it may pause during maintenance',
  recoveryPoint: (seconds) =>
    seconds === Infinity
      ? 'data loss in a disaster has no agreed limit'
      : `a disaster may lose at most ${describeSeconds(seconds)} of changes`,
  recoveryTime: (seconds) =>
    seconds === Infinity
      ? 'downtime after a disaster has no agreed limit'
      : `it must be back within ${describeSeconds(seconds)} of a disaster`,
  replicas: (replicas, { kind }) => `it has ${formatCount(replicas, kind === 'training' ? 'worker' : 'server')}`,
  zones: (zones) => `Kubernetes runs in ${formatCount(zones, 'zone')}`,
  needs: (features, system) =>
    `it needs ${
      joinWithConjunction(
        features.map((feature) => describeFeature(system, feature)),
        'and',
      ) || 'no optional feature'
    }`,
  accept: (ids) =>
    ids.length === 0 ? 'no risk is accepted' : `the team accepts ${joinWithConjunction(ids.map(describeRisk), 'and')}`,
};

/** Returns an answer as a sentence, such as `the data exists nowhere else`. */
export function describeAnswer<Name extends QuestionName>(
  system: SystemProfile,
  name: Name,
  value: Answers[Name],
): string {
  return STATEMENTS[name](value, system);
}

/** Returns the sentence that says whether a list has an item. */
export function describeListItem(system: SystemProfile, name: ListName, item: string, has: boolean): string {
  switch (name) {
    case 'knows':
      return `the team ${(SKILL_PHRASES[item] ?? [`knows ${system.title}`, `does not know ${system.title}`])[has ? 0 : 1]}`;
    case 'needs':
      return `it ${has ? 'needs' : 'does not need'} ${describeFeature(system, item)}`;
    case 'accept':
      return `the team ${has ? 'accepts' : 'does not accept'} ${describeRisk(item)}`;
  }
}

export function describeOperation(name: string): string {
  return OPERATION_PHRASES[name] ?? name;
}

/** `a machine`, `a zone`. */
export function describeFailureDomain(failure: Failure): string {
  return failure === Failure.ZONE ? 'a zone' : 'a machine';
}

export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function describeFeature({ features = {} }: SystemProfile, feature: string): string {
  return describeOperation(features[feature]);
}

/** Returns the phrase for an accepted risk. IDs without one are rules of synthesis, which the reference describes. */
function describeRisk(id: string): string {
  return RISK_PHRASES[id] ?? `a violation of the rule ${id}`;
}

/** Returns a sentence that lists the team's skills. Skills in other systems are omitted. */
function describeSkills(skills: readonly string[], { skill, title }: SystemProfile): string {
  const names = {
    [Skill.KUBERNETES.id]: 'Kubernetes',
    [skill.id]: title,
    [Skill.OPERATORS.id]: 'operators',
    [Skill.RESTORES.id]: 'restores',
  };
  const known = Object.keys(names)
    .filter((id) => skills.includes(id))
    .map((id) => names[id]);
  return known.length === 0
    ? `the team knows neither Kubernetes nor ${title}`
    : `the team knows ${joinWithConjunction(known, 'and')}`;
}
