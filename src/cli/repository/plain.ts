/*
 * Reads manifests as they are written, and separates their environments.
 */

import { basename, join, relative, sep } from 'path';
import { ownerOf } from './delivery/owner';
import { Environment, SkippedFile, STAGE_FOLDER } from './model';
import { setOrigins } from './source-locations';
import { hashTexts } from './tools';
import { stringifyJson } from '../../core/manifests/json-text';
import { objectKeyOf, KubeObject, objectNameOf, formatObjectName } from '../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../core/manifests/lookups';
import { FileContent, ManifestFile, Note, readObjects, TEMPLATE_NOTE } from '../../core/manifests/read/manifests';
import { UsageError } from '../../core/manifests/read/usage-error';
import { isDeepEqual } from '../../core/manifests/value';
import { reportProgress } from '../command/progress';

/** The objects of a file by their keys, and its path below the root. */
interface ParsedFile {
  readonly name: string;
  readonly pathSegments: readonly string[];
  readonly objects: ReadonlyMap<string, KubeObject>;
}

const NO_OBJECT = 'no Kubernetes object: it has no apiVersion and kind';
/** A line that is neither empty nor a comment. */
const CONTENT_LINE = /^[ \t]*[^#\s]/m;
const VALUES_FILE = /(^|[-._])values([-._].*)?\.ya?ml$/;
const RENDER_REMEDY = 'render it, and name the output instead';

/** A repository with owners is read twice, and both readings must return the same objects. */
const readObjectsCached = memoize(readObjects);

export class PlainManifests {
  public readonly skipped: SkippedFile[] = [];
  public readonly notes: Note[] = [];
  public readonly environments: Environment[];

  /**
   * Parses the files and groups their objects into environments. In a repository, a file that can't be parsed is
   * skipped; otherwise it is an error. `deployed`: the objects of files as their owners apply them.
   */
  public constructor(
    files: readonly ManifestFile[],
    root: string,
    private readonly isRepository: boolean,
    deployed: ReadonlyMap<string, readonly KubeObject[]> = new Map(),
  ) {
    const parsed = files.map((file, i): ParsedFile => {
      reportProgress('reading file', i, files.length);
      const written = this.readObjectsByKey(file);
      const applied = deployed.get(file.name)?.map((object) => [objectKeyOf(object), object] as const);
      return {
        name: file.name,
        pathSegments: relative(root, file.name).split(sep),
        objects: new Map(applied ?? written),
      };
    });
    this.environments = this.splitIntoEnvironments(
      parsed.filter(({ objects }) => objects.size > 0),
      root,
      0,
    );
  }

  private readObjectsByKey(file: ManifestFile): Map<string, KubeObject> {
    const { objects = [], notes = [], skipped = [] } = this.parseOrSkip(file) ?? {};
    for (const note of notes) this.notes.push(note);
    if (skipped.length > 0) {
      const { note } = skipped.find((one) => one.note.text === TEMPLATE_NOTE) ?? skipped[0];
      const remedy = note.text === TEMPLATE_NOTE && /\bkind\b/.test(file.text) ? RENDER_REMEDY : undefined;
      this.skipped.push({
        file: file.name,
        line: note.line,
        reason: remedy ? 'a template' : note.text,
        nextStep: remedy,
        contentHash: hashTexts(stringifyJson(skipped.map(({ value }) => value))),
      });
    }
    const found = new Map<string, KubeObject>();
    for (const { object, line, isListItem } of objects) {
      const duplicate = found.get(objectKeyOf(object));
      if (duplicate && !isDeepEqual(duplicate, object)) {
        this.notes.push({
          file: file.name,
          line,
          text: `the file already has ${formatObjectName(objectNameOf(object))}: kubectl apply leaves the last one`,
        });
      }
      setOrigins(object, [{ file, line, lacksFieldLines: isListItem }]);
      found.set(objectKeyOf(object), object);
    }
    return found;
  }

  private parseOrSkip(file: ManifestFile): FileContent | undefined {
    const skip = (reason: string, remedy?: string, error?: Error, line: number = 1) => {
      this.notes.push({ file: file.name, line, text: reason });
      this.skipped.push({
        file: file.name,
        line,
        reason,
        nextStep: remedy,
        error,
        contentHash: hashTexts(file.text),
        isUnused: !CONTENT_LINE.test(file.text),
      });
      return undefined;
    };
    if (this.isRepository && VALUES_FILE.test(basename(file.name)) && !/^kind:/m.test(file.text)) {
      return skip(
        'the values of a chart that is not in the input',
        'run helm template with them, and name the output instead',
      );
    }
    if (this.isRepository && !file.text.includes('apiVersion')) return skip(NO_OBJECT);
    try {
      return readObjectsCached(file);
    } catch (error) {
      if (!this.isRepository || !(error instanceof UsageError)) throw error;
      const [, line, problem] =
        /^:(\d+): manifest: got (.*), expected YAML/.exec(error.message.slice(file.name.length)) ?? [];
      return skip(`neither YAML nor JSON: ${problem}`, `correct it, or ${RENDER_REMEDY}`, error, Number(line));
    }
  }

  /**
   * Groups the files by environment. A folder is one environment, unless it has two different manifests for one object,
   * or folders for several stages.
   */
  private splitIntoEnvironments(files: readonly ParsedFile[], folder: string, depth: number): Environment[] {
    if (files.length === 0) return [];
    const stages = new Set(
      files
        .map(({ pathSegments }) => pathSegments.slice(depth, -1).find((step) => STAGE_FOLDER.test(step)))
        .filter(Boolean),
    );
    if (stages.size < 2 && conflictingFiles(files).size === 0) return [environment(join(folder, '*'), files)];
    const directFiles = files.filter(({ pathSegments }) => pathSegments.length === depth + 1);
    const filesBySubfolder = groupByKeys(
      files.filter(({ pathSegments }) => pathSegments.length > depth + 1),
      ({ pathSegments }) => [pathSegments[depth]],
    );
    const conflicts = conflictingFiles(directFiles);
    for (const [{ name }, text] of conflicts) this.notes.push({ file: name, line: 1, text });
    return [
      ...this.splitIntoEnvironments(
        directFiles.filter((file) => !conflicts.has(file)),
        folder,
        depth,
      ),
      ...[...conflicts.keys()].map((file) => environment(file.name, [file])),
      ...[...filesBySubfolder].flatMap(([step, some]) =>
        this.splitIntoEnvironments(some, join(folder, step), depth + 1),
      ),
    ];
  }
}

/** Returns the files whose manifest of an object differs from that in another file, each with a note. */
function conflictingFiles(files: readonly ParsedFile[]): Map<ParsedFile, string> {
  const first = new Map<string, KubeObject>();
  const conflictingKeys = new Set<string>();
  for (const { objects } of files) {
    for (const [key, object] of objects) {
      if (!first.has(key)) first.set(key, object);
      else if (!isSameObject(first.get(key), object)) conflictingKeys.add(key);
    }
  }
  return new Map(
    conflictingKeys.size === 0
      ? []
      : files.flatMap((file) =>
          [...file.objects]
            .filter(([key]) => conflictingKeys.has(key))
            .slice(0, 1)
            .map(([, object]): [ParsedFile, string] => [
              file,
              `another file in this folder has another manifest of ${formatObjectName(objectNameOf(object))}, so this file is judged apart`,
            ]),
        ),
  );
}

function isSameObject(one: KubeObject | undefined, other: KubeObject): boolean {
  return isDeepEqual(one, other) && ownerOf(one)?.cluster === ownerOf(other)?.cluster;
}

function environment(name: string, files: readonly ParsedFile[]): Environment {
  return { name, objects: [...new Map(files.flatMap(({ objects }) => [...objects])).values()] };
}
