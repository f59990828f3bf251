import { memoize } from './memoize';

/** The objects that only the new manifests have. */
export const addedObjects = memoize(({ changes }) =>
  changes.flatMap(({ before, after }) => (after && !before ? [after] : [])),
);

/** The objects that only the old manifests have. */
export const removedObjects = memoize(({ changes }) =>
  changes.flatMap(({ before, after }) => (before && !after ? [before] : [])),
);
