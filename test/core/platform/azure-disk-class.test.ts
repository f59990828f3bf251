import { App, Chart, Testing } from 'cdk8s';
import { AzureDiskClass } from '../../../src';

test('AzureDiskClass renders a StorageClass for disks in a single zone, without a namespace', () => {
  const chart = new Chart(new App(), 'c', { namespace: 'orders' });
  expect(new AzureDiskClass(chart, 'premium-lrs').className).toBe('premium-lrs');
  expect(Testing.synth(chart)).toEqual([
    {
      apiVersion: 'storage.k8s.io/v1',
      kind: 'StorageClass',
      metadata: { name: 'premium-lrs' },
      allowVolumeExpansion: true,
      parameters: { skuName: 'Premium_LRS' },
      provisioner: 'disk.csi.azure.com',
      reclaimPolicy: 'Delete',
      volumeBindingMode: 'WaitForFirstConsumer',
    },
  ]);
});
