import { TOO_DEEP_MESSAGE } from './nesting';
import { throwUsageError } from './usage-error';
import { readYaml } from './yaml';
import { objectKeyOf, KubeObject, objectNameOf, formatObjectName } from '../kube-object';
import { at, isMap, asMaps, isDeepEqual } from '../value';

/** A file's text and name. */
export interface ManifestFile {
  readonly name: string;
  readonly text: string;
  /** Whether the text has U+FFFD for bytes that are not UTF-8. */
  readonly replaced?: boolean;
}

/** A document that was skipped, or that kubectl reads differently than it is written, with the reason. */
export interface Note {
  readonly file: string;
  readonly line: number;
  readonly text: string;
}

export interface Manifests {
  readonly objects: KubeObject[];
  readonly notes: Note[];
}

/** An object, and the line where its document begins. */
export interface LocatedObject {
  readonly object: KubeObject;
  readonly line: number;
  /** Whether the object is an item of a document with a list of objects. */
  readonly isListItem: boolean;
}

export interface FileContent {
  readonly objects: LocatedObject[];
  readonly notes: Note[];
  /** The documents that are no objects, or the whole text of a template. */
  readonly skipped: { readonly note: Note; readonly value: unknown }[];
}

export const TEMPLATE_NOTE = 'a template, not a manifest: render it first (helm template)';

/** Reads the objects in files. Other documents cause a note, and files that can't be parsed an error. */
export function readManifests(files: ManifestFile[]): Manifests {
  const found = new Map<string, { object: KubeObject; place: string }>();
  const notes = files.flatMap((file) => {
    const content = readObjects(file);
    for (const { object, line } of content.objects) {
      const place = `${file.name}:${line}`;
      const duplicate = found.get(objectKeyOf(object));
      if (duplicate && !isDeepEqual(duplicate.object, object)) {
        throwUsageError(
          place,
          formatObjectName(objectNameOf(duplicate.object)),
          `another manifest than in ${duplicate.place}`,
          'one manifest for one object',
          'name the folder of one environment, and of rendered manifests (kustomize build, helm template)',
        );
      }
      found.set(objectKeyOf(object), { object, place });
    }
    return content.notes;
  });
  return { objects: [...found.values()].map(({ object }) => object), notes };
}

/** Reads the objects in one file. Other documents cause a note, and a file that can't be parsed an error. */
export function readObjects({ name: file, text, replaced }: ManifestFile): FileContent {
  const content: FileContent = { objects: [], notes: [], skipped: [] };
  const skip = (line: number, reason: string, value: unknown) => {
    const note = { file, line, text: reason };
    content.notes.push(note);
    content.skipped.push({ note, value });
  };
  if (replaced) {
    const line = text.slice(0, text.indexOf('\ufffd')).split('\n').length;
    content.notes.push({
      file,
      line,
      text: 'not UTF-8: kubectl replaces the characters from here on that it cannot read. Save the file as UTF-8',
    });
  }
  const documents = readYaml(text);
  const parseError = documents.find(({ error }) => error)?.error;
  // The parts of a template depend on each other, so the whole file counts as a template.
  if (parseError && parseError.text !== TOO_DEEP_MESSAGE && /\{\{/.test(text)) {
    skip(parseError.line, TEMPLATE_NOTE, text);
    return content;
  }
  if (parseError) {
    throwUsageError(
      `${file}:${parseError.line}`,
      'manifest',
      parseError.text,
      'YAML or JSON',
      'fix it, or move it out of this folder',
    );
  }
  for (const { remarks } of documents) for (const remark of remarks) content.notes.push({ file, ...remark });
  for (const { value, line } of documents.filter(
    (document) => document.value !== undefined && document.value !== null,
  )) {
    for (const object of flattenLists(value)) {
      const problem = findSkipReason(object);
      if (problem === undefined) {
        content.objects.push({ object: object as KubeObject, line, isListItem: object !== value });
      } else {
        skip(line, problem, object);
      }
    }
  }
  return content;
}

/** Returns the items of a list, including those of nested lists, or the document itself. */
function flattenLists(value: unknown): unknown[] {
  if (!isMap(value) || typeof value.kind !== 'string' || !value.kind.endsWith('List') || !Array.isArray(value.items)) {
    return [value];
  }
  const kind = value.kind.slice(0, -'List'.length);
  // items of a list with a kind may omit the fields that the list specifies
  const inherited = kind === '' ? {} : { apiVersion: value.apiVersion, kind };
  return asMaps(value.items).flatMap((item) => flattenLists({ ...inherited, ...item }));
}

/** Returns the reason why a document can't be compared, if there is one. */
function findSkipReason(value: unknown): string | undefined {
  const name = at(value, 'metadata', 'name');
  const kustomization =
    typeof at(value, 'apiVersion') === 'string' &&
    value !== null &&
    at(value, 'apiVersion').startsWith('kustomize.config.k8s.io/');
  if (kustomization) return "kustomize's own file, not an object of the cluster";
  if (typeof at(value, 'apiVersion') !== 'string' || typeof at(value, 'kind') !== 'string') {
    return 'no Kubernetes object: it has no apiVersion and kind';
  }
  if (isMap(name)) return TEMPLATE_NOTE;
  if (name === undefined || name === '') return `a ${at(value, 'kind')} without a name can't be compared`;
  return undefined;
}
