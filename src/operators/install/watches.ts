import { refuse } from '../../core/guarantees/message';
import { isNamespaceName } from '../../core/props/namespace';
import { WatchedNamespaces } from '../vendor/watched';

/** The props with the namespaces to watch. */
export interface NamespaceChoice {
  readonly watches?: string[];
  readonly watchesAll?: boolean;
}

/** An operator's path for messages, and its own namespace. */
interface OperatorPlace {
  readonly path: string;
  readonly namespaceName: string;
}

export function checkNamespaceName(path: string, what: string, namespaceName: string): string {
  if (!isNamespaceName(namespaceName)) {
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
export function resolveWatchedNamespaces(
  { path, namespaceName: operatorNamespace }: OperatorPlace,
  { watches, watchesAll }: NamespaceChoice,
): WatchedNamespaces {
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
  const namespaces = watches ?? [operatorNamespace];
  if (namespaces.length === 0) {
    refuse({
      path,
      what: 'watches',
      got: 'no namespace',
      expected: 'at least one',
      change: `write watches: ['${operatorNamespace}'], or watchesAll: true`,
    });
  }
  const duplicate = namespaces.find((name, i) => namespaces.indexOf(name) !== i);
  if (duplicate !== undefined) {
    refuse({
      path,
      what: 'watches',
      got: `'${duplicate}' twice`,
      expected: 'each namespace once',
      change: 'remove one of them',
    });
  }
  return namespaces.map((name) => checkNamespaceName(path, 'watches', name)).sort();
}

/** Returns the namespaces together with the operator's own. */
export function withOwnNamespace({ namespaceName }: OperatorPlace, watched: WatchedNamespaces): WatchedNamespaces {
  return watched === 'all' ? watched : [...new Set([...watched, namespaceName])].sort();
}

/** Returns a namespace that both operators watch, if there is one. */
export function findCommonNamespace(a: WatchedNamespaces, b: WatchedNamespaces): string | undefined {
  if (a === 'all' && b === 'all') return 'all namespaces';
  if (a === 'all' || b === 'all') return (a === 'all' ? b : a)[0];
  return a.find((name) => b.includes(name));
}

/**
 * Returns the namespaces for an operator with webhooks for objects of other workloads. There is no default, because
 * nothing can be created in these namespaces while the webhooks are down.
 */
export function requireWatchedNamespaces(place: OperatorPlace, choice: NamespaceChoice): WatchedNamespaces {
  if (choice.watches === undefined && !choice.watchesAll) {
    refuse({
      path: place.path,
      what: 'watches',
      got: 'none',
      expected:
        'the namespaces with jobs, because no objects can be created in these namespaces while the webhooks are down',
      change: "write watches: ['research'], or watchesAll: true",
    });
  }
  return resolveWatchedNamespaces(place, choice);
}

/** Returns the namespaces that an operator for all namespaces leaves out, beginning with the control plane's. */
export function excludedNamespaces(operatorNamespace: string, ...others: string[]): string[] {
  return [...new Set(['kube-system', operatorNamespace, ...others])].sort();
}

/** Returns the terms of a namespace selector. */
export function namespaceSelectorTerms(watched: WatchedNamespaces, excluded: string[]): Record<string, any>[] {
  return [
    watched === 'all'
      ? { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: excluded }
      : { key: 'kubernetes.io/metadata.name', operator: 'In', values: watched },
  ];
}
