import { UpgradeProblem, SoftwareVersions } from '../../../core/changes/transition';
import { minorOf, versionNumbers } from '../../../core/props/version';

/*
 * The upgrade steps that Kafka supports. Steps that its documentation does not mention are rejected.
 * Source: Kafka, Upgrading: https://kafka.apache.org/44/getting-started/upgrade/
 * - Since 3.3 (KRaft), the binaries can be upgraded to any later version, also across several minor versions, one
 *   member at a time. For 4.x the metadata version must also be 3.3 or later.
 * - The metadata version is raised when all members run the new binaries. It can't be newer than the binaries.
 * - Older binaries can't join a cluster with newer metadata. The metadata version can only be lowered if no version in
 *   between changed the format.
 */

/** The oldest version of binaries and metadata from which an upgrade to 4.x is documented. */
const OLDEST_UPGRADABLE = [3, 3];
/** The newest version with upgrade notes that are considered here. */
const NEWEST_DOCUMENTED = [4, 4];

/** The metadata versions since 4.0 that changed the format: `didMetadataChange` in Kafka's MetadataVersion.java. */
const FORMAT_CHANGES = [
  [4, 0],
  [4, 3],
];

type Version = number[];

/** Whether Kafka refuses to lower the metadata version from `newer` to `older`. */
function crossesFormatChange(newer: Version, older: Version): boolean {
  return FORMAT_CHANGES.some((first) => compareCommonParts(older, first) < 0 && compareCommonParts(newer, first) >= 0);
}

/** Returns the reasons why Kafka does not support a change of its binary or metadata version. */
export function kafkaTransition(from: SoftwareVersions, to: SoftwareVersions): UpgradeProblem[] {
  const texts = [
    from.version,
    to.version,
    from.stateVersion ?? defaultMetadataVersion(from),
    to.stateVersion ?? defaultMetadataVersion(to),
  ];
  const [before, after, metadataBefore, metadataAfter] = texts.map(parseVersion);
  if (!before || !after || !metadataBefore || !metadataAfter) {
    const invalid = texts
      .filter((text) => !parseVersion(text))
      .map((text) => `'${text}'`)
      .join(', ');
    return [
      { got: invalid, expected: 'versions such as 4.3.1, and 4.3 for metadata', change: 'write released versions' },
    ];
  }
  return [
    ...validateUpgradePath(before, after, metadataBefore, from, to),
    ...validateBinaryVersion(after, metadataBefore, from, to),
    ...validateMetadataVersion(before, after, metadataBefore, metadataAfter, from, to),
  ];
}

function parseVersion(text: string): Version | undefined {
  return /^\d+\.\d+(\.\d+)?$/.test(text) ? versionNumbers(text) : undefined;
}

/** Returns the metadata version that new members with these binaries use, such as `4.3`. */
function defaultMetadataVersion({ version }: SoftwareVersions): string {
  return minorOf(version);
}

/**
 * Compares two versions. The result is negative if a is older. Only the parts that both have are compared, so 4.3.1
 * equals 4.3.
 */
function compareCommonParts(a: Version, b: Version): number {
  const differing = a.findIndex((part, i) => i < b.length && part !== b[i]);
  return differing < 0 ? 0 : a[differing] - b[differing];
}

function validateUpgradePath(
  before: Version,
  after: Version,
  metadataBefore: Version,
  from: SoftwareVersions,
  to: SoftwareVersions,
): UpgradeProblem[] {
  if (compareCommonParts(after, before) <= 0) return [];
  const got = `version ${from.version} -> ${to.version}`;
  if (after[0] > NEWEST_DOCUMENTED[0] && after[0] > before[0]) {
    return [
      {
        got,
        expected: `a version of ${NEWEST_DOCUMENTED[0]}.x, because this check does not know later upgrades`,
        change: 'read the upgrade notes of that version, then allow this change',
      },
    ];
  }
  const furthestStep =
    compareCommonParts(before, NEWEST_DOCUMENTED) < 0 ? NEWEST_DOCUMENTED : [before[0], before[1] + 1];
  if (compareCommonParts(after, NEWEST_DOCUMENTED) > 0 && compareCommonParts(after, furthestStep) > 0) {
    return [
      {
        got,
        expected: `one minor version at a time after ${NEWEST_DOCUMENTED.join('.')}, because this check does not know which ones can be skipped`,
        change: `raise it to ${furthestStep.join('.')} first`,
      },
    ];
  }
  if (after[0] === before[0]) return [];
  if (compareCommonParts(before, OLDEST_UPGRADABLE) < 0) {
    return [
      {
        got,
        expected: `${OLDEST_UPGRADABLE.join('.')} or later before the step to ${after[0]}.x`,
        change: 'raise it to 3.9 first',
      },
    ];
  }
  if (compareCommonParts(metadataBefore, OLDEST_UPGRADABLE) >= 0) return [];
  return [
    {
      got: `${got} on metadata of version ${from.stateVersion}`,
      expected: `metadata of ${OLDEST_UPGRADABLE.join('.')} or later before the step to ${after[0]}.x`,
      change: 'raise metadataVersion first',
    },
  ];
}

function validateBinaryVersion(
  after: Version,
  metadataBefore: Version,
  from: SoftwareVersions,
  to: SoftwareVersions,
): UpgradeProblem[] {
  if (compareCommonParts(after, metadataBefore) >= 0) return [];
  const metadataVersion = from.stateVersion ?? defaultMetadataVersion(from);
  const impossible = crossesFormatChange(metadataBefore, after);
  const alternative = impossible
    ? `create a new cluster, because this metadata version can't be lowered. If kafka-features.sh describe still shows ${minorOf(to.version)} or older, let this rule through`
    : `lower the metadata version with kafka-features.sh downgrade first, and then let this rule through; if that fails, only a new cluster can run ${to.version}`;
  return [
    {
      got: `version ${to.version} on metadata of version ${metadataVersion}`,
      expected: `${metadataVersion} or later, because older binaries can't join the cluster`,
      change: `keep version ${from.version}, or ${alternative}`,
      impossible,
    },
  ];
}

function validateMetadataVersion(
  before: Version,
  after: Version,
  metadataBefore: Version,
  metadataAfter: Version,
  from: SoftwareVersions,
  to: SoftwareVersions,
): UpgradeProblem[] {
  if (
    from.stateVersion === undefined ||
    to.stateVersion === undefined ||
    compareCommonParts(metadataAfter, metadataBefore) === 0
  ) {
    return [];
  }
  const step = `metadata version ${from.stateVersion} -> ${to.stateVersion}`;
  const keepMetadataHint = `write metadataVersion: '${from.stateVersion}'`;
  if (compareCommonParts(metadataAfter, metadataBefore) < 0) {
    // reported above if the binaries are too old for the metadata
    if (compareCommonParts(after, metadataBefore) < 0) return [];
    return [
      {
        got: step,
        expected: `${from.stateVersion} or later, because a manifest can't lower the metadata version`,
        change: keepMetadataHint,
        impossible: crossesFormatChange(metadataBefore, metadataAfter),
      },
    ];
  }
  if (compareCommonParts(metadataAfter, after) > 0) {
    return [
      {
        got: `${step} with version ${to.version}`,
        expected: 'at most the version of the binaries',
        change: 'raise version first, and metadataVersion in a later change',
      },
    ];
  }
  if (compareCommonParts(after, before) === 0) return [];
  return [
    {
      got: `version ${from.version} -> ${to.version} and ${step} in one change`,
      expected:
        'the binaries first, because an upgrade can only be reverted as long as the metadata version stays the same',
      change: `${keepMetadataHint} with the new version, and raise it in a later change, when the upgrade no longer needs to be reverted`,
    },
  ];
}
