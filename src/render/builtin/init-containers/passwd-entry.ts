import { initContainerResources } from './prepare-container';
import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, SitePlan } from '../../../core/plan';
import { containerSecurity } from '../pods/pod-security';
import { escapeDollars } from '../pods/variable-expansion';
import { memoryVolume } from '../volumes/volumes';

/*
 * An entry in /etc/passwd for a user id that the platform assigns. containerd adds none. CRI-O adds one with the id as
 * its name, unless the file is mounted: setupContainerUser in its server/container_create.go. The root file system is
 * read-only, so an init container writes a copy.
 */

const ACCOUNT = 'account';
const FOLDER = '/run/account';

/** The additions to a pod that give its user an entry in /etc/passwd. */
interface PasswdEntry {
  readonly volumes: k8s.Volume[];
  readonly mounts: k8s.VolumeMount[];
  readonly initContainers: k8s.Container[];
}

/** Renders the entry, if the component's programs look up their user and the platform assigns the id. */
export function passwdEntry(
  { admission }: SitePlan,
  { userName, image, resources }: Pick<ComponentPlan, 'userName' | 'image' | 'resources'>,
): PasswdEntry {
  if (userName === undefined || !admission?.assignsUsers) return { volumes: [], mounts: [], initContainers: [] };
  // The first entry with an id or a name wins. After a restart of the node, the container writes the file again.
  const script = `echo "${userName}:x:$UID:0::/tmp:/bin/false" | cat - /etc/passwd > ${FOLDER}/passwd`;
  return {
    volumes: [memoryVolume(ACCOUNT)],
    mounts: [{ name: ACCOUNT, mountPath: '/etc/passwd', subPath: 'passwd', readOnly: true }],
    initContainers: [
      {
        name: ACCOUNT,
        image,
        command: ['bash', '-c', escapeDollars(script)],
        resources: initContainerResources(resources),
        securityContext: containerSecurity(),
        volumeMounts: [{ name: ACCOUNT, mountPath: FOLDER }],
      },
    ],
  };
}
