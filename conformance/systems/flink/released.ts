// The manifests of a processor from a release of the library.
import { releasedObjects } from '../../../test/released/releases';
import { KubeObject } from '../../harness/kubernetes/api';

/** Returns the manifests that the release synthesized for TAKEN_OVER. */
export function releasedProcessor(commit = '7a4735d'): KubeObject[] {
  return releasedObjects(commit, 'counting');
}
