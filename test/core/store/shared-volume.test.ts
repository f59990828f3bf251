import { Size } from 'cdk8s';
import { ClaimAccess } from '../../../src/core/plan';
import { SharedVolume } from '../../../src/core/store';

test('an existing volume is for many nodes by default', () => {
  expect(SharedVolume.existing('datasets').toRequest()).toEqual({
    volume: { claimName: 'datasets', access: 'many-nodes' },
  });
  expect(SharedVolume.existing('disk', { access: ClaimAccess.ONE_NODE }).toRequest().volume?.access).toBe('one-node');
});

test('a new volume has a size', () => {
  expect(SharedVolume.create(Size.gibibytes(2), { storageClass: 'azurefile-csi-premium' }).toRequest()).toEqual({
    volume: { access: 'many-nodes', bytes: 2 * 2 ** 30, storageClass: 'azurefile-csi-premium' },
  });
});

test.each<[string, () => unknown, string]>([
  ['a claim with capital letters', () => SharedVolume.existing('Data'), "SharedVolume.existing: claimName: got 'Data'"],
  ['a claim without a name', () => SharedVolume.existing(undefined as any), 'claimName: got nothing'],
  [
    'the name of an access mode in Kubernetes',
    () => SharedVolume.existing('data', { access: 'ReadWriteMany' as any }),
    "access: got 'ReadWriteMany', expected ClaimAccess.ONE_NODE, MANY_NODES or MANY_READERS",
  ],
  [
    'a size of 0',
    () => SharedVolume.create(Size.kibibytes(0)),
    'SharedVolume.create: size: got 0 bytes, expected 1 MiB or more',
  ],
  [
    'a size that is a number',
    () => SharedVolume.create(5 as any),
    'SharedVolume.create: size: got 5, expected a value such as Size.gibibytes(5)',
  ],
  [
    'a storage class with a space',
    () => SharedVolume.create(Size.gibibytes(1), { storageClass: 'azure files' }),
    "storageClass: got 'azure files'",
  ],
])('%s is refused', (_, act, text) => {
  expect(act).toThrow(text);
});
