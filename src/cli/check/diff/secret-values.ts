import { Difference } from './difference';
import { Change } from './manifest-diff';
import { memoize } from './memoize';
import { Path } from './path';
import { at, scalarText } from '../../../core/manifests/value';
import { hideSecrets } from '../../../core/secrets/hide-secrets';

/** Returns the values of a changed field as reports may show them. */
export function withoutSecretValues(
  { name, before, after }: Change,
  path: Path,
  { was, is }: Pick<Difference, 'is' | 'was'>,
): Pick<Difference, 'is' | 'was'> {
  const root = name.kind === 'Secret' && path.length > 0 ? ['Secret'] : [];
  return { was: hideSecrets(was, namesAlong(before, path, root)), is: hideSecrets(is, namesAlong(after, path, root)) };
}

const itemsByStep = memoize(
  (list: unknown[]) =>
    new Map(
      list.flatMap((item, i) => [i, at(item, 'name') ?? at(item, 'metadata', 'name')].map((key) => [`[${key}]`, item])),
    ),
);

/** Adds to a path what only the neighbours of a field show: the name beside a `value`, and an embedded Secret. */
function namesAlong(object: unknown, path: Path, root: Path): Path {
  let [parent, names] = [object, root];
  for (const step of path) {
    const label = step === 'value' && scalarText(at(parent, 'name') ?? at(parent, 'key') ?? at(parent, 'path'));
    names = [...(at(parent, 'kind') === 'Secret' ? ['Secret'] : names), label || step];
    parent = Array.isArray(parent) ? itemsByStep(parent).get(step) : at(parent, step);
  }
  return names;
}
