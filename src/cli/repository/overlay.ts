/*
 * Builds folders and files with the fields that Argo CD or Flux adds to their kustomization.
 *
 * Argo CD and Flux edit the kustomization file instead of adding an overlay. So the names differ from those in the
 * cluster if both the owner and the kustomization have a prefix.
 */

import { writeFileSync } from 'fs';
import { dirname, join, relative, sep } from 'path';
import { hashFile, readTextFile, realPath } from './file-cache';
import { Kustomization } from './kustomization';
import { addKustomizeOrigins, filesOf, hashKustomizations, runKustomize, inInclusionOrder } from './kustomize';
import { OmissionTest, RenderFailure, parseToolOutput, RenderResult } from './rendering';
import { originsOf, setOrigins } from './source-locations';
import { hashTexts, inTemporaryFolder, ToolOutput, ToolOutputCache } from './tools';
import { stringifyJson } from '../../core/manifests/json-text';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { tryStat } from '../../core/manifests/read/folder';
import { Fields, asMaps } from '../../core/manifests/value';

export interface Overlay {
  /** Files, and folders with a kustomization. */
  readonly resources: readonly string[];
  readonly components: readonly string[];
  /** Other fields of a kustomization. Of patches, only those that are written in place are applied. */
  readonly fields: Fields;
  /** Further resources, such as the output of Helm. */
  readonly objects?: readonly KubeObject[];
}

/** Flux always builds with this option, and Argo CD if it is configured to. */
const UNRESTRICTED_LOAD_FLAGS = ['--load-restrictor', 'LoadRestrictionsNone'];

export function changesNothing({ components, fields }: Overlay): boolean {
  return components.length === 0 && Object.keys(withoutEmptyFields(fields)).length === 0;
}

function withoutEmptyFields(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => [value || []].flat().length > 0));
}

/**
 * Runs kustomize on the overlay, and returns its objects and the files that were read. `inputs`: the folders in which a
 * kustomization may read files above its own folder.
 */
export function buildOverlay(
  overlay: Overlay,
  inputs: readonly string[],
  outputs: ToolOutputCache,
  omits?: OmissionTest,
): RenderResult | RenderFailure {
  const missing = overlay.components.find((path) => !tryStat(path) || inInclusionOrder([realPath(path)]).length === 0);
  if (missing !== undefined) return { error: `the component ${relative(inputs[0], missing)} does not exist` };
  const realPaths = [...overlay.resources, ...overlay.components].map((path) => realPath(path));
  const plainFiles = realPaths.filter((path) => tryStat(path)?.isFile());
  const parts = inInclusionOrder(realPaths.filter((path) => !plainFiles.includes(path)));
  const looseFiles = [...plainFiles, ...parts.flatMap(filesOutsideFolder)];
  const error = findObstacle(overlay, parts, looseFiles, inputs);
  if (error !== undefined) return { error };

  const files = [...plainFiles, ...filesOf(parts)];
  if (omits) {
    const fields = stringifyJson(overlay.fields);
    const key = hashTexts(fields, ...files.flatMap((file) => [relative(realPaths[0], file), hashFile(file)]));
    const readText = () => [fields, ...files.map(readTextFile)].join('\n');
    if (omits(key, { isChart: false, readText })) return { objects: [], files };
  }
  const flags = looseFiles.length > 0 ? UNRESTRICTED_LOAD_FLAGS : [];
  const output = renderOverlay(overlay, realPaths, parts, plainFiles, flags, outputs);
  const parsed = parseToolOutput(output, 'kustomize');
  if ('error' in parsed) return parsed;
  const objects = parsed.map(({ object }) => object);
  const [base] = overlay.resources;
  if (base === undefined) inheritOrigins(objects, overlay.objects ?? []);
  else addKustomizeOrigins(objects, parts, plainFiles, (path) => join(base, relative(realPaths[0], path)));
  return { objects, files };
}

function filesOutsideFolder({ folder, resourceFiles, auxiliaryFiles }: Kustomization): string[] {
  return [...resourceFiles, ...auxiliaryFiles].filter((file) => !file.startsWith(`${folder}${sep}`));
}

function findObstacle(
  { fields }: Overlay,
  parts: readonly Kustomization[],
  looseFiles: readonly string[],
  inputs: readonly string[],
): string | undefined {
  if (asMaps(fields.patches).some(({ path }) => path !== undefined)) return 'one of its patches is a file';
  const allowedRoots = inputs.map((input) => `${realPath(input)}${sep}`);
  const isInside = (file: string) =>
    !file.split(sep).includes('.git') && allowedRoots.some((one) => file.startsWith(one));
  if (!looseFiles.every(isInside)) return 'its kustomization reads a file outside of the input';
  const reason = parts.find(({ obstacle }) => obstacle)?.obstacle?.reason;
  return reason && `its kustomization is not rendered, because ${reason}`;
}

function renderOverlay(
  overlay: Overlay,
  realPaths: readonly string[],
  parts: readonly Kustomization[],
  plainFiles: readonly string[],
  flags: readonly string[],
  outputs: ToolOutputCache,
): ToolOutput {
  const contentHash = hashKustomizations(parts);
  if (changesNothing(overlay) && realPaths.length === 1 && plainFiles.length === 0) {
    return outputs.getOrRender([contentHash, ...flags].join(' '), () => runKustomize(realPaths[0], flags));
  }
  const patches = asMaps(overlay.fields.patches).map(({ patch, target, options }) => ({ patch, target, options }));
  const fields = withoutEmptyFields({ ...overlay.fields, patches });
  const piped = (overlay.objects ?? []).map((object) => `---\n${stringifyJson(object)}\n`).join('');
  const paths = realPaths.map((path) => relative(dirname(realPaths[0]), path));
  const key = hashTexts(
    contentHash,
    stringifyJson(fields),
    piped,
    ...paths,
    ...plainFiles.map((file) => hashFile(file)),
  );
  return outputs.getOrRender(key, () =>
    inTemporaryFolder((temporary) => {
      const folder = realPath(temporary);
      const relativePath = (path: string) => relative(folder, realPath(path));
      const resources = [...overlay.resources.map(relativePath), 'piped.yaml'];
      const kustomization = { ...fields, resources, components: overlay.components.map(relativePath) };
      writeFileSync(join(folder, 'piped.yaml'), piped);
      writeFileSync(join(folder, 'kustomization.yaml'), stringifyJson(kustomization));
      return runKustomize(folder, flags);
    }),
  );
}

function inheritOrigins(objects: readonly KubeObject[], sources: readonly KubeObject[]): void {
  const label = (object: KubeObject) => `${object.kind} ${objectNameOf(object).name}`;
  const origins = new Map(sources.map((source) => [label(source), originsOf(source)]));
  for (const object of objects) setOrigins(object, origins.get(label(object)) ?? []);
}
