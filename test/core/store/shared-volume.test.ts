import { Size } from 'cdk8s';
import { ClaimAccess, SharedVolume } from '../../../src';
import { warningsOf } from '../../workloads/training/declare';

test('an existing volume is for many nodes by default', () => {
  expect(SharedVolume.existing('datasets')._toRequest()).toEqual({
    volume: { claimName: 'datasets', access: 'many-nodes' },
  });
  expect(SharedVolume.existing('disk', { access: ClaimAccess.ONE_NODE })._toRequest().volume?.access).toBe('one-node');
});

test('a new volume has a size', () => {
  expect(SharedVolume.create(Size.gibibytes(2), { storageClass: 'azurefile-csi-premium' })._toRequest()).toEqual({
    volume: { access: 'many-nodes', bytes: 2 * 2 ** 30, storageClass: 'azurefile-csi-premium' },
  });
});

test.each<[string, () => unknown, string]>([
  ['a claim with capital letters', () => SharedVolume.existing('Data'), "SharedVolume.existing: claimName: got 'Data'"],
  [
    'a size of 0',
    () => SharedVolume.create(Size.kibibytes(0)),
    'SharedVolume.create: size: got 0 bytes, expected 1 MiB or more',
  ],
  [
    'a storage class with a space',
    () => SharedVolume.create(Size.gibibytes(1), { storageClass: 'azure files' }),
    "storageClass: got 'azure files'",
  ],
])('%s is refused', (_, act, text) => {
  expect(act).toThrow(text);
});

test.each<[unknown, string]>([
  ['fsx/', "got 'fsx/', expected the absolute path of a folder, without a final slash\n  fix: mountAt: '/fsx'"],
  ['/mnt//a/../b', "fix: mountAt: '/mnt/b'"],
  ['/', "fix: mountAt: '/mnt/shared'"],
  ['/usr', "a volume at /usr would hide files that the container needs\n  fix: mountAt: '/mnt/usr'"],
  ['/proc/a', 'would hide files'],
])('the mount path %j is refused', (mountAt, text) => {
  expect(() => SharedVolume.existing('team', { mountAt: mountAt as string })).toThrow(text);
  expect(() => SharedVolume.create(Size.gibibytes(1), { mountAt: mountAt as string })).toThrow(text);
});

test("a mount path below root's home gets a warning, because the user of the pods may not reach it", () => {
  const warnings = (mountAt: string) => warningsOf(() => SharedVolume.existing('team', { mountAt }));
  expect(warnings('/root/.cache')).toContain('only root may enter /root');
  expect(warnings('/opt/ml')).toBe('');
});
