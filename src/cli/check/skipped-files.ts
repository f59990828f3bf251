import { sentences } from '../../core/guarantees/message';
import { KubeObject, ObjectName } from '../../core/manifests/kube-object';
import { Skipped } from '../repository/model';

const FILE = { apiVersion: 'cdk8s-data', kind: 'File' };

/** Returns an object that stands for a skipped file, so that its changes are findings. `status` is not compared. */
export function skippedFile(
  name: string,
  { content, reason, next }: Pick<Skipped, 'content' | 'reason' | 'next'>,
): KubeObject {
  const todo = next === undefined ? undefined : sentences({ problem: reason, change: next });
  return { ...FILE, metadata: { name }, content, status: { todo } };
}

export function isSkippedFile({ apiVersion, kind }: ObjectName): boolean {
  return apiVersion === FILE.apiVersion && kind === FILE.kind;
}
