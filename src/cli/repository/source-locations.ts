/*
 * The file and the line of an object or a field.
 */

import { KubeObject } from '../../core/manifests/kube-object';
import { memoize } from '../../core/manifests/lookups';
import { ManifestFile } from '../../core/manifests/read/manifests';

export interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

/** A document from which an object comes. */
export interface Origin {
  readonly file: ManifestFile;
  readonly line: number;
  /**
   * Whether the fields of the object can't be found in the document, because it is a list, values or a kustomization.
   */
  readonly lacksFieldLines?: boolean;
}

const ORIGINS = new WeakMap<KubeObject, readonly Origin[]>();

/**
 * Records the documents from which an object comes. A rendered object may have several: its resource, patches, and the
 * kustomization.
 */
export function setOrigins(object: KubeObject, origins: readonly Origin[]): void {
  ORIGINS.set(object, origins);
}

export function originsOf(object: KubeObject): readonly Origin[] {
  return ORIGINS.get(object) ?? [];
}

/**
 * Returns the place of a field such as `spec.containers[db].image`, or of the nearest field above it that is written.
 */
export function locateField(
  object: KubeObject,
  path: string = '',
  origins: readonly Origin[] = originsOf(object),
): SourceLocation | undefined {
  const steps = [...path.matchAll(/\[([^\]]*)\]|([^.[\s]+)/g)].map(([, item, key]) => item ?? key);
  const found = origins.map((origin) => ({ file: origin.file.name, ...followPath(origin, steps) }));
  // of two files that have the field, the later one is the patch
  const maxDepth = found.reduce((deepest, one) => Math.max(deepest, one.steps), 0);
  const best = maxDepth === 0 ? found[0] : found.filter((one) => one.steps === maxDepth).pop();
  return best && { file: best.file, line: best.line };
}

interface Line {
  readonly number: number;
  readonly indent: number;
  /** The column after the dashes of lists. */
  readonly column: number;
  readonly text: string;
}

const linesOf = memoize(({ text }: ManifestFile) => text.split(/\r\n?|\n/));

/**
 * Returns the line of the deepest step of a field path that the document has, and the number of steps found. It follows
 * the indentation, which also works in templates, and stops at braces and brackets on one line.
 */
function followPath(
  { file, line, lacksFieldLines }: Origin,
  steps: readonly string[],
): { line: number; steps: number } {
  let block = lacksFieldLines || steps.length === 0 ? [] : documentLines(linesOf(file), line);
  let found = { line, steps: 0 };
  for (const step of steps) {
    const isList =
      block.length > 0 && found.steps > 0 && block[0].column > block[0].indent && block[0].number > found.line;
    const part = isList ? findListItem(block, step) : findMapEntry(block, step);
    if (!part) break;
    found = { line: part[0].number, steps: found.steps + 1 };
    block = isList ? part : part.slice(1);
  }
  return found;
}

function documentLines(lines: readonly string[], first: number): Line[] {
  const found: Line[] = [];
  for (let i = first - 1; i < lines.length && (i < first || !/^(---|\}\s*$)/.test(lines[i])); i++) {
    const [start, spaces] = /^( *)(?:- +)*/.exec(lines[i]) as RegExpExecArray;
    const text = lines[i].slice(start.length);
    if (!/^(#|\{\{|---|[{}[\],\s]*$)/.test(text)) {
      found.push({ number: i + 1, indent: spaces.length, column: start.length, text });
    }
  }
  return found;
}

/** Returns the line of a key and those of its value. */
function findMapEntry(block: readonly Line[], key: string): Line[] | undefined {
  const level = block[0]?.column;
  const start = block.findIndex(
    ({ column, text }) =>
      column === level && ['', '"', "'"].some((quote) => text.startsWith(`${quote}${key}${quote}:`)),
  );
  if (start < 0) return undefined;
  const end = block.findIndex(({ column }, i) => i > start && column <= level);
  return block.slice(start, end < 0 ? undefined : end);
}

/** Returns the lines of an item with a name or an index. */
function findListItem(block: readonly Line[], name: string): Line[] | undefined {
  const starts = block.flatMap(({ indent, column }, i) => (indent === block[0].indent && column > indent ? [i] : []));
  const items = starts.map((start, i) => block.slice(start, starts[i + 1]));
  const readName = (lines: readonly Line[] = []) =>
    findMapEntry(lines, 'name')?.[0].text.replace(/^\S+:\s*|["']|\s+#.*|\s+$/g, '');
  return (
    items.find((item) => (readName(item) ?? readName(findMapEntry(item, 'metadata')?.slice(1))) === name) ??
    items[Number(name)]
  );
}
