// The manifests of a processor from the first release of the library.
import { parseAllDocuments } from 'yaml';
import { releasedText } from '../../../test/released/releases';
import { KubeObject } from '../../harness/kubernetes/api';

/** Returns the manifests that the release synthesized for TAKEN_OVER. */
export function releasedProcessor(): KubeObject[] {
  return parseAllDocuments(releasedText('7a4735d', 'clusters/counting.k8s.yaml')).map((document) => document.toJS());
}
