/*
 * Reports the objects that someone has changed with kubectl. The API server records the command as a field manager.
 */

import { StatusProblem } from './report';
import { ClusterView, DAY } from './view';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { asMaps, Fields } from '../../core/manifests/value';
import { isLibraryObject } from '../../render/builtin/library-objects';

const NEXT_STEP = 'unless that is intended, apply the manifests again with --server-side --force-conflicts';

function findCommand({ manager, subresource, fieldsV1 }: Fields): string | undefined {
  if (subresource === 'scale') return manager === 'kubectl' ? 'scale' : undefined;
  const isDeclared = fieldsV1?.['f:spec'] ?? fieldsV1?.['f:data'];
  return isDeclared && /^kubectl-(edit|patch|set)$/.exec(manager)?.[1];
}

/**
 * Returns remarks, because the record stays when a change is undone by hand. Those without a time of the last day are
 * only returned for a system that `hasProblems`.
 */
export function manualChangeRemarks(
  objects: readonly KubeObject[],
  view: ClusterView,
  hasProblems: boolean,
): StatusProblem[] {
  return objects.filter(isLibraryObject).flatMap((object) =>
    asMaps(object.metadata.managedFields).flatMap((entry): StatusProblem[] => {
      const command = findCommand(entry);
      if (!command || !(hasProblems || view.secondsSince(entry.time) < DAY)) return [];
      const subjects = [`the ${object.kind} ${objectNameOf(object).name}`];
      const text = `was changed with kubectl ${command}${entry.time ? ` ${view.formatAgo(entry.time)}` : ''}`;
      return [{ state: 'healthy', subjects, text, next: NEXT_STEP }];
    }),
  );
}
