import { keyOf, KubeObject, nameOf, nameText } from '../kube-object';
import { wrong } from './usage-error';
import { at, isMap, mapsOf, same } from '../value';
import { readYaml, YamlDocument } from './yaml';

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

/** Reads the objects in files. Other documents cause a note, and files that can't be parsed an error. */
export function readManifests(files: ManifestFile[]): Manifests {
  const found = new Map<string, { object: KubeObject; place: string }>();
  const notes: Note[] = [];
  for (const file of files) {
    for (const document of readFile(file, notes)) {
      for (const object of unfolded(document.value)) {
        const problem = unfit(object);
        if (problem !== undefined) {
          notes.push({ file: file.name, line: document.line, text: problem });
          continue;
        }
        const place = `${file.name}:${document.line}`;
        const twin = found.get(keyOf(object as KubeObject));
        if (twin && !same(twin.object, object)) {
          wrong(place, nameText(nameOf(twin.object)), `another manifest than in ${twin.place}`, 'one manifest for one object',
            'name the folder of one environment, and of rendered manifests (kustomize build, helm template)');
        }
        found.set(keyOf(object as KubeObject), { object: object as KubeObject, place });
      }
    }
  }
  return { objects: [...found.values()].map(({ object }) => object), notes };
}

function readFile({ name, text, replaced }: ManifestFile, notes: Note[]): YamlDocument[] {
  if (replaced) {
    const line = text.slice(0, text.indexOf('\ufffd')).split('\n').length;
    notes.push({ file: name, line, text: 'not UTF-8: kubectl replaces the characters from here on that it cannot read. Save the file as UTF-8' });
  }
  const documents = readYaml(text);
  const broken = documents.find(({ error }) => error)?.error;
  // The parts of a template depend on each other, so the whole file counts as a template.
  if (broken && /\{\{/.test(text)) {
    notes.push({ file: name, line: broken.line, text: 'a template, not a manifest: render it first (helm template)' });
    return [];
  }
  if (broken) wrong(`${name}:${broken.line}`, 'manifest', broken.text, 'YAML or JSON', 'fix it, or move it out of this folder');
  for (const { remarks } of documents) notes.push(...remarks.map((remark) => ({ file: name, ...remark })));
  return documents.filter(({ value }) => value !== undefined && value !== null);
}

/** Returns the items of a list, including those of nested lists, or the document itself. */
function unfolded(value: unknown): unknown[] {
  if (!isMap(value) || typeof value.kind !== 'string' || !value.kind.endsWith('List') || !Array.isArray(value.items)) return [value];
  const kind = value.kind.slice(0, -'List'.length);
  // items of a list with a kind may omit the fields that the list specifies
  const inherited = kind === '' ? {} : { apiVersion: value.apiVersion, kind };
  return mapsOf(value.items).flatMap((item) => unfolded({ ...inherited, ...item }));
}

/** Returns the reason why a document can't be compared, if there is one. */
function unfit(value: unknown): string | undefined {
  const name = at(value, 'metadata', 'name');
  const kustomization = typeof at(value, 'apiVersion') === 'string' && value !== null && at(value, 'apiVersion').startsWith('kustomize.config.k8s.io/');
  if (kustomization) return 'kustomize\'s own file, not an object of the cluster';
  if (typeof at(value, 'apiVersion') !== 'string' || typeof at(value, 'kind') !== 'string') return 'no Kubernetes object: it has no apiVersion and kind';
  if (isMap(name)) return 'a template, not a manifest: render it first (helm template)';
  if (name === undefined || name === '') return `a ${at(value, 'kind')} without a name can't be compared`;
  return undefined;
}
