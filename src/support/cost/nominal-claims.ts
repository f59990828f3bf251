/*
 * Finds the claims that mount a bucket or an existing share. Kubernetes demands a size for them, which is neither
 * reserved nor billed.
 */

import { CostGap } from './model';
import { annotationOf, KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { at, scalarText } from '../../core/manifests/value';
import { Inventory } from '../model/read/inventory';

/**
 * The CSI drivers for S3, Cloud Storage, Azure Blob Storage, Alibaba's OSS and rclone, and the usual names of their
 * classes.
 */
const BUCKET_DRIVERS = /(^|[.-])(s3|gcs|blob)([.-]|$)|s3fs|gcs-?fuse|azureblob|blobfuse|ossplugin|rclone/;

/** The drivers and built-in volume types that mount a folder of a file server. */
const SHARE_DRIVERS = /(^|[.-])(nfs|smb|efs|fsx|file|filestore|cephfs)\./;
const SHARE_TYPES = ['nfs', 'cephfs', 'azureFile', 'glusterfs'];

const BUCKET_GAP: CostGap = {
  kind: 'volumes',
  what: 'mounted buckets',
  next: 'look up the size of their data, because the size of the PVC has no effect',
};
const SHARE_GAP: CostGap = {
  kind: 'volumes',
  what: 'existing file shares',
  next: 'add the price of each share once, because the size of the PVC has no effect',
};

/** Returns the gap for a PVC whose size says nothing of its cost. */
export function findNominalClaimGap(claim: KubeObject, inventory: Inventory): CostGap | undefined {
  if (isBucketClaim(claim, inventory)) return BUCKET_GAP;
  return mountsExistingShare(claim, inventory) ? SHARE_GAP : undefined;
}

/** Whether a PVC binds a share that no provisioner has created for it. Any number of PVCs may mount the same one. */
function mountsExistingShare(claim: KubeObject, inventory: Inventory): boolean {
  const volume = findBoundVolume(claim, inventory);
  if (!volume) {
    const isShared = [at(claim, 'spec', 'accessModes')].flat().includes('ReadWriteMany');
    return isShared && at(claim, 'spec', 'storageClassName') === '';
  }
  if (annotationOf(volume, 'pv.kubernetes.io/provisioned-by') !== undefined) return false;
  return (
    SHARE_TYPES.some((type) => at(volume, 'spec', type) !== undefined) ||
    SHARE_DRIVERS.test(scalarText(at(volume, 'spec', 'csi', 'driver')) ?? '')
  );
}

/**
 * Whether a PVC mounts a bucket, judging by the driver of its volume, else by the provisioner of its StorageClass, else
 * by the name of the class.
 */
function isBucketClaim(claim: KubeObject, inventory: Inventory): boolean {
  const className = scalarText(at(claim, 'spec', 'storageClassName'));
  const volume = findBoundVolume(claim, inventory);
  const storageClass = inventory.findByName('storage.k8s.io/StorageClass', className, claim);
  const driver = volume ? at(volume, 'spec', 'csi', 'driver') : (storageClass?.provisioner ?? className);
  return BUCKET_DRIVERS.test(scalarText(driver) ?? '');
}

/**
 * Finds the PersistentVolume of a PVC: the PVC names the volume, or the volume names the PVC, or both have a class
 * without a provisioner.
 */
function findBoundVolume(claim: KubeObject, inventory: Inventory): KubeObject | undefined {
  const { volumeName, storageClassName } = claim.spec ?? {};
  if (volumeName !== undefined) return inventory.findByName('PersistentVolume', volumeName, claim);
  const volumes = inventory.ofKind('PersistentVolume');
  const reserved = volumes.find((volume) => at(volume, 'spec', 'claimRef', 'name') === objectNameOf(claim).name);
  const isFree = (volume: KubeObject) => at(volume, 'spec', 'claimRef') === undefined;
  return (
    reserved ??
    volumes.find((one) => storageClassName && isFree(one) && at(one, 'spec', 'storageClassName') === storageClassName)
  );
}
