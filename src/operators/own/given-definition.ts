import { ResourceScope } from './custom-resource';
import { Resource } from './definition';
import { fromOpenApi } from './from-open-api';
import { KubeObject } from '../../core/manifests/kube-object';
import { readFolder } from '../../core/manifests/read/folder';
import { readManifests } from '../../core/manifests/read/manifests';
import { wrong } from '../../core/manifests/read/usage-error';
import { at, mapOf, mapsOf } from '../../core/manifests/value';
import { normalized } from '../vendor/normalize';

/**
 * Reads custom resources from files with CustomResourceDefinitions. Other objects in the files are ignored.
 * @param use the prop or argument that contains the paths, for error messages
 */
export function readDefinitions(places: string[], use: string): Resource[] {
  const found = readManifests(places.flatMap((place) => readFolder(place, use))).objects.filter(
    ({ apiVersion, kind }) => kind === 'CustomResourceDefinition' && apiVersion === 'apiextensions.k8s.io/v1',
  );
  return found.length > 0
    ? found.map(resourceFrom)
    : wrong(
        places.join(', ') || 'cdk8s-data',
        use,
        'no CustomResourceDefinition',
        'one or more of apiextensions.k8s.io/v1',
        'name the files that cdk8s synth or controller-gen wrote',
      );
}

function resourceFrom(definition: KubeObject): Resource {
  const { group, names, scope, versions } = mapOf(definition.spec);
  const {
    kind,
    listKind = `${kind}List`,
    plural,
    singular = String(kind).toLowerCase(),
    shortNames = [],
    categories = [],
  } = mapOf(names);
  return {
    group,
    kind,
    listKind,
    plural,
    singular,
    shortNames,
    categories,
    scope: scope === ResourceScope.CLUSTER ? ResourceScope.CLUSTER : ResourceScope.NAMESPACED,
    converts: at(definition, 'spec', 'conversion', 'strategy') === 'Webhook',
    given: normalized(definition),
    versions: mapsOf(versions).map((version) => {
      const { properties, required = [] } = mapOf(at(version, 'schema', 'openAPIV3Schema'));
      const spec = fromOpenApi(mapOf(properties).spec, !required.includes('spec'));
      return {
        declared: { name: version.name, spec, scale: at(version, 'subresources', 'scale') },
        name: version.name,
        served: version.served === true,
        storage: version.storage === true,
        spec,
        status: fromOpenApi(mapOf(properties).status, true),
        columns: [],
      };
    }),
  };
}
