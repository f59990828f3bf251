/*
 * The sources of a Kustomization and of a HelmRelease.
 * Sources: https://github.com/fluxcd/pkg/blob/main/kustomize/kustomize_generator.go and chartutil/values.go;
 * https://github.com/fluxcd/helm-controller/blob/main/api/v2/helmrelease_types.go
 */

import { join, posix } from 'path';
import { FolderIndex, relativePosixPath, PathReference } from './folders';
import { nonEmptyString } from './owner';
import { HelmSource, OwnerSource, OwnerContext, UNKNOWN_SOURCE } from './source';
import { mapStrings } from './template';
import {
  findValuesError,
  mergeHelmValues,
  ParsedValues,
  readValuesField,
  readValuesFile,
  withHelmValue,
} from './values';
import { stringifyJson } from '../../../core/manifests/json-text';
import { annotationOf, KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { readYaml } from '../../../core/manifests/read/yaml';
import { at, Fields, asMap, asMaps } from '../../../core/manifests/value';
import { CHART_FILE_NAME, readChartMetadata } from '../chart-files';
import { KUSTOMIZATION_NAMES } from '../kustomization';
import { changesNothing } from '../overlay';
import { chartInRegistry, chartInRepository, RemoteChart } from '../remote-chart';

/** The GitRepository that `flux bootstrap` creates for the repository itself. */
const BOOTSTRAP_REPOSITORY = 'flux-system';

/** Returns the Secret or ConfigMap with which an owner reaches another cluster. */
export function findKubeConfigName({ spec }: KubeObject): string | undefined {
  return nonEmptyString(at(spec, 'kubeConfig', 'secretRef', 'name') ?? at(spec, 'kubeConfig', 'configMapRef', 'name'));
}

/** Returns the references to the objects with an owner's variables, values and chart. */
export function requiredReferences({ spec }: KubeObject): Fields[] {
  const chartSource = at(spec, 'chartRef') ?? at(spec, 'chart', 'spec', 'sourceRef');
  return asMaps([at(spec, 'postBuild', 'substituteFrom'), at(spec, 'valuesFrom'), chartSource].flat());
}

function findReferenced(reference: unknown, from: KubeObject, { find }: OwnerContext): KubeObject | undefined {
  const { kind, name, namespace } = asMap(reference);
  return find(String(kind), nonEmptyString(namespace) ?? objectNameOf(from).namespace, name);
}

export function kustomizationPath(kustomization: KubeObject, context: OwnerContext): PathReference {
  const repository = findReferenced(at(kustomization, 'spec', 'sourceRef'), kustomization, context);
  const url = repository?.kind === 'GitRepository' ? at(repository, 'spec', 'url') : undefined;
  return { url, path: at(kustomization, 'spec', 'path') };
}

export function kustomizationSource(kustomization: KubeObject, context: OwnerContext): OwnerSource {
  const { folders } = context;
  const spec = asMap(kustomization.spec);
  const reference = kustomizationPath(kustomization, context);
  const folder = folders.findFolder(
    reference,
    folders.isOwnRepository(reference.url) || at(spec, 'sourceRef', 'name') === BOOTSTRAP_REPOSITORY,
  );
  if (folder === undefined) return UNKNOWN_SOURCE;
  const variables = readPostBuildVariables(kustomization, context);
  const postProcess = (object: KubeObject) =>
    withMetadata(substituteVariables(object, variables), asMap(spec.commonMetadata));
  const { targetNamespace: namespace, namePrefix, nameSuffix } = spec;
  const overlay = {
    resources: resourcesIn(folder, folders),
    components: [spec.components ?? []].flat().map((component) => join(folder, String(component))),
    fields: { namespace, namePrefix, nameSuffix, ...patchesOf(spec) },
  };
  if (changesNothing(overlay) && overlay.resources.every((resource) => folders.hasFile(resource))) {
    return { type: 'manifests', folder, files: overlay.resources, postProcess };
  }
  // an object may turn the substitution off
  const substitute = (text: string) => `${text}\n${expandVariables(text, variables)}`;
  return { type: 'kustomization', folder, overlay, postProcess, substitute };
}

/**
 * Returns the resources that Flux builds for a folder: the folder itself if it has a kustomization, otherwise all YAML
 * files and the subfolders that have one.
 */
function resourcesIn(folder: string, folders: FolderIndex): string[] {
  const hasKustomization = (path: string) => KUSTOMIZATION_NAMES.some((name) => folders.hasFile(join(path, name)));
  const resources = folders.filesBelow(folder).flatMap((file) => {
    const steps = relativePosixPath(folder, file).split('/');
    const above = steps.map((_, i) => join(folder, ...steps.slice(0, i)));
    return above.find(hasKustomization) ?? (/\.ya?ml$/.test(file) ? file : []);
  });
  return [...new Set(resources)];
}

/**
 * Returns the patches and images of a Kustomization or a post renderer, with those in the fields of former versions.
 */
function patchesOf({ patches, patchesStrategicMerge, patchesJson6902, images }: Fields): Fields {
  return {
    images,
    patches: [
      ...asMaps(patches),
      ...asMaps(patchesStrategicMerge).map((patch) => ({ patch: stringifyJson(patch) })),
      ...asMaps(patchesJson6902).map(({ patch, target }) => ({ patch: stringifyJson(patch ?? []), target })),
    ],
  };
}

function withMetadata(object: KubeObject, { labels, annotations }: Fields): KubeObject {
  const metadata = { ...(labels && { labels }), ...(annotations && { annotations }) };
  return { ...object, metadata: mergeHelmValues(asMap(object.metadata), metadata) };
}

function readPostBuildVariables(kustomization: KubeObject, context: OwnerContext): Variables {
  const { substitute, substituteFrom } = asMap(at(kustomization, 'spec', 'postBuild'));
  const values = new Map<string, string | undefined>();
  const add = (data: unknown, isSecret: boolean) => {
    for (const [name, value] of Object.entries(asMap(data))) {
      values.set(name, isSecret ? undefined : String(value).replaceAll('\n', ''));
    }
  };
  const holders = asMaps(substituteFrom).map((reference) => findReferenced(reference, kustomization, context));
  for (const holder of holders) {
    add({ ...asMap(holder?.data), ...asMap(holder?.stringData) }, holder?.kind === 'Secret');
  }
  add(substitute, false);
  return { values, areComplete: !holders.includes(undefined) };
}

/** Returns the name of the release of a HelmRelease, its namespace, and the namespace of Helm's record. */
export function releaseTargetOf(helmRelease: KubeObject): { name: string; namespace?: string; storage?: string } {
  const { name, namespace } = objectNameOf(helmRelease);
  const spec = asMap(helmRelease.spec);
  const target = nonEmptyString(spec.targetNamespace);
  return {
    name: nonEmptyString(spec.releaseName) ?? (target === undefined ? name : `${target}-${name}`),
    namespace: target ?? namespace,
    storage: nonEmptyString(spec.storageNamespace) ?? namespace,
  };
}

export function releaseSource(helmRelease: KubeObject, context: OwnerContext): HelmSource {
  const spec = asMap(helmRelease.spec);
  const { chart, url, valuesFiles, ...remote } = readChartReference(helmRelease, context);
  const { folders } = context;
  const found = url === undefined ? undefined : folders.findFolder({ url, path: chart });
  const folder = found !== undefined && folders.hasFile(join(found, CHART_FILE_NAME)) ? found : undefined;
  const files = [valuesFiles ?? []].flat().map((path) => folder && folders.findFile({ url, path }));
  const valueFiles = files.filter((file) => file !== undefined);
  const fileValues = valueFiles.map(readValuesFile);
  const { unread, ...objectValues } = readReleaseValues(helmRelease, context);
  const values = mergeHelmValues(...[...fileValues, objectValues].map((layer) => layer.values ?? {}));
  const { name, namespace } = releaseTargetOf(helmRelease);
  return {
    type: 'chart',
    folder,
    namespace,
    release: {
      ...remote,
      chart: posix.basename(chart),
      ...(folder && readChartMetadata(folder)),
      name,
      namespace,
      values,
      skipsCrds: at(spec, 'install', 'crds') === 'Skip',
    },
    valueFiles,
    valuesError: findValuesError([...fileValues, objectValues]),
    lacksValues: unread.length > 0 || valueFiles.length < files.length || fileValues.some((layer) => !layer.values),
    keepsCrds: true,
    postRenderers: asMaps(spec.postRenderers).map(({ kustomize }) => patchesOf(asMap(kustomize))),
    writeValuesIntoOwner: (merged) =>
      Object.assign(spec, { values: merged, valuesFrom: unread.length > 0 ? unread : undefined }),
  };
}

interface ChartReference extends RemoteChart {
  /** The address of a git repository, or an empty text if it is not known. Undefined for a packaged chart. */
  readonly url?: string;
  readonly valuesFiles?: unknown;
}

function readChartReference(helmRelease: KubeObject, context: OwnerContext): ChartReference {
  const { chart: template, chartRef } = asMap(helmRelease.spec);
  const holder = chartRef ? findReferenced(chartRef, helmRelease, context) : undefined;
  const spec = asMap(at(holder ?? template, 'spec'));
  if (holder?.kind === 'OCIRepository') {
    const [tag, digest] = nonEmptyString(at(spec, 'ref', 'tag'))?.split('@') ?? [];
    return {
      ...chartInRegistry(String(spec.url)),
      version: nonEmptyString(at(spec, 'ref', 'semver')) ?? tag,
      digest: nonEmptyString(at(spec, 'ref', 'digest')) ?? digest,
    };
  }
  const isInGit = at(spec, 'sourceRef', 'kind') === 'GitRepository';
  const source = findReferenced(spec.sourceRef, holder ?? helmRelease, context);
  const url = nonEmptyString(at(source, 'spec', 'url'));
  const chart = nonEmptyString(spec.chart ?? at(chartRef, 'name')) ?? '';
  return {
    chart,
    ...(source?.kind === 'HelmRepository' && url !== undefined && chartInRepository(url, chart)),
    version: nonEmptyString(spec.version),
    url: isInGit ? (url ?? '') : undefined,
    valuesFiles: spec.valuesFiles,
  };
}

/**
 * Returns the values of a HelmRelease and its ConfigMaps, and the references that were not read. Those of Secrets must
 * not reach the output.
 */
function readReleaseValues(helmRelease: KubeObject, context: OwnerContext): ParsedValues & { unread: Fields[] } {
  const unread: Fields[] = [];
  let values: Fields = {};
  for (const reference of asMaps(at(helmRelease, 'spec', 'valuesFrom'))) {
    const configMap = reference.kind === 'ConfigMap' ? findReferenced(reference, helmRelease, context) : undefined;
    const key = nonEmptyString(reference.valuesKey) ?? 'values.yaml';
    const text = nonEmptyString(at(configMap, 'data', key));
    if (text !== undefined && reference.targetPath) {
      values = withHelmValue(values, String(reference.targetPath), text);
      continue;
    }
    const layer = configMap && text !== undefined ? readValuesField(configMap, key, text, 'text') : {};
    // a variable from a Secret may complete it
    if (layer.error && !text?.includes('${')) return { error: layer.error, unread };
    if (layer.values) values = mergeHelmValues(values, layer.values);
    else unread.push(reference);
  }
  const inline = at(helmRelease, 'spec', 'values');
  if (typeof inline === 'string' && inline.includes('${')) return { values, unread };
  const own = readValuesField(helmRelease, 'spec.values', inline, 'map');
  return { ...own, values: mergeHelmValues(values, own.values ?? {}), unread };
}

interface Variables {
  /** The value is undefined for the key of a Secret, which must not reach the output. */
  readonly values: ReadonlyMap<string, string | undefined>;
  /** Whether all ConfigMaps and Secrets were found, so that other variables are empty. */
  readonly areComplete: boolean;
}

const SUBSTITUTE_ANNOTATION = 'kustomize.toolkit.fluxcd.io/substitute';
const VARIABLE = /\$\$|\$\{([A-Za-z_]\w*)(?::?[=-]((?:[^{}]|\$\{\w+\})*))?\}/g;
/** Texts that YAML writes in quotes or as a block. */
const QUOTED = /\n|: | #|^[\s"'[{*&!|>%@`#]|[\s:]$/;

/**
 * Substitutes the variables of `postBuild`. A variable whose value is not in the repository stays as it is written.
 * Source: https://github.com/fluxcd/pkg/blob/main/kustomize/kustomize_varsub.go
 */
function substituteVariables(object: KubeObject, variables: Variables): KubeObject {
  const isDisabled = [annotationOf(object, SUBSTITUTE_ANNOTATION), labelOf(object, SUBSTITUTE_ANNOTATION)].includes(
    'disabled',
  );
  if (isDisabled || variables.values.size === 0) return object;
  const result = mapStrings(object, (text) => {
    const replaced = expandVariables(text, variables);
    return replaced === text || QUOTED.test(text) ? replaced : parseYamlValue(replaced);
  });
  return { ...result, apiVersion: String(result.apiVersion), kind: String(result.kind) };
}

function expandVariables(text: string, variables: Variables): string {
  const { values, areComplete } = variables;
  return text.replace(VARIABLE, (placeholder, name?: string, fallback: string = '') => {
    if (name === undefined) return '$';
    const isKnown = values.has(name) ? values.get(name) !== undefined : areComplete;
    return isKnown ? values.get(name) || expandVariables(fallback, variables) : placeholder;
  });
}

/** Flux substitutes in the YAML of an object, so `${replicas}` becomes a number. */
function parseYamlValue(text: string): unknown {
  const [{ value, error }] = readYaml(`value: ${text}\n`);
  return error ? text : (at(value, 'value') ?? null);
}
