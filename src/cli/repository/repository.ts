import { existsSync, statSync } from 'fs';
import { basename, join } from 'path';
import { CHART_NAME, renderCharts } from './helm';
import { KUSTOMIZATION_NAMES } from './kustomization';
import { renderKustomizations } from './kustomize';
import { Repository, Skipped } from './model';
import { PlainManifests } from './plain';
import { Rendering, RenderOptions } from './rendering';
import { hashOf } from './tools';
import { decode } from '../../core/manifests/read/encoding';
import {
  bytesOf,
  filesIn,
  MANIFEST,
  manifestFile,
  MOST_MEGABYTES,
  readInput,
  STANDARD_INPUT,
  statusOf,
  tooLarge,
} from '../../core/manifests/read/folder';
import { ManifestFile } from '../../core/manifests/read/manifests';

export interface ReadOptions extends RenderOptions {
  /** The role of the input in errors: `--previous`. */
  readonly use: string;
  /** Whether the input is part of a repository, although it may not look so. */
  readonly isRepository?: boolean;
  /** Returns the reason why a file must not be read. */
  excluded?(file: string): string | undefined;
}

/** The files of other tools that generate manifests. */
const GENERATORS =
  /(\.(jsonnet|libsonnet|cue|gotmpl|ya?ml\.(j2|jinja2?|erb|in|tm?pl|template))|(^|[\\/])(helmfile|fleet)\.ya?ml)$/i;

/** The files that such inputs import. */
const LIBRARIES = /\.libsonnet$|(^|[\\/])(cue\.mod|vendor)[\\/]/;

/** The names of the files that are read or listed. */
export const RELEVANT = new RegExp(`${MANIFEST.source}|${GENERATORS.source}|^Kustomization$`, 'i');

/** cdk8s writes this file beside the manifests, for validation plugins. */
const METADATA = 'construct-metadata.json';

/** Reads folders, files and standard input. Kustomizations and charts in folders are rendered. */
export function readRepository(inputs: readonly string[], options: ReadOptions): Repository {
  const folders = inputs.filter((input) => input !== STANDARD_INPUT && statusOf(input)?.isDirectory());
  const all = [...new Set(folders.flatMap((folder) => limited(folder, options.use)))].filter(
    (file) => basename(file) !== METADATA,
  );
  const found = all.filter((file) => options.excluded?.(file) === undefined);
  const kustomizations = found.filter((file) => KUSTOMIZATION_NAMES.includes(basename(file)));
  const charts = found.filter((file) => basename(file) === CHART_NAME);
  const isRepository =
    options.isRepository ||
    kustomizations.length + charts.length > 0 ||
    folders.some((folder) => existsSync(join(folder, '.git')));

  const rendering = new Rendering(options);
  renderKustomizations(kustomizations, rendering);
  renderCharts(charts, folders, rendering);

  const unread: Skipped[] = [];
  const read = (file: string): ManifestFile[] => {
    const bytes = bytesOf(file);
    const skip = (reason: string, next?: string) => {
      unread.push({ file, line: 1, reason, next, content: hashOf(bytes.toString()) });
      return [];
    };
    const [excluded, { refused }] = [options.excluded?.(file), isRepository ? decode(bytes) : { refused: undefined }];
    if (excluded !== undefined) return bytes.includes('apiVersion') ? skip(excluded) : [];
    if (GENERATORS.test(file)) {
      return skip(
        'the input of a tool that generates manifests',
        LIBRARIES.test(file) ? undefined : 'render it, and name the output instead',
      );
    }
    return refused === undefined ? [manifestFile(file, bytes)] : skip(`its encoding is ${refused}`, 'save it as UTF-8');
  };
  const files = [
    ...all.filter((file) => !rendering.isClaimed(file)).flatMap(read),
    ...inputs.filter((input) => !folders.includes(input)).flatMap((input) => readInput(input, options.use)),
  ];
  const plain = new PlainManifests(files, inputs.length === 1 ? inputs[0] : '.', isRepository);
  const others = [...rendering.skipped, ...unread];
  return {
    environments: [...rendering.environments, ...plain.environments],
    skipped: [...others, ...plain.skipped],
    notes: [...others.map(({ file, line, reason }) => ({ file, line, text: reason })), ...plain.notes],
    isRepository,
    rendered: rendering.rendered,
    files,
  };
}

function limited(folder: string, use: string): string[] {
  const files = filesIn(folder, use, RELEVANT);
  return files.reduce((sum, file) => sum + statSync(file).size, 0) > MOST_MEGABYTES * 1e6
    ? tooLarge(folder, use)
    : files;
}

/** Returns the notes of files that were read, but not as their authors probably intended. */
export function remarksOf({ notes, skipped }: Pick<Repository, 'notes' | 'skipped'>): Repository['notes'] {
  const files = new Set(skipped.map(({ file }) => file));
  return notes.filter(({ file, text }) => !files.has(file) || /kubectl|judged apart/.test(text));
}
