import { refuse } from '../../core/guarantees/message';
import { isNamespaceName } from '../../core/props/namespace';
import { Watched } from '../vendor/watched';

export function checkedNamespace(path: string, what: string, namespaceName: string): string {
  if (typeof namespaceName !== 'string' || !isNamespaceName(namespaceName)) {
    refuse({
      path,
      what,
      got: `'${namespaceName}'`,
      expected: 'the name of a namespace: up to 63 lower case letters, digits and hyphens',
      change: 'use one that `kubectl get namespaces` shows',
    });
  }
  return namespaceName;
}

/** Checks the namespaces to watch, and returns them sorted. */
export function watchedOf(
  path: string,
  watches: string[] | undefined,
  watchesAll: boolean | undefined,
  own: string,
): Watched {
  if (watchesAll) {
    if (watches !== undefined) {
      refuse({
        path,
        what: 'watches',
        got: `${watches.join(', ')} and watchesAll`,
        expected: 'only one of them',
        change: 'remove one of them',
      });
    }
    return 'all';
  }
  const named = watches ?? [own];
  if (named.length === 0) {
    refuse({
      path,
      what: 'watches',
      got: 'no namespace',
      expected: 'at least one',
      change: `write watches: ['${own}'], or watchesAll: true`,
    });
  }
  const twice = named.find((name, i) => named.indexOf(name) !== i);
  if (twice !== undefined) {
    refuse({
      path,
      what: 'watches',
      got: `'${twice}' twice`,
      expected: 'each namespace once',
      change: 'remove one of them',
    });
  }
  return named.map((name) => checkedNamespace(path, 'watches', name)).sort();
}

/** Returns a namespace that both operators watch, if there is one. */
export function overlap(a: Watched, b: Watched): string | undefined {
  if (a === 'all' && b === 'all') return 'all namespaces';
  if (a === 'all' || b === 'all') return (a === 'all' ? b : a)[0];
  return a.find((name) => b.includes(name));
}
