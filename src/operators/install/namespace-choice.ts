import { watchedOf } from './watches';
import { refuse } from '../../core/guarantees/message';
import { Watched } from '../vendor/watched';

/** The namespaces for an operator whose webhooks handle objects of other workloads. */
interface NamespaceChoice {
  readonly watches?: string[];
  readonly watchesAll?: boolean;
}

/** Returns the declared namespaces, or all. There is no default, because nothing can be created in these namespaces while the webhooks are down. */
export function chosenNamespaces(path: string, { watches, watchesAll }: NamespaceChoice, own: string): Watched {
  if (watches === undefined && !watchesAll) {
    refuse({
      path,
      what: 'watches',
      got: 'none',
      expected:
        'the namespaces with jobs, because no objects can be created in these namespaces while the webhooks are down',
      change: "write watches: ['research'], or watchesAll: true",
    });
  }
  return watchedOf(path, watches, watchesAll, own);
}

/** Returns the terms of a namespace selector. The operator's own namespace and those of the control plane are always excluded. */
export function namespaceTerms(watched: Watched, ...never: string[]): Record<string, any>[] {
  return [
    watched === 'all'
      ? { key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['kube-system', ...never].sort() }
      : { key: 'kubernetes.io/metadata.name', operator: 'In', values: watched },
  ];
}
