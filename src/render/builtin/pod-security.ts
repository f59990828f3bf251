import { refuse } from '../../core/guarantees/message';

/*
 * The "restricted" profile of the Pod Security Standards, with a read-only root file system.
 */

/** Returns the security context of a pod: all processes run as this user, and volumes belong to its group. */
export function podSecurity(path: string, part: string, user: number): any {
  if (!Number.isInteger(user) || user < 1) {
    refuse({ path, what: `user of ${part}`, got: String(user), expected: 'a number of 1 or more', change: 'use the user of the image, which must not be root' });
  }
  return {
    fsGroup: user,
    // by default the kubelet changes the owner of every file at each start
    fsGroupChangePolicy: 'OnRootMismatch',
    runAsGroup: user,
    runAsNonRoot: true,
    runAsUser: user,
    seccompProfile: { type: 'RuntimeDefault' },
  };
}

/** The security context of each container. */
export function containerSecurity(): any {
  return {
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    readOnlyRootFilesystem: true,
  };
}
