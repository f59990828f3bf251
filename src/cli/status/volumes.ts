/*
 * Reports the volumes that still accept writes, but are filling or have lost their files.
 */

import { claimsOfPod } from './pods';
import { StatusProblem } from './report';
import { ClusterView } from './view';
import { at } from '../../core/manifests/value';
import { MIN_FREE_VOLUME_RATIO } from '../../core/metrics/thresholds';
import { parseQuantity } from '../../render/builtin/quantity';
import { CheckOutput, findFact, findVolumeFault, LiveDefinition } from '../../support/model/live';

export function volumeProblems(output: CheckOutput, live: LiveDefinition, view: ClusterView): StatusProblem[] {
  const baseProblem = { state: 'at-risk', subjects: [output.member.name] } as const;
  const missing = findFact(output, 'missing-file');
  if (missing !== undefined) {
    const next = 'see docs/troubleshooting.md#the-files-of-a-running-server-are-deleted';
    return [{ ...baseProblem, text: `has lost the files on its volume, such as ${missing}`, next, isRootCause: true }];
  }
  const ratio = findFreeRatio(output, view);
  const { minFreeVolumeRatio = MIN_FREE_VOLUME_RATIO, runbooks } = live;
  if (ratio === undefined || ratio >= minFreeVolumeRatio || findVolumeFault(output)) return [];
  const text = `has only ${Math.floor(100 * ratio)} % of its volume free, and needs ${100 * minFreeVolumeRatio} %`;
  return [{ ...baseProblem, text, next: `see ${runbooks.volume}` }];
}

/**
 * Returns the free share of a member's fullest volume, or undefined without a PVC. A volume may be a folder on a larger
 * disk, so the size of its file system counts only up to that of the PVC.
 */
function findFreeRatio({ member, facts }: CheckOutput, view: ClusterView): number | undefined {
  const claims = member.object ? claimsOfPod(member.object, view) : [];
  const claimedKib = claims.map(
    (claim) => (parseQuantity(at(claim, 'status', 'capacity', 'storage')) ?? Infinity) / 1024,
  );
  const ratios = (facts.get('size-kib') ?? []).map(
    (size, i) => Number(facts.get('free-kib')?.[i]) / Math.min(Number(size), Math.max(...claimedKib)),
  );
  const known = ratios.filter(Number.isFinite);
  return claims.length > 0 && known.length > 0 ? Math.min(...known) : undefined;
}
