import { initContainerResources } from './prepare-container';
import { Problem } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { ClaimAccess, ComponentPlan, SitePlan, WorkloadPlan } from '../../../core/plan';
import { containerSecurity } from '../pods/pod-security';
import { escapeDollars } from '../pods/variable-expansion';
import { plainScriptText } from '../script-text';
import { sharedVolumes } from '../volumes/volumes';

/*
 * Kubernetes applies fsGroup to a ReadWriteMany volume only if its driver asks for that:
 * https://kubernetes-csi.github.io/docs/support-fsgroup.html.
 * Otherwise a job finds out at its first checkpoint.
 */

const NAME = 'check-volumes';

/** Renders the init container that checks the shared volumes to which the pods write, if the platform asks for it. */
export function volumeCheckContainers(
  site: SitePlan,
  { shared = [], image, resources, withoutShell }: ComponentPlan,
): k8s.Container[] {
  const writable = shared.filter(({ readOnly }) => !readOnly);
  if (!site.checkSharedVolumes || withoutShell || writable.length === 0) return [];
  return [
    {
      name: NAME,
      image,
      command: [
        'sh',
        '-c',
        plainScriptText('check-volumes.sh'),
        NAME,
        ...writable.flatMap(({ claimName, path }) => [claimName, path]),
      ].map(escapeDollars),
      resources: initContainerResources(resources),
      securityContext: containerSecurity(),
      // `kubectl describe pod` then shows the cause
      terminationMessagePolicy: 'FallbackToLogsOnError',
      volumeMounts: sharedVolumes(shared).mounts,
    },
  ];
}

/** Returns a warning for each new claim of a class that is known to keep root as the owner, if nothing checks it. */
export function volumeOwnerWarnings({ site, claims = [], components }: WorkloadPlan): Omit<Problem, 'path'>[] {
  if (site.checkSharedVolumes !== undefined) return [];
  const isWritten = (name: string) =>
    components.some(({ shared }) => shared?.some(({ claimName, readOnly }) => claimName === name && !readOnly));
  return claims.flatMap(({ name, access, bytes, storageClass = site.storageClass }) => {
    const keepsOwner =
      bytes !== undefined &&
      access === ClaimAccess.MANY_NODES &&
      site.storage?.ignoringFsGroup?.includes(storageClass ?? '');
    return keepsOwner && isWritten(name)
      ? [
          {
            what: `PVC ${name}`,
            problem: `volumes of the class ${storageClass} may ignore fsGroup and belong to root, so that the first write fails`,
            change:
              'make the root of the volume writable once, as docs/platforms.md#shared-volumes-that-ignore-fsgroup describes, and write checkSharedVolumes: true in the platform with the next run',
          },
        ]
      : [];
  });
}
