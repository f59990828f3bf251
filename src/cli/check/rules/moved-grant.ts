import { ChangeRule } from './rule-definition';
import { differencesUnder } from '../diff/change';
import { findCounterpart } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';
import { findMovedGrants, MountedGrant } from '../workloads/grants';
import { rollsOutAutomatically } from '../workloads/rollout';
import { templatePath } from '../workloads/workload';

export const MOVED_GRANT: ChangeRule = {
  id: 'change/moved-grant',
  class: ChangeClass.ROLLING_RESTART,
  proves:
    'A workload that moves to another cluster has logins that fail, unless the new cluster had its user before the change, and the former one keeps it.',
  source:
    'By definition of a rolling update: old pods run until new ones are available, and the Jobs that create and revoke users run meanwhile (docs/grants.md).',
  judge: ({ kind, before, after }, remaining, diff) => {
    if (!before || !after || !rollsOutAutomatically(after)) return [];
    const problems = findMovedGrants(before, after).flatMap(({ from, to }) => describeFailedLogins(from, to, diff));
    if (problems.length === 0) return [];
    const remedy = `new pods replace the old ones. ${[...new Set(problems)].join('. ')}`;
    // The rule of pod templates reports the other fields.
    const volumes = [...templatePath(kind)!, 'spec', 'volumes'];
    return differencesUnder(remaining, volumes).map((field) => ({ ...field, remedy }));
  },
};

function describeFailedLogins(from: MountedGrant, to: MountedGrant, { previous, next }: ManifestDiff): string[] {
  const problems: string[] = [];
  if (findCounterpart(to.configMap, next) && !findCounterpart(to.configMap, previous)) {
    problems.push(
      `The new ones can't log in until ${to.cluster} has their user: apply its grant with { accessOnly: true } first`,
    );
  }
  if (findCounterpart(from.configMap, previous) && !findCounterpart(from.configMap, next)) {
    problems.push(
      `${from.cluster} can lock the old ones out while they run: keep its grant with { accessOnly: true }, and remove it in a later change`,
    );
  }
  return problems;
}
