import { UpgradeProblem, UpgradeValidator } from '../../../core/changes/transition';
import { compareMinors, majorOf, minorOf } from '../../../core/props/version';
import { TESTED_CASSANDRA_MINORS } from '../cassandra-version';

/**
 * Reports downgrades, skipped major versions and untested upgrades. A member can't read the files of a newer minor
 * version, and a major version reads only those of the one before.
 */
export const cassandraTransition: UpgradeValidator = ({ version: from }, { version: to }) => {
  const objection = (expected: string, change: string): UpgradeProblem[] => [
    { got: `version ${from} -> ${to}`, expected, change },
  ];
  const direction = compareMinors(to, from);
  if (direction < 0) {
    return objection(
      `Cassandra ${minorOf(from)} or later, because older members can't read its files`,
      `keep the version, or create a new cluster. If no member has started with ${minorOf(from)}, let this rule through`,
    ).map((problem) => ({ ...problem, impossible: true }));
  }
  if (majorOf(to) > majorOf(from) + 1) {
    return objection('one major version at a time', `upgrade to Cassandra ${majorOf(from) + 1} first`);
  }
  if (direction === 0 || TESTED_CASSANDRA_MINORS.some((tested) => compareMinors(to, `${tested}.0`) <= 0)) return [];
  return objection(
    `Cassandra ${minorOf(from)}, because this library has not tested the upgrade to ${minorOf(to)}, and there is no way back`,
    'keep the version, or follow its upgrade notes on a copy of the cluster first, and then let this rule through',
  );
};
