/** The risks that only `cdk8s-data decide` checks. Programs accept them like those of rules, with `Rule.of(id)`. */
export const DECISION_RISKS = [
  'operator/alpha-api',
  'operator/single-maintainer',
  'operator/no-recent-release',
  'operator/lost-data',
  'operator/licence',
  'backup/none',
  'backup/untested',
] as const;
