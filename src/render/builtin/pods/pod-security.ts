import type * as k8s from '../../../core/manifests/k8s';
import { SitePlan } from '../../../core/plan';

/*
 * The "restricted" profile of the Pod Security Standards, with a read-only root file system.
 */

/** The user `nobody`, for programs that have no user of their own in their image. */
export const NOBODY_UID = 65534;

const PLATFORM_ASSIGNED_FIELDS = ['fsGroup', 'runAsGroup', 'runAsUser', 'seLinuxOptions'];

/**
 * Returns the security context of a pod: all processes run as this user, and volumes belong to its group, unless the
 * platform assigns the ids.
 */
export function podSecurity(site: SitePlan, user: number): k8s.PodSecurityContext {
  return withoutAssignedIds(site, {
    fsGroup: user,
    // by default the kubelet changes the owner of every file at each start
    fsGroupChangePolicy: 'OnRootMismatch',
    runAsGroup: user,
    runAsNonRoot: true,
    runAsUser: user,
    seccompProfile: { type: 'RuntimeDefault' },
  });
}

/** Returns the security context of a pod or container without the ids that the platform assigns itself. */
export function withoutAssignedIds({ admission }: SitePlan, context: k8s.PodSecurityContext): k8s.PodSecurityContext {
  return admission?.assignsUsers
    ? Object.fromEntries(Object.entries(context).filter(([field]) => !PLATFORM_ASSIGNED_FIELDS.includes(field)))
    : context;
}

/** The security context that the profile needs of a container, beside that of its pod. */
export function restrictedSecurity(): k8s.SecurityContext {
  return { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };
}

/** The security context of each container of the library. */
export function containerSecurity(): k8s.SecurityContext {
  return { ...restrictedSecurity(), readOnlyRootFilesystem: true };
}
