/*
 * A claim is a network disk in one zone, unless the manifests show something else.
 * Source: https://kubernetes.io/docs/concepts/storage/storage-classes/
 */

import { posix } from 'path';
import { Inventory } from './inventory';
import { labelsOf, textOf } from './selectors';
import { annotationOf, KubeObject } from '../../../core/manifests/kube-object';
import { indexed, once } from '../../../core/manifests/once';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { Pool } from '../model';
import { Storage } from '../report';
import { fieldOf } from '../words';
import { claimTemplatesOf, podSpecOf } from './workload';

export type Volume = Pick<Pool, 'storage' | 'bound' | 'misplaced'>;

const STORAGE_CLASS = 'storage.k8s.io/StorageClass';

/** Matches provisioners of node-local volumes. If the input lacks the StorageClass, its name is matched instead. */
const LOCAL =
  /no-provisioner|host-?path|(^|[./-])local([./-]|$)|topolvm|directpv|zfs\.csi\.openebs|lvmpv|zfspv|localpv|^lvms-|rawfile/i;
/** The parameters with the number of copies in Longhorn, Mayastor, Portworx and LINSTOR, which keep volumes on the disks of nodes. */
const COPIES = /^(numberOfReplicas|repl|(linstor\.csi\.linbit\.com\/)?(placementCount|autoPlace))$/;
/** Provisioners of file systems, and parameters of disks, that several zones can mount. */
const REGIONAL = /\befs\b|nfs|filestore|file\.csi|azure-file|cephfs|regional-pd|_ZRS|high-availability/i;
/** Mounts that don't hold the data of a server. */
const NOT_DATA = /^\/(sys|proc|dev|etc|run|tmp$|var\/run|var\/log)|backup|\/logs?\/?$/;

export function volumeOf(source: KubeObject, path: string, value: Storage, shown?: string): Volume {
  return { storage: { value, field: fieldOf(source, path, shown) }, bound: false };
}

const defaultClass = once((inventory: Inventory) =>
  inventory
    .all(STORAGE_CLASS)
    .find((one) => annotationOf(one, 'storageclass.kubernetes.io/is-default-class') === 'true'),
);

const volumesByClass = once((inventory: Inventory) =>
  indexed(inventory.all('PersistentVolume'), (one) => [textOf(at(one, 'spec', 'storageClassName')) ?? '']),
);

/** Returns the volume of a claim with this spec. */
export function claimed(source: KubeObject, path: string, spec: unknown, inventory: Inventory): Volume {
  const name = textOf(at(spec, 'storageClassName'));
  const storageClass = name === undefined ? defaultClass(inventory) : inventory.named(STORAGE_CLASS, name, source);
  const volume =
    inventory.named('PersistentVolume', at(spec, 'volumeName'), source) ??
    (name === undefined ? undefined : volumesByClass(inventory).get(name)?.[0]);
  const provisioner = textOf(storageClass?.provisioner);
  const field = storageClass
    ? fieldOf(storageClass, 'provisioner', provisioner)
    : fieldOf(source, path, name ? `claim of class ${name}` : 'claim');
  const onNode = ['hostPath', 'local'].find((key) => at(volume, 'spec', key) !== undefined);
  if (volume && onNode) {
    return {
      storage: { value: 'node', field: fieldOf(volume, `spec.${onNode}`, at(volume, 'spec', onNode, 'path')) },
      bound: onNode === 'local',
    };
  }
  if (!volume && LOCAL.test(provisioner ?? name ?? '')) return { storage: { value: 'node', field }, bound: true };
  const single = Object.entries(labelsOf(storageClass?.parameters)).find(
    ([key, value]) => COPIES.test(key) && value === '1',
  );
  if (storageClass && single) {
    return {
      storage: { value: 'node', field: fieldOf(storageClass, `parameters.${single[0]}`, single[1]) },
      bound: true,
    };
  }
  const shared =
    [at(spec, 'accessModes')].flat().includes('ReadWriteMany') ||
    at(volume, 'spec', 'nfs') !== undefined ||
    REGIONAL.test([provisioner, ...Object.values(labelsOf(storageClass?.parameters))].join(' '));
  return { storage: { value: shared ? 'region' : 'zone', field }, bound: false };
}

/** Returns the volume of an entry in a pod's `volumes`. */
export function mounted(source: KubeObject, path: string, volume: Fields, inventory: Inventory): Volume {
  const claim = at(volume, 'persistentVolumeClaim', 'claimName');
  if (claim !== undefined) {
    return claimed(source, path, inventory.named('PersistentVolumeClaim', claim, source)?.spec, inventory);
  }
  const kind = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
  if (kind === 'hostPath') return volumeOf(source, path, 'node', kind);
  if (['nfs', 'cephfs', 'azureFile', 'glusterfs'].includes(kind)) return volumeOf(source, path, 'region', kind);
  return volumeOf(source, path, /Disk$|BlockStore$|^(iscsi|rbd|cinder|fc)$/.test(kind) ? 'zone' : 'pod', kind);
}

/** A volume in a container. */
export interface Mount {
  readonly path: string;
  /** The folder of the volume that is mounted. Empty for the whole volume. */
  readonly subPath: string;
  readonly volume: Volume;
  /** The name of a durable volume, which does not depend on its name in the pod: `claim orders`. */
  readonly identity: string;
  /** Whether all pods of the workload mount the same folder. */
  readonly shared: boolean;
}

/** Returns the mounts to which a container can write. */
export function mountsOf(source: KubeObject, container: Fields, inventory: Inventory): Mount[] {
  return mapsOf(container.volumeMounts)
    .filter(({ readOnly }) => readOnly !== true)
    .flatMap(({ name, mountPath, subPath, subPathExpr }): Mount[] => {
      const place = {
        path: posix.join('/', textOf(mountPath) ?? '').replace(/\/$/, ''),
        subPath: textOf(subPath || subPathExpr) ?? '',
      };
      const template = claimTemplatesOf(source).find((one) => at(one, 'metadata', 'name') === name);
      if (template) {
        const legacy = at(template, 'metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class');
        const volume = claimed(
          source,
          `spec.volumeClaimTemplates[${textOf(name)}]`,
          { storageClassName: legacy, ...mapOf(template.spec) },
          inventory,
        );
        return [{ ...place, volume, identity: `claim template ${textOf(name)}`, shared: false }];
      }
      const entry = mapsOf(podSpecOf(source).volumes).find((one) => one.name === name);
      if (!entry) return [];
      const volume = mounted(source, `spec.template.spec.volumes[${textOf(name)}]`, entry, inventory);
      return [{ ...place, volume, identity: identityOf(entry), shared: entry.hostPath === undefined && !subPathExpr }];
    });
}

function identityOf(volume: Fields): string {
  const [kind = 'emptyDir', fields] = Object.entries(volume).find(([key]) => key !== 'name') ?? [];
  const names = ['claimName', 'server', 'path', 'pdName', 'volumeID', 'diskName', 'shareName', 'image'].flatMap(
    (key) => textOf(at(fields, key)) ?? [],
  );
  return [kind === 'persistentVolumeClaim' ? 'claim' : kind, ...names].join(' ');
}

export function isDurable({ volume }: Mount): boolean {
  return volume.storage.value !== 'pod';
}

/** Returns the mount that probably holds the data of a container: the most durable one, and of those one with "data" in its name. */
export function likelyDataMount(mounts: readonly Mount[]): Mount | undefined {
  const candidates = mounts.filter(({ path }) => !NOT_DATA.test(path));
  const durable = candidates.filter(isDurable);
  const named = (some: readonly Mount[]) =>
    some.find(({ path, volume }) => /data/.test(path + volume.storage.field.path));
  return named(durable) ?? durable[0] ?? named(candidates);
}
