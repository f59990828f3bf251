import { groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at, asMap, asMaps } from '../../../core/manifests/value';
import { groupByKeys } from '../diff/memoize';
import { findPodTemplate } from '../workloads/workload';

/** Returns a function that finds the files of the ConfigMaps that the pods of some objects mount. */
export function mountedFilesReader(objects: KubeObject[]): (owners: KubeObject[]) => Record<string, string>[] {
  const keyOf = (object: KubeObject, name: unknown) => `${objectNameOf(object).namespace}/${name}`;
  const configMaps = groupByKeys(
    objects.filter((object) => groupKindOf(object) === 'ConfigMap'),
    (object) => [keyOf(object, objectNameOf(object).name)],
  );
  return (owners) => {
    const keys = owners.flatMap((owner) =>
      volumesOf(owner).map((volume) => keyOf(owner, at(volume, 'configMap', 'name'))),
    );
    return [...new Set(keys)]
      .flatMap((key) => configMaps.get(key) ?? [])
      .map(({ data }) => Object.fromEntries(Object.entries(asMap(data)).map(([file, text]) => [file, String(text)])));
  };
}

/** A custom resource has a pod template for each role, such as `spec.driver.template`. */
function volumesOf(owner: KubeObject): unknown[] {
  const templates = [findPodTemplate(owner), ...Object.values(asMap(owner.spec)).map((role) => at(role, 'template'))];
  return templates.flatMap((template) => asMaps(at(template, 'spec', 'volumes')));
}
