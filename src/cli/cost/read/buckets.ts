/*
 * Finds the claims that mount a bucket. Kubernetes demands a size for them, which is neither reserved nor billed.
 */

import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at, scalarText } from '../../../core/manifests/value';
import { Inventory } from '../../model/read/inventory';

/**
 * The CSI drivers for S3, Cloud Storage, Azure Blob Storage, Alibaba's OSS and rclone, and the usual names of their
 * classes.
 */
const BUCKET_DRIVERS = /(^|[.-])(s3|gcs|blob)([.-]|$)|s3fs|gcs-?fuse|azureblob|blobfuse|ossplugin|rclone/;

/**
 * Whether a PVC mounts a bucket, judging by the driver of its volume, else by the provisioner of its StorageClass, else
 * by the name of the class.
 */
export function isBucketClaim(claim: KubeObject, inventory: Inventory): boolean {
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
