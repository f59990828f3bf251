import { containersOf, describeExamplesOn, fieldsNamed, sumOf } from './examples';
import { Platform } from '../../../src';
import { parseQuantity } from '../../../src/render/builtin/quantity';

/** The volumes that the constraint restricted-v2 allows. */
const VOLUMES = ['configMap', 'downwardAPI', 'emptyDir', 'persistentVolumeClaim', 'projected', 'secret'];
/**
 * The resources of Kubernetes on which the library's Roles give rights that the role `admin` has too. Its holder can
 * grant no others.
 */
const OF_ADMIN = [
  'configmaps',
  'cronjobs',
  'deployments',
  'events',
  'jobs',
  'leases',
  'namespaces',
  'persistentvolumeclaims',
  'pods',
  'pods/log',
  'secrets',
  'services',
  'statefulsets',
];
const DISK = 'ephemeral-storage';

describeExamplesOn('on OpenShift, with a quota', Platform.openShift({ containerLimits: {} }), ({ manifests, pods }) => {
  test('names no user, group or SELinux level', () => {
    expect(fieldsNamed(/^(runAsUser|runAsGroup|fsGroup|seLinuxOptions|postgres[UG]ID)$/, [manifests, pods])).toEqual(
      [],
    );
  });

  test('has only volumes that restricted-v2 allows', () => {
    for (const { owner, spec } of pods) {
      // docs/platforms.md asks to check that the cluster allows the volume of a drill
      const allowed = ['name', ...VOLUMES, ...(owner.endsWith('-drill') ? ['ephemeral'] : [])];
      const types: string[] = (spec.volumes ?? []).flatMap(Object.keys);
      expect(types.filter((type) => !allowed.includes(type))).toEqual([]);
    }
  });

  test('has only Roles that the admin of a namespace can create, except the one that docs/platforms.md names', () => {
    const rules = manifests
      .filter(({ kind }) => kind === 'Role')
      .flatMap((role) => role.rules)
      .filter(({ apiGroups: [group] }) => !/\.(com|io)$/.test(group));
    expect(
      rules
        .flatMap(({ resources }) => resources)
        .filter((resource) => ![...OF_ADMIN, 'deployments/finalizers'].includes(resource)),
    ).toEqual([]);
  });

  test('has a CPU limit and ephemeral storage in all resources of containers, and no request above a limit', () => {
    const sized = fieldsNamed(/^resources$|Resources$/, manifests).filter(({ limits }) => limits?.memory !== undefined);
    for (const { limits, requests } of sized) {
      for (const resource of ['cpu', DISK]) {
        expect(parseQuantity(limits[resource])).toBeGreaterThanOrEqual(parseQuantity(requests[resource])!);
      }
    }
  });

  test('leaves no container without resources, except those that Flink and Spark size', () => {
    const bare = pods
      .flatMap(containersOf)
      .filter(
        ({ name, resources }) =>
          !resources?.limits?.cpu && !/^(flink-main-container|spark-kubernetes-.*|executor)$/.test(name),
      );
    expect(bare.map(({ name }) => name)).toEqual([]);
  });

  test('has a CPU limit for the pods that Flink and Spark size', () => {
    for (const { kind, spec } of manifests) {
      if (kind === 'FlinkDeployment') {
        expect([spec.jobManager, spec.taskManager].map(({ resource }) => resource.ephemeralStorage)).not.toContain(
          undefined,
        );
      }
      if (kind.endsWith('SparkApplication')) expect(fieldsNamed(/^coreLimit$/, spec)).toHaveLength(2);
    }
    const drivers = pods.map(({ spec }) => spec.containers[0]).filter(({ name }) => name === 'driver');
    for (const { command } of drivers) {
      expect(command).toContainEqual(expect.stringContaining('spark.kubernetes.executor.limit.cores='));
    }
  });

  test('evicts no pod whose temporary volumes stay within their sizes', () => {
    for (const { owner, spec } of pods.filter((pod) => pod.spec.containers[0].resources)) {
      const volumes = sumOf(
        (spec.volumes ?? []).map(({ emptyDir }: any) => (emptyDir?.medium === 'Memory' ? 0 : emptyDir?.sizeLimit)),
      );
      expect([owner, sumOf(spec.containers.map(({ resources }: any) => resources.limits[DISK])) > volumes]).toEqual([
        owner,
        true,
      ]);
    }
  });
});
