import { findPodTemplate } from './workload';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, asMaps } from '../../../core/manifests/value';
import { claimTemplatesOf } from '../../../support/model/read/workload';

/** A container's mount of a PVC, or of a folder in it. */
interface ClaimMount {
  readonly container: string;
  readonly volume: string;
  /** The name of the claim or of its template. */
  readonly claim: string;
  readonly mountPath: string;
  /** Empty for the whole volume. */
  readonly subPath: string;
  readonly readOnly: boolean;
}

/** Returns the mounts of claims in the containers of a workload. */
export function claimMountsOf(workload: KubeObject): ClaimMount[] {
  const pod = at(findPodTemplate(workload), 'spec');
  const claims = new Map(
    asMaps(at(pod, 'volumes')).map((volume) => [volume.name, at(volume, 'persistentVolumeClaim', 'claimName')]),
  );
  for (const name of claimTemplatesOf(workload).map((claim) => at(claim, 'metadata', 'name'))) claims.set(name, name);
  return asMaps(at(pod, 'containers')).flatMap((container) =>
    asMaps(container.volumeMounts)
      .filter(({ name }) => typeof claims.get(name) === 'string')
      .map(({ name, mountPath, subPath, subPathExpr, readOnly }) => ({
        container: String(container.name),
        volume: String(name),
        claim: claims.get(name),
        mountPath: normalizeFolder(mountPath),
        subPath: normalizeFolder(subPath || subPathExpr),
        readOnly: readOnly === true,
      })),
  );
}

/** Returns the mounts whose PVC gets another path in their container, or in a container that replaces theirs. */
export function movedClaimMounts(before: KubeObject, after: KubeObject): { previous: ClaimMount; next: ClaimMount }[] {
  const [previousMounts, nextMounts] = [before, after].map(claimMountsOf);
  const hasContainer = (mounts: ClaimMount[], name: string) => mounts.some(({ container }) => container === name);
  return previousMounts.flatMap((previous) => {
    const isSuccessor = ({ container }: ClaimMount) =>
      hasContainer(nextMounts, previous.container)
        ? container === previous.container
        : !hasContainer(previousMounts, container);
    const successors = nextMounts.filter((next) => next.claim === previous.claim && isSuccessor(next));
    const stays = successors.some(({ mountPath }) => mountPath === previous.mountPath);
    const next = successors.find(({ subPath }) => subPath === previous.subPath) ?? successors[0];
    return next && !stays ? [{ previous, next }] : [];
  });
}

function normalizeFolder(path: unknown): string {
  return typeof path === 'string' ? path.replace(/^\.(\/|$)|\/$/g, '') : '';
}
