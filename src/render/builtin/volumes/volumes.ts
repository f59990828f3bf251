import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { sortedKeys } from '../../../core/manifests/value';
import {
  ComponentPlan,
  ConfigMapMountPlan,
  HostPathPlan,
  SecretMountPlan,
  SharedVolumePlan,
  SitePlan,
  VolumePlan,
  WorkloadPlan,
} from '../../../core/plan';
import { pathsOverlap } from '../../../core/props/mount-path';
import { byteQuantity } from '../quantity';

/** An in-memory folder for small files that must not outlive the pod. */
export function memoryVolume(name: string): k8s.Volume {
  return { name, emptyDir: { medium: 'Memory', sizeLimit: byteQuantity(16 * 1024 * 1024) } };
}

/**
 * The folder /tmp, because the root file system is read-only. `limit`: the size in bytes above which the kubelet evicts
 * the pod.
 */
export function temporaryVolume(limit?: number): k8s.Volume {
  return { name: 'tmp', emptyDir: limit === undefined ? {} : { sizeLimit: byteQuantity(limit) } };
}

export function temporaryMount(): k8s.VolumeMount {
  return { name: 'tmp', mountPath: '/tmp' };
}

/** Returns the files of a Secret's volume, sorted by name. Undefined if each key is a file. */
export function secretItems({ key, keys }: Pick<SecretMountPlan, 'key' | 'keys'>): k8s.KeyToPath[] | undefined {
  if (key !== undefined) return [{ key, path: key }];
  return keys && sortedKeys(keys).map((path) => ({ key: keys[path], path }));
}

/** A Secret with files that only the pod's group can read. The kubelet gives the files to root and that group. */
export function secretVolume(secret: SecretMountPlan): k8s.Volume {
  const items = secretItems(secret);
  return {
    name: secret.name,
    secret: { secretName: secret.secretName, defaultMode: 0o440, items, optional: secret.optional || undefined },
  };
}

export function secretMount(secret: SecretMountPlan): k8s.VolumeMount {
  return { name: secret.name, mountPath: secret.path, readOnly: true };
}

/** A ConfigMap that is not created with the component. */
export function configMapVolume(config: ConfigMapMountPlan): k8s.Volume {
  return { name: config.name, configMap: { name: config.configMapName, optional: config.optional || undefined } };
}

export function configMapMount(config: ConfigMapMountPlan): k8s.VolumeMount {
  return { name: config.name, mountPath: config.path, readOnly: true };
}

/**
 * Renders the shared PVCs of a pod. All mounts of a PVC use one volume, because before Kubernetes 1.35 a pod with two
 * volumes of one PVC never starts: https://github.com/kubernetes/kubernetes/pull/122140
 */
export function sharedVolumes(shared: SharedVolumePlan[]): { volumes: k8s.Volume[]; mounts: k8s.VolumeMount[] } {
  const volumeOf = (mount: SharedVolumePlan) => shared.find(({ claimName }) => claimName === mount.claimName)!;
  return {
    volumes: [...new Set(shared.map(volumeOf))].map((volume) => sharedVolume(volume, shared)),
    mounts: shared.map((mount): k8s.VolumeMount => ({
      name: volumeOf(mount).name,
      mountPath: mount.path,
      readOnly: mount.readOnly || undefined,
    })),
  };
}

/**
 * A shared claim. Volumes that a pod only reads are also read-only in the volume source and not just in the mount.
 * Otherwise the kubelet would change the group of the files, and a disk for many readers would be attached for writing.
 */
function sharedVolume({ name, claimName }: SharedVolumePlan, allMounts: SharedVolumePlan[]): k8s.Volume {
  const isReadOnly = allMounts.every((other) => other.claimName !== claimName || other.readOnly);
  return { name, persistentVolumeClaim: { claimName, readOnly: isReadOnly || undefined } };
}

/**
 * Renders a hostPath volume. With the type `Directory`, the pod waits for the folder, and the kubelet creates no empty
 * one.
 */
export function hostPathVolume({ name, source }: HostPathPlan): k8s.Volume {
  return { name, hostPath: { path: source, type: 'Directory' } };
}

export function hostPathMount({ name, path }: HostPathPlan): k8s.VolumeMount {
  return { name, mountPath: path, readOnly: true };
}

/**
 * Checks the paths that the user has chosen for shared claims. An inner mount hides a folder of the outer one, and the
 * container does not start if that one is read-only and lacks the folder.
 */
export function checkMountPathOverlap(path: string, { shared = [] }: ComponentPlan, mounts: k8s.VolumeMount[]): void {
  for (const { claimName, path: chosen } of shared.filter(({ pathIsChosen }) => pathIsChosen)) {
    const others = mounts.map(({ mountPath }) => mountPath);
    others.splice(others.indexOf(chosen), 1);
    const other = others.find((mountPath) => pathsOverlap(mountPath, chosen));
    if (other === undefined) continue;
    const otherClaim = shared.find((mount) => mount.path === other && mount.claimName !== claimName)?.claimName;
    refuse({
      path,
      what: 'mountAt',
      problem: `the PVC ${claimName} at ${chosen} overlaps with ${otherClaim ? `the PVC ${otherClaim}` : 'another mount'} at ${other}`,
      change: `write another path for one of them, such as mountAt: '/mnt/${claimName}' for ${claimName}`,
    });
  }
}

/** An emptyDir, which is deleted with the pod. */
export function ephemeralVolume(volume: VolumePlan): k8s.Volume {
  return {
    name: volume.name,
    emptyDir: {
      medium: volume.inMemory ? 'Memory' : undefined,
      sizeLimit: volume.bytes === undefined ? undefined : byteQuantity(volume.bytes),
    },
  };
}

/** The volume of a task. Kubernetes creates the claim of a persistent one with the pod, and deletes it with the pod. */
export function scratchVolume({ storageClass }: SitePlan, volume: VolumePlan): k8s.Volume {
  if (!volume.persistent) return ephemeralVolume(volume);
  const spec: k8s.PersistentVolumeClaimSpec = {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: byteQuantity(volume.bytes!) } },
    storageClassName: volume.storageClass ?? storageClass,
    volumeMode: 'Filesystem',
  };
  return { name: volume.name, ephemeral: { volumeClaimTemplate: { spec } } };
}

export function volumeMount(volume: VolumePlan): k8s.VolumeMount {
  return { name: volume.name, mountPath: volume.path };
}

/** The claim template, from which each member gets a claim. */
export function claimTemplate(plan: WorkloadPlan, volume: VolumePlan): k8s.PersistentVolumeClaim {
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: volume.name },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: byteQuantity(volume.bytes!) } },
      storageClassName: volume.storageClass ?? plan.site.storageClass,
      volumeMode: 'Filesystem',
    },
  };
}

export function durableVolumes(component: ComponentPlan): VolumePlan[] {
  return (component.volumes ?? []).filter((volume) => volume.persistent);
}

export function ephemeralVolumes(component: ComponentPlan): VolumePlan[] {
  return (component.volumes ?? []).filter((volume) => !volume.persistent);
}

/** @throws if two volumes have the same name or two mounts the same path, which the API server rejects */
export function checkUniqueMounts(
  path: string,
  part: string,
  claims: string[],
  volumes: k8s.Volume[],
  mounts: k8s.VolumeMount[],
): void {
  const names = [...claims, ...volumes.map((volume) => volume.name)];
  const duplicateName = names.find((name, at) => names.indexOf(name) !== at);
  if (duplicateName !== undefined) {
    refuse({
      path,
      what: `volume ${duplicateName} of ${part}`,
      got: 'the same name twice',
      expected: 'a unique name',
      change: 'rename one of them',
    });
  }
  const paths = mounts.map((mount) => mount.mountPath);
  const duplicatePath = paths.find((mountPath, at) => paths.indexOf(mountPath) !== at);
  if (duplicatePath !== undefined) {
    refuse({
      path,
      what: `mounts of ${part}`,
      got: `${duplicatePath} twice`,
      expected: 'unique paths',
      change: 'move one of them',
    });
  }
}
