/*
 * Generates the Applications of an ApplicationSet from lists, folders and files, and from matrices of these.
 * Source: Argo CD 3.2, applicationset/generators/ and applicationset/utils/utils.go
 */

import { posix } from 'path';
import { FolderIndex } from './folders';
import { nonEmptyString } from './owner';
import { fillTemplate, normalizedName, NotEvaluableError } from './template';
import { mergeHelmValues } from './values';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { readYaml } from '../../../core/manifests/read/yaml';
import { at, Fields, isMap, asMap, asMaps } from '../../../core/manifests/value';
import { globMatcher } from '../../../core/props/glob';
import { readTextFile } from '../file-cache';

export const RESOURCES_FINALIZER = 'resources-finalizer.argocd.argoproj.io';
const MAX_APPLICATIONS = 5000;

/**
 * Returns the Applications of a set, or undefined if that needs a cluster, a network, or Go template features that
 * `template.ts` does not support.
 */
export function generateApplications(set: KubeObject, folders: FolderIndex): KubeObject[] | undefined {
  const spec = asMap(set.spec);
  if (spec.templatePatch) return undefined;
  const isGoTemplate = spec.goTemplate === true;
  try {
    return asMaps(spec.generators).flatMap((generator) => {
      const template = mergeHelmValues(asMap(spec.template), asMap(at(Object.values(generator)[0], 'template')));
      return generatorParameters(generator, isGoTemplate, folders).map((one) =>
        buildApplication(fillTemplate(template, one, isGoTemplate), set),
      );
    });
  } catch (error) {
    if (error instanceof NotEvaluableError) return undefined;
    throw error;
  }
}

/** Returns the paths that the git generators of a set select, at any depth. */
export function selectedPaths(generators: unknown, folders: FolderIndex): string[] {
  return asMaps(generators).flatMap(({ git, matrix, merge }) =>
    isMap(git) ? [...selectGitPaths(git, folders).keys()] : selectedPaths(at(matrix ?? merge, 'generators'), folders),
  );
}

function buildApplication({ metadata, spec }: Fields, set: KubeObject): KubeObject {
  if (nonEmptyString(at(metadata, 'name')) === undefined) throw new NotEvaluableError();
  const preserves = at(set, 'spec', 'syncPolicy', 'preserveResourcesOnDeletion') === true;
  const hasFinalizers = Array.isArray(metadata.finalizers) && metadata.finalizers.length > 0;
  const finalizers = preserves || hasFinalizers ? metadata.finalizers : [RESOURCES_FINALIZER];
  return {
    apiVersion: set.apiVersion,
    kind: 'Application',
    metadata: { ...metadata, namespace: objectNameOf(set).namespace, finalizers },
    spec,
  };
}

function generatorParameters(
  { list, git, matrix, selector }: Fields,
  isGoTemplate: boolean,
  folders: FolderIndex,
): Fields[] {
  if (selector) throw new NotEvaluableError();
  if (isMap(list) && !list.elementsYaml) return asMaps(list.elements);
  if (isMap(git)) return gitParameters(git, isGoTemplate, folders);
  const [first, second] = asMaps(at(matrix, 'generators'));
  if (!second) throw new NotEvaluableError();
  const combined: Fields[] = [];
  for (const outer of generatorParameters(first, isGoTemplate, folders)) {
    const inner = generatorParameters(fillTemplate(second, outer, isGoTemplate), isGoTemplate, folders);
    combined.push(...inner.map((one) => mergeHelmValues(one, outer)));
    if (combined.length > MAX_APPLICATIONS) throw new NotEvaluableError();
  }
  return combined;
}

/** Returns the local paths that a git generator selects, by their paths in the repository. */
function selectGitPaths(git: Fields, folders: FolderIndex): Map<string, string> {
  const type = git.directories ? 'folders' : 'files';
  const items = asMaps(git.directories ?? git.files);
  // unless it is configured otherwise, Argo CD leaves the patterns of files to git, whose * matches a slash
  const tests = (excludes: boolean) =>
    items
      .filter(({ exclude }) => (exclude === true) === excludes)
      .map(({ path }) => globMatcher(path, type === 'files'));
  const [included, excluded] = [tests(false), tests(true)];
  const isSelected = (path: string) => included.some((test) => test(path)) && !excluded.some((test) => test(path));
  return folders.matchingPaths(type, git.repoURL, isSelected);
}

function gitParameters(git: Fields, isGoTemplate: boolean, folders: FolderIndex): Fields[] {
  const paths = [...selectGitPaths(git, folders)];
  if (paths.length === 0 && !folders.isOwnRepository(git.repoURL)) throw new NotEvaluableError();
  const prefix = nonEmptyString(git.pathParamPrefix);
  return paths.flatMap(([path, localPath]) => {
    const pathValues = git.directories
      ? pathParameters(path, undefined, isGoTemplate)
      : pathParameters(posix.dirname(path), posix.basename(path), isGoTemplate);
    return (git.directories ? [{}] : readParameterFile(localPath)).map((content) => {
      const parameters = { ...content, ...(prefix === undefined ? pathValues : { [prefix]: pathValues }) };
      return git.values ? { ...parameters, values: fillTemplate(git.values, parameters, isGoTemplate) } : parameters;
    });
  });
}

function readParameterFile(file: string): Fields[] {
  const [document] = readYaml(readTextFile(file));
  if (document?.error) throw new NotEvaluableError();
  return asMaps([document?.value ?? {}].flat());
}

function pathParameters(folder: string, filename: string | undefined, isGoTemplate: boolean): Fields {
  const [basename, segments] = [posix.basename(folder), folder.split('/')];
  const names: Fields = { basename, basenameNormalized: normalizedName(basename) };
  if (filename !== undefined) Object.assign(names, { filename, filenameNormalized: normalizedName(filename) });
  if (isGoTemplate) return { path: { path: folder, segments, ...names } };
  return Object.fromEntries([
    ['path', folder],
    ...Object.entries(names).map(([key, name]) => [`path.${key}`, name]),
    ...segments.map((segment, i) => [`path[${i}]`, segment]),
  ]);
}
