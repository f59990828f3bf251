import { resolveKubernetesMinor } from '../../../src/core/platform/kubernetes-version';

describe('a Kubernetes version', () => {
  test.each([
    ['1.27', 27],
    ['1.34', 34],
    ['v1.34', 34],
    ['1.34.2', 34],
    ['v1.34.2', 34],
    ['1.34.2-gke.1500', 34],
    ['v1.34.1-eks-abc1234', 34],
    ['v1.30.5+k3s1', 30],
  ])('%s has the minor version %i', (version, minor) => {
    expect(resolveKubernetesMinor(version, 'here')).toBe(minor);
  });

  test.each([
    ['1.36', 36],
    ['1.37', 37],
    ['1.52.0', 52],
  ])('%s is accepted, although it is newer than all known versions', (version, minor) => {
    expect(resolveKubernetesMinor(version, 'here')).toBe(minor);
  });

  test.each(['', '1', '34', '2.0', '1.x', '1.34.', '1.340', 'latest', ' 1.34'])('%j is refused', (version) => {
    expect(() => resolveKubernetesMinor(version, 'here')).toThrow(
      `here: kubernetesVersion: got '${version}', expected a Kubernetes version, major and minor\n  fix: kubernetesVersion: '1.34'`,
    );
  });

  test('1.26 is refused, because it is too old', () => {
    expect(() => resolveKubernetesMinor('1.26', 'here')).toThrow(
      "here: kubernetesVersion: got '1.26', expected 1.27 or later\n  fix: upgrade the cluster to 1.27 or later",
    );
  });

  test('1.3 is refused, because it is probably 1.30 after a conversion to a number', () => {
    expect(() => resolveKubernetesMinor('1.3', 'here')).toThrow(
      "fix: kubernetesVersion: '1.30' as text, because a number loses its last zero",
    );
  });
});
