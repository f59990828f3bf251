import { ChangeJudgement, ChangeRule } from './rule-definition';
import { ACTING_METADATA } from '../../../catalogue/data-risks';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { Difference } from '../diff/difference';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { ADMISSION } from '../picture/admission';
import { formatHolders, holdersOf, isWorkloadWithData } from '../picture/holders';
import { holdersNaming, NEEDED_OBJECTS } from '../picture/needed-objects';
import { OTHER_PODS } from '../picture/other-pods';
import { SELECTORS } from '../picture/selectors';
import { ChangeClass } from '../risk/change-class';

const TIE_FINDERS = [...NEEDED_OBJECTS, ...SELECTORS, ...ADMISSION, ...OTHER_PODS];

export const DEPENDENCY: ChangeRule = {
  id: 'change/dependency',
  class: ChangeClass.IN_PLACE,
  proves:
    'An added, changed or removed object that existing data depends on, or that can act on it, is reported as not judged, unless the change is known to be harmless.',
  source: 'By definition: an all-clear needs evidence (docs/commands/check.md#changes-that-are-not-judged).',
  judge: (change, remaining, diff) => {
    const { before, after, consequences } = change;
    if (remaining.length === 0 || consequences) return [];
    const doubts = findDoubts(change, diff);
    const rival = after && diff.rivals?.get(after)?.remedy;
    return remaining.flatMap((field): ChangeJudgement[] => {
      const remedy = ['metadata', 'apiVersion'].includes(field.path[0])
        ? describeActingMetadata(field, change, diff)
        : (rival ?? doubts.find(({ isHarmless }) => !isHarmless?.(field))?.remedy);
      if (remedy !== undefined) return [{ ...field, judged: false, remedy }];
      const leaves = before && !after && !isLibraryObject(before) && isWorkloadWithData(before, diff.previous);
      return leaves
        ? [
            {
              ...field,
              judged: false,
              remedy: 'its pods stop, and no longer serve the data on their volumes: check that nothing needs it',
            },
          ]
        : [];
    });
  },
};

/** Synthesis has checked the objects of this library against each other. */
function findDoubts(change: Change, diff: ManifestDiff) {
  const objects = [change.after, change.before].flatMap((object) => object ?? []);
  if (objects.every(isLibraryObject)) return [];
  return TIE_FINDERS.flatMap((find) => objects.flatMap((object) => find(object, change, diff) ?? []))
    .filter(({ holders }) => holders.length > 0)
    .map(({ holders, describe, isHarmless }) => ({ remedy: describe(formatHolders(holders)), isHarmless }));
}

function describeActingMetadata(
  { path }: Difference,
  { kind, before }: Change,
  diff: ManifestDiff,
): string | undefined {
  if (!before || isLibraryObject(before) || !ACTING_METADATA.test(path[2] ?? '')) return undefined;
  const hasData =
    kind === 'PersistentVolumeClaim' || holdersOf(diff).find(before) || holdersNaming(before, diff).length > 0;
  return hasData
    ? 'another tool acts on this key, and data depends on the object: check what that tool then does'
    : undefined;
}
