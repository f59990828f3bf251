// A cluster of the library's first release, and the current declaration of the same cluster.
import { KafkaDeclaration } from './declaration';
import { THREE } from './worlds';
import { releasedObjects } from '../../../test/released/releases';
import { KubeObject } from '../../harness/kubernetes/api';

const WEEK = String(7 * 24 * 3600 * 1000);

/**
 * The current declaration. A changed broker setting makes the pods restart even if the manifests are otherwise equal.
 */
export const TAKEN_OVER: KafkaDeclaration = {
  ...THREE,
  namespace: 'taken-over',
  config: { 'num.io.threads': '4' },
  topicConfig: { 'retention.ms': WEEK },
};

/** The manifests of the release for the same cluster. */
export function releasedCluster(): KubeObject[] {
  return manifests('installed');
}

/**
 * The objects that change in the release's manifests with another retention, another topic and another speed of
 * rebalances.
 */
export function releasedChange(): KubeObject[] {
  return manifests('changed');
}

function manifests(name: string): KubeObject[] {
  return releasedObjects('7a4735d', name);
}
