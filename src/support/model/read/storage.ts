/*
 * A claim is a network disk in one zone, unless the manifests show something else.
 * Source: https://kubernetes.io/docs/concepts/storage/storage-classes/
 */

import { posix } from 'path';
import { Inventory } from './inventory';
import { toLabels } from './selectors';
import { claimTemplatesOf, podSpecOf } from './workload';
import { annotationOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../core/manifests/lookups';
import { at, Fields, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { Pool } from '../system';
import { Storage } from '../verdict';
import { decidingField } from '../words';

export type DataVolume = Pick<Pool, 'storage' | 'isBoundToNode' | 'misplaced'>;

export const USE_CLAIM_ADVICE = 'keep the data on a PVC';

const STORAGE_CLASS = 'storage.k8s.io/StorageClass';

/** Matches provisioners of node-local volumes. If the input lacks the StorageClass, its name is matched instead. */
const LOCAL_PROVISIONER =
  /no-provisioner|host-?path|(^|[./-])local([./-]|$)|topolvm|directpv|zfs\.csi\.openebs|lvmpv|zfspv|localpv|^lvms-|rawfile/i;
/**
 * The parameters with the number of copies in Longhorn, Mayastor, Portworx and LINSTOR, which keep volumes on the disks
 * of nodes.
 */
const REPLICA_COUNT_PARAMETER = /^(numberOfReplicas|repl|(linstor\.csi\.linbit\.com\/)?(placementCount|autoPlace))$/;
/** Provisioners of file systems, and parameters of disks, that several zones can mount. */
const REGIONAL_STORAGE = /\befs\b|nfs|filestore|file\.csi|azure-file|cephfs|regional-pd|_ZRS|high-availability/i;
/** Mounts that don't hold the data of a server. */
export const NON_DATA_PATH = /^\/(sys|proc|dev|etc|run|tmp$|var\/run|var\/log)|backup|\/logs?\/?$/;

/** Returns a volume with the given kind of storage that does not bind its pod to a node. */
export function unboundVolume(source: KubeObject, path: string, value: Storage, fieldValue?: string): DataVolume {
  return { storage: { value, field: decidingField(source, path, fieldValue) }, isBoundToNode: false };
}

const DEFAULT_CLASS_ANNOTATIONS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

export function isDefaultStorageClass(storageClass: KubeObject): boolean {
  return DEFAULT_CLASS_ANNOTATIONS.some((key) => annotationOf(storageClass, key) === 'true');
}

/**
 * Returns the class of PVCs that name none: the newest default, and of equally old ones the first by name. A class that
 * is not applied yet will be the newest.
 * Source: https://github.com/kubernetes/kubernetes/blob/master/pkg/volume/util/storageclass.go
 */
export function findDefaultStorageClass(classes: readonly KubeObject[]): KubeObject | undefined {
  const createdAt = (one: KubeObject) => Date.parse(at(one, 'metadata', 'creationTimestamp')) || Number.MAX_VALUE;
  const byName = (a: KubeObject, b: KubeObject) => (objectNameOf(a).name < objectNameOf(b).name ? -1 : 1);
  return classes.filter(isDefaultStorageClass).sort((a, b) => createdAt(b) - createdAt(a) || byName(a, b))[0];
}

const defaultClass = memoize((inventory: Inventory) => findDefaultStorageClass(inventory.ofKind(STORAGE_CLASS)));

const volumesByClass = memoize((inventory: Inventory) =>
  groupByKeys(inventory.ofKind('PersistentVolume'), (one) => [scalarText(at(one, 'spec', 'storageClassName')) ?? '']),
);

/** Returns the volume of a claim with this spec. */
export function readClaimVolume(source: KubeObject, path: string, spec: unknown, inventory: Inventory): DataVolume {
  const name = scalarText(at(spec, 'storageClassName'));
  const storageClass = name === undefined ? defaultClass(inventory) : inventory.findByName(STORAGE_CLASS, name, source);
  const volume =
    inventory.findByName('PersistentVolume', at(spec, 'volumeName'), source) ??
    (name === undefined ? undefined : volumesByClass(inventory).get(name)?.[0]);
  const provisioner = scalarText(storageClass?.provisioner);
  const field = storageClass
    ? decidingField(storageClass, 'provisioner', provisioner)
    : decidingField(source, path, name ? `claim of class ${name}` : 'claim');
  const onNode = ['hostPath', 'local'].find((key) => at(volume, 'spec', key) !== undefined);
  if (volume && onNode) {
    return {
      storage: { value: 'node', field: decidingField(volume, `spec.${onNode}`, at(volume, 'spec', onNode, 'path')) },
      isBoundToNode: onNode === 'local',
    };
  }
  if (!volume && LOCAL_PROVISIONER.test(provisioner ?? name ?? '')) {
    return { storage: { value: 'node', field }, isBoundToNode: true };
  }
  const singleReplica = Object.entries(toLabels(storageClass?.parameters)).find(
    ([key, value]) => REPLICA_COUNT_PARAMETER.test(key) && value === '1',
  );
  if (storageClass && singleReplica) {
    return {
      storage: {
        value: 'node',
        field: decidingField(storageClass, `parameters.${singleReplica[0]}`, singleReplica[1]),
      },
      isBoundToNode: true,
    };
  }
  const shared =
    [at(spec, 'accessModes')].flat().includes('ReadWriteMany') ||
    at(volume, 'spec', 'nfs') !== undefined ||
    REGIONAL_STORAGE.test([provisioner, ...Object.values(toLabels(storageClass?.parameters))].join(' '));
  return { storage: { value: shared ? 'region' : 'zone', field }, isBoundToNode: false };
}

/** Returns the volume of an entry in a pod's `volumes`. */
export function readPodVolume(source: KubeObject, path: string, volume: Fields, inventory: Inventory): DataVolume {
  const claim = at(volume, 'persistentVolumeClaim', 'claimName');
  if (claim !== undefined) {
    return readClaimVolume(source, path, inventory.findByName('PersistentVolumeClaim', claim, source)?.spec, inventory);
  }
  const kind = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
  if (kind === 'hostPath') return unboundVolume(source, path, 'node', kind);
  if (['nfs', 'cephfs', 'azureFile', 'glusterfs'].includes(kind)) return unboundVolume(source, path, 'region', kind);
  return unboundVolume(source, path, /Disk$|BlockStore$|^(iscsi|rbd|cinder|fc)$/.test(kind) ? 'zone' : 'pod', kind);
}

/** A volume in a container. */
export interface Mount {
  readonly path: string;
  /** The folder of the volume that is mounted. Empty for the whole volume. */
  readonly subPath: string;
  readonly volume: DataVolume;
  /** The name of a durable volume, which does not depend on its name in the pod: `claim orders`. */
  readonly volumeId: string;
  /** Whether all pods of the workload mount the same folder. */
  readonly isSharedByPods: boolean;
}

/** Returns the mounts to which a container can write. */
export function writableMounts(source: KubeObject, container: Fields, inventory: Inventory): Mount[] {
  return asMaps(container.volumeMounts)
    .filter(({ readOnly }) => readOnly !== true)
    .flatMap(({ name, mountPath, subPath, subPathExpr }): Mount[] => {
      const place = {
        path: posix.join('/', scalarText(mountPath) ?? '').replace(/\/$/, ''),
        subPath: scalarText(subPath || subPathExpr) ?? '',
      };
      const template = claimTemplatesOf(source).find((one) => at(one, 'metadata', 'name') === name);
      if (template) {
        const legacy = at(template, 'metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class');
        const volume = readClaimVolume(
          source,
          `spec.volumeClaimTemplates[${scalarText(name)}]`,
          { storageClassName: legacy, ...asMap(template.spec) },
          inventory,
        );
        return [{ ...place, volume, volumeId: `claim template ${scalarText(name)}`, isSharedByPods: false }];
      }
      const entry = asMaps(podSpecOf(source).volumes).find((one) => one.name === name);
      if (!entry) return [];
      const volume = readPodVolume(source, `spec.template.spec.volumes[${scalarText(name)}]`, entry, inventory);
      return [
        {
          ...place,
          volume,
          volumeId: volumeIdentity(entry),
          isSharedByPods: entry.hostPath === undefined && !subPathExpr,
        },
      ];
    });
}

function volumeIdentity(volume: Fields): string {
  const [kind = 'emptyDir', fields] = Object.entries(volume).find(([key]) => key !== 'name') ?? [];
  const names = ['claimName', 'server', 'path', 'pdName', 'volumeID', 'diskName', 'shareName', 'image'].flatMap(
    (key) => scalarText(at(fields, key)) ?? [],
  );
  return [kind === 'persistentVolumeClaim' ? 'claim' : kind, ...names].join(' ');
}

export function isDurable({ volume }: Mount): boolean {
  return volume.storage.value !== 'pod';
}

/**
 * Returns the mount that probably holds the data of a container: the most durable one, and of those one with "data" in
 * its name.
 */
export function likelyDataMount(mounts: readonly Mount[]): Mount | undefined {
  const candidates = mounts.filter(({ path }) => !NON_DATA_PATH.test(path));
  const durable = candidates.filter(isDurable);
  const findNamedData = (some: readonly Mount[]) =>
    some.find(({ path, volume }) => /data/.test(path + volume.storage.field.path));
  return findNamedData(durable) ?? durable[0] ?? findNamedData(candidates);
}
