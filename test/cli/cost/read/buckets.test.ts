import { KubeObject } from '../../../../src/core/manifests/kube-object';
import { resource } from '../../model/manifests';
import { claim, inEmptyFolder, itemOf } from '../command';

inEmptyFolder();

const uploads = (spec: object) => resource('v1/PersistentVolumeClaim', 'uploads', claim('2000Gi', spec));
const volume = (driver: string, spec: object = {}) =>
  resource('v1/PersistentVolume', 'v', { csi: { driver }, ...spec });
const storageClass = (name: string, provisioner: string) => ({
  ...resource('storage.k8s.io/v1/StorageClass', name, undefined),
  provisioner,
});

test.each<[string, ...KubeObject[]]>([
  ['a volume of S3', uploads({ volumeName: 'v' }), volume('s3.csi.aws.com')],
  [
    'a reserved volume of Cloud Storage',
    uploads({}),
    volume('gcsfuse.csi.storage.gke.io', { claimRef: { name: 'uploads' } }),
  ],
  [
    'the class of a volume of rclone',
    uploads({ storageClassName: 'a' }),
    volume('csi-rclone', { storageClassName: 'a' }),
  ],
  ['a class of Azure Blob Storage', uploads({ storageClassName: 'a' }), storageClass('a', 'blob.csi.azure.com')],
  ['a class that AKS has', uploads({ storageClassName: 'azureblob-fuse-premium' })],
])('the size of a claim with %s is not priced', (_, ...objects) => {
  const item = itemOf(objects);
  expect(item.quantities.volumes).toBeNull();
  expect(JSON.stringify(item.notCounted)).toContain('mounted buckets');
});

test('a disk is priced, although its class has the name of a bucket', () => {
  const objects = [uploads({ storageClassName: 's3-cache' }), storageClass('s3-cache', 'ebs.csi.aws.com')];
  expect(itemOf(objects).quantities.volumes).toBe(2000);
});
