import { findPodTemplate } from './workload';
import { CONSTRUCTS } from '../../../catalogue/systems';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at, asMaps } from '../../../core/manifests/value';

/** The folder in which a grant mounts the settings of a client. */
const CONFIG_FOLDER = /^\/etc\/([^/]+)\/([^/]+)\/config$/;

/** The grant of a cluster, as a workload mounts it. */
export interface MountedGrant {
  readonly system: string;
  /** The cluster's name, and its namespace after a dot if that is not the workload's. */
  readonly cluster: string;
  /** The ConfigMap with the settings, which is declared as long as the grant is. */
  readonly configMap: KubeObject;
}

/** Returns the grants in the containers of a workload. */
function readMountedGrants(workload: KubeObject): MountedGrant[] {
  const { namespace } = objectNameOf(workload);
  const pod = at(findPodTemplate(workload), 'spec');
  const volumes = asMaps(at(pod, 'volumes'));
  const mounts = asMaps(at(pod, 'containers')).flatMap(({ volumeMounts }) => asMaps(volumeMounts));
  return mounts.flatMap((mount) => {
    const [, system, clusterName] = CONFIG_FOLDER.exec(String(mount.mountPath)) ?? [];
    const volume = volumes.find(({ name }) => name === mount.name);
    const name: unknown = at(volume, 'configMap', 'name');
    if (!CONSTRUCTS.get(system)?.compare || typeof name !== 'string') return [];
    // `<cluster>-<user>-client`, or `<user>.<cluster>.<namespace of the cluster>`
    const isLocal = name.startsWith(`${clusterName}-`) && /-client(-\d+)?$/.test(name);
    if (!isLocal && !name.includes(`.${clusterName}.`)) return [];
    const cluster = isLocal ? clusterName : name.slice(name.indexOf('.') + 1);
    return { system, cluster, configMap: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace } } };
  });
}

/** Returns the grants that a workload exchanges for one of another cluster of the same system. */
export function findMovedGrants(before: KubeObject, after: KubeObject): { from: MountedGrant; to: MountedGrant }[] {
  const [previous, next] = [before, after].map(readMountedGrants);
  const lackingIn = (grants: MountedGrant[]) => (grant: MountedGrant) =>
    !grants.some(({ system, cluster }) => system === grant.system && cluster === grant.cluster);
  const added = next.filter(lackingIn(previous));
  return previous.filter(lackingIn(next)).flatMap((from) => {
    const to = added.find(({ system }) => system === from.system);
    return to ? { from, to } : [];
  });
}
