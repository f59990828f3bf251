/*
 * A claim is a network disk in one zone, unless the manifests show something else.
 * Source: https://kubernetes.io/docs/concepts/storage/storage-classes/
 */

import { Inventory } from './inventory';
import { labelsOf, textOf } from './selectors';
import { annotationOf, KubeObject } from '../../../core/manifests/kube-object';
import { once } from '../../../core/manifests/once';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { Pool } from '../model';
import { Storage } from '../report';
import { fieldOf } from '../words';

export type Volume = Pick<Pool, 'storage' | 'bound'>;

const STORAGE_CLASS = 'storage.k8s.io/StorageClass';

/** Matches provisioners of node-local volumes. If the input lacks the StorageClass, its name is matched instead. */
const LOCAL = /no-provisioner|host-?path|(^|[./-])local([./-]|$)|topolvm|directpv|zfs\.csi\.openebs/i;
/** Provisioners of file systems, and parameters of disks, that several zones can mount. */
const REGIONAL = /\befs\b|nfs|filestore|file\.csi|azure-file|cephfs|regional-pd|_ZRS|high-availability/i;
/** Mounts that don't hold the data of a server. */
const NOT_DATA = /^\/(sys|proc|dev|etc|run|tmp$|var\/run|var\/log)|backup|\/logs?\/?$/;

export function volumeOf(source: KubeObject, path: string, value: Storage, shown?: string): Volume {
  return { storage: { value, field: fieldOf(source, path, shown) }, bound: false };
}

const defaultClass = once((inventory: Inventory) =>
  inventory.all(STORAGE_CLASS).find((one) => annotationOf(one, 'storageclass.kubernetes.io/is-default-class') === 'true'));

/** Returns the volume of a claim with this spec. */
export function claimed(source: KubeObject, path: string, spec: unknown, inventory: Inventory): Volume {
  const name = textOf(at(spec, 'storageClassName'));
  const storageClass = name === undefined ? defaultClass(inventory) : inventory.named(STORAGE_CLASS, name, source);
  const volume = inventory.named('PersistentVolume', at(spec, 'volumeName'), source)
    ?? inventory.all('PersistentVolume').find((one) => name !== undefined && (at(one, 'spec', 'storageClassName') ?? '') === name);
  const provisioner = textOf(storageClass?.provisioner);
  const field = storageClass ? fieldOf(storageClass, 'provisioner', provisioner) : fieldOf(source, path, name ? `claim of class ${name}` : 'claim');
  const onNode = ['hostPath', 'local'].find((key) => at(volume, 'spec', key) !== undefined);
  if (volume && onNode) return { storage: { value: 'node', field: fieldOf(volume, `spec.${onNode}`, at(volume, 'spec', onNode, 'path')) }, bound: onNode === 'local' };
  if (!volume && LOCAL.test(provisioner ?? name ?? '')) return { storage: { value: 'node', field }, bound: true };
  const shared = [at(spec, 'accessModes')].flat().includes('ReadWriteMany') || at(volume, 'spec', 'nfs') !== undefined
    || REGIONAL.test([provisioner, ...Object.values(labelsOf(storageClass?.parameters))].join(' '));
  return { storage: { value: shared ? 'region' : 'zone', field }, bound: false };
}

/** Returns the volume of an entry in a pod's `volumes`. */
export function mounted(source: KubeObject, path: string, volume: Fields, inventory: Inventory): Volume {
  const claim = at(volume, 'persistentVolumeClaim', 'claimName');
  if (claim !== undefined) return claimed(source, path, inventory.named('PersistentVolumeClaim', claim, source)?.spec, inventory);
  const kind = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
  if (kind === 'hostPath') return volumeOf(source, path, 'node', kind);
  if (['nfs', 'cephfs', 'azureFile', 'glusterfs'].includes(kind)) return volumeOf(source, path, 'region', kind);
  return volumeOf(source, path, /Disk$|BlockStore$|^(iscsi|rbd|cinder|fc)$/.test(kind) ? 'zone' : 'pod', kind);
}

/** Returns the volume with the data of a container: the one at `directory` if that is known, or else the most durable one. */
export function dataVolume(source: KubeObject, pod: Fields, container: Fields, directory: string | undefined, inventory: Inventory): Volume {
  const mounts = mapsOf(container.volumeMounts).flatMap(({ name, mountPath }) => {
    const path = (textOf(mountPath) ?? '').replace(/\/$/, '');
    const template = mapsOf(at(source, 'spec', 'volumeClaimTemplates')).find((one) => at(one, 'metadata', 'name') === name);
    if (template) {
      const legacy = at(template, 'metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class');
      return [{ path, volume: claimed(source, `spec.volumeClaimTemplates[${textOf(name)}]`, { storageClassName: legacy, ...mapOf(template.spec) }, inventory) }];
    }
    const volume = mapsOf(pod.volumes).find((one) => one.name === name);
    return volume ? [{ path, volume: mounted(source, `spec.template.spec.volumes[${textOf(name)}]`, volume, inventory) }] : [];
  });
  const none = volumeOf(source, 'spec.volumeClaimTemplates', 'pod');
  if (directory?.startsWith('/')) {
    const [holder] = mounts.filter(({ path }) => `${directory}/`.startsWith(`${path}/`)).sort((a, b) => b.path.length - a.path.length);
    return holder?.volume ?? volumeOf(source, 'volumeMounts', 'pod', `none for ${directory}`);
  }
  const candidates = mounts.filter(({ path }) => !NOT_DATA.test(path));
  const durable = candidates.filter(({ volume }) => volume.storage.value !== 'pod');
  const named = (some: typeof mounts) => some.find(({ path, volume }) => /data/.test(path + volume.storage.field.path));
  return (named(durable) ?? durable[0] ?? named(candidates))?.volume ?? none;
}
