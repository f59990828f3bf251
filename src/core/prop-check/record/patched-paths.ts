import { JsonPatch } from 'cdk8s';
import { at, isMap } from '../../manifests/value';

/** Returns the paths of the fields that patches have changed, with `[name]` or `[0]` for the items of lists. */
export function patchedPaths(patches: readonly JsonPatch[], manifest: unknown): string[][] {
  return patches.flatMap((patch) => {
    const { op, path, from, value } = patch._toJson();
    if (op === 'test') return [];
    return [fieldPath(manifest, path, value), ...(op === 'move' ? [fieldPath(manifest, from)] : [])];
  });
}

/** A patch of an item without a name counts for its whole list, in which it may have moved the others. */
function fieldPath(manifest: unknown, pointer: string, value?: unknown): string[] {
  const keys = pointer.split('/').slice(1);
  const path: string[] = [];
  let parent = manifest;
  for (const [i, escaped] of keys.entries()) {
    const key = escaped.replaceAll('~1', '/').replaceAll('~0', '~');
    if (Array.isArray(parent)) {
      const isLast = i === keys.length - 1;
      parent = isLast ? value : parent[Number(key)];
      const name = at(parent, 'name') ?? at(parent, 'metadata', 'name');
      if (typeof name !== 'string' && (isLast || !isMap(parent))) break;
      path.push(`[${name ?? key}]`);
    } else {
      parent = at(parent, key);
      path.push(key);
    }
  }
  return path;
}
