import { SOFTWARE } from './systems';
import { UpgradeValidator } from '../core/changes/transition';
import { compareMinors, compareVersions } from '../core/props/version';
import { DowngradeOutcome } from '../support/versions/software';

/** Returns undefined unless only the patch version is lowered. A tag without one doesn't show what it has pulled. */
export function judgePatchDowngrade(software: string, fromTag: string, toTag: string): DowngradeOutcome | undefined {
  const [from, to] = [fromTag, toTag].map((tag) => /^v?(\d+\.\d+\.\d+)/.exec(tag)?.[1]);
  if (!from || !to || compareMinors(from, to) !== 0 || compareVersions(to, from) >= 0) return undefined;
  const outcome = SOFTWARE.get(software)?.patchDowngrade.outcome ?? 'unknown';
  return typeof outcome === 'function' ? outcome(from, to) : outcome;
}

/** Returns the check of a step between two versions of the software, if its supported upgrades are known. */
export function findUpgradeValidator(software: string): UpgradeValidator | undefined {
  const upgrade = SOFTWARE.get(software)?.upgrade;
  if (!upgrade) return undefined;
  return (from, to) =>
    judgePatchDowngrade(software, from.version, to.version) === 'refuses'
      ? [
          {
            got: `version ${from.version} -> ${to.version}`,
            expected: `${from.version} or later, because older servers don't start on its data`,
            change: `keep the version, or restore a backup of the older version into a new installation. If ${from.version} never started, let this rule through`,
            impossible: true,
          },
        ]
      : upgrade(from, to);
}
