import { ChangeJudgement, ChangeRule } from './rule-definition';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { unknownEffects } from '../picture/own-fields';
import { ChangeClass } from '../risk/change-class';
import { unknownPatchDowngrades } from '../servers/operator-databases';
import { describeUnknownFolder, folderDifferences } from '../servers/server-folders';
import { describeUnknownImageEffect } from '../servers/server-images';
import { containerDifferences, affectedDurableServers, withRemedy } from '../servers/servers';
import { movedClaimMounts } from '../workloads/mounts';
import { findPodTemplate, templatePath } from '../workloads/workload';

export const UNKNOWN_DATA: ChangeRule = {
  id: 'change/unknown-data',
  class: ChangeClass.IN_PLACE,
  proves:
    'Each container that writes to a persistent volume holds data. If its workload gets an image, a variable, a folder or another field of which the effect is not known, the change is reported as not judged.',
  source: 'By definition: manifests show neither the content of an image nor the result of a script.',
  judge: (change, remaining, diff) => [
    ...affectedDurableServers(change, diff).flatMap((servers) => [
      ...withRemedy(containerDifferences(servers, remaining, ['image']), describeUnknownImageEffect(servers), false),
      ...withRemedy(folderDifferences(servers, change, remaining), describeUnknownFolder(servers), false),
    ]),
    ...unknownPatchDowngrades(change).flatMap(({ path, remedy }) =>
      withRemedy(differencesUnder(remaining, path), remedy, false),
    ),
    ...judgeMovedMounts(change, remaining),
    ...judgeOtherFields(change, remaining, diff),
  ],
};

function judgeOtherFields({ before, after }: Change, remaining: Difference[], diff: ManifestDiff): ChangeJudgement[] {
  if (!before || !after || isLibraryObject(after) || remaining.length === 0) return [];
  const describe = unknownEffects(before, after, diff);
  return remaining.flatMap((field) => withRemedy([field], describe(field), false));
}

/** Reports the mounts of PVCs that get another path. The constructs of this library move the paths of theirs along. */
function judgeMovedMounts({ kind, before, after }: Change, remaining: Difference[]): ChangeJudgement[] {
  if (!before || !after || isLibraryObject(after) || !findPodTemplate(after)) return [];
  return movedClaimMounts(before, after).flatMap(({ previous, next }) => {
    const container = [...(templatePath(kind) ?? []), 'spec', 'containers', `[${next.container}]`];
    const fields = differencesUnder(remaining, container).filter(({ path }) =>
      [undefined, 'volumeMounts'].includes(path[container.length]),
    );
    const remedy =
      `PVC ${next.claim} moves from ${previous.mountPath} to ${next.mountPath}: ` +
      'check that the program looks for its files there, and has stored no paths';
    return withRemedy(fields, remedy, false);
  });
}
