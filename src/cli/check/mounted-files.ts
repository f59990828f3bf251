import { indexed } from './once';
import { templateOf } from './workload';
import { kindOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { at, mapOf, mapsOf } from '../../core/manifests/value';

/** Returns a function that finds the files of the ConfigMaps that the pods of some objects mount. */
export function mountedFiles(all: KubeObject[]): (owners: KubeObject[]) => Record<string, string>[] {
  const keyOf = (object: KubeObject, name: unknown) => `${nameOf(object).namespace}/${name}`;
  const configMaps = indexed(
    all.filter((object) => kindOf(object) === 'ConfigMap'),
    (object) => [keyOf(object, nameOf(object).name)],
  );
  return (owners) => {
    const keys = owners.flatMap((owner) =>
      volumesOf(owner).map((volume) => keyOf(owner, at(volume, 'configMap', 'name'))),
    );
    return [...new Set(keys)]
      .flatMap((key) => configMaps.get(key) ?? [])
      .map(({ data }) => Object.fromEntries(Object.entries(mapOf(data)).map(([file, text]) => [file, String(text)])));
  };
}

/** A custom resource has a pod template for each role, such as `spec.driver.template`. */
function volumesOf(owner: KubeObject): unknown[] {
  const templates = [templateOf(owner), ...Object.values(mapOf(owner.spec)).map((role) => at(role, 'template'))];
  return templates.flatMap((template) => mapsOf(at(template, 'spec', 'volumes')));
}
