import { SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';
import {
  firstAfter,
  nextSeries,
  Series,
  UpgradePath,
  upgradePathValidator,
} from '../../../support/versions/upgrade-path';

/**
 * https://www.mongodb.com/docs/manual/release-notes/8.3-upgrade-from-8.0-replica-set/: a major release such as 8.0
 * leads to its minor releases and to the next major release, and a minor release only to the release after it. Before
 * 5.0, 4.0, 4.2 and 4.4 are major releases.
 */
const MONGODB_EARLY_MAJORS: Series[] = [
  [3, 2],
  [3, 4],
  [3, 6],
  [4, 0],
  [4, 2],
  [4, 4],
  [5, 0],
];
const MONGODB_UPGRADES: UpgradePath = {
  title: 'MongoDB',
  // the minor releases before 8.2 have no images
  newestMinors: { 3: 6, 4: 4, 8: 3 },
  furthestStep(from) {
    if (from[0] < 5) return firstAfter(from, MONGODB_EARLY_MAJORS);
    return from[1] === 0 ? [from[0] + 1, 0] : nextSeries(from, { 5: 3, 6: 3, 7: 3, 8: 3 });
  },
  beforeEachStep: 'set featureCompatibilityVersion to the version that runs',
  rollback: (to) =>
    `follow the manual's downgrade, which sets featureCompatibilityVersion to ${to} first, and then let this rule through`,
};

export const MONGODB_FEATURES: SystemFeatures = {
  features: [
    {
      name: 'setDefaultRWConcern',
      since: '4.4',
      source: 'https://www.mongodb.com/docs/v4.4/reference/command/setDefaultRWConcern/',
    },
    {
      name: 'featureCompatibilityVersion',
      since: '3.4',
      source: 'https://www.mongodb.com/docs/v4.4/reference/command/setFeatureCompatibilityVersion/',
    },
  ],
  inAllVersions: `
      --replSet replSet replSetName rs.initiate rs.add rs.remove SECONDARY configdb affinity.antiAffinityTopologyKey
      replica.set.name replica.set.mode sharding.mode initial.primary.host cfg.primary.host mongos.host`,
};

export const MONGODB_SOFTWARE: Record<string, Software> = {
  mongodb: {
    upgrade: upgradePathValidator(MONGODB_UPGRADES),
    patchDowngrade: { outcome: 'starts', source: 'https://www.mongodb.com/docs/manual/reference/versioning/' },
  },
};
