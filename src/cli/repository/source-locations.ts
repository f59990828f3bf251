/*
 * The file and the line of an object or a field.
 */

import { KubeObject } from '../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../core/manifests/lookups';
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

/** The lines of a document, a value or an item. Each is indexed once, because thousands of its fields may change. */
type Block = readonly Line[];

/** A key or an item: its first line, and its content. */
interface Part {
  readonly line: Line;
  readonly content: Block;
}

const linesOf = memoize(({ text }: ManifestFile) => text.split(/\r\n?|\n/));
const documentOf = memoize(({ file, line }: Origin) => documentLines(linesOf(file), line));

/**
 * Returns the line of the deepest step of a field path that the document has, and the number of steps found. It follows
 * the indentation, which also works in templates, and stops at braces and brackets on one line.
 */
function followPath(origin: Origin, steps: readonly string[]): { line: number; steps: number } {
  let block: Block = origin.lacksFieldLines || steps.length === 0 ? [] : documentOf(origin);
  let found = { line: origin.line, steps: 0 };
  for (const step of steps) {
    const isList =
      block.length > 0 && found.steps > 0 && block[0].column > block[0].indent && block[0].number > found.line;
    const part = isList ? findListItem(block, step) : findMapEntry(block, step);
    if (!part) break;
    found = { line: part.line.number, steps: found.steps + 1 };
    block = part.content;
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

/** Splits a block before each line that passes the test. Lines before the first are omitted. */
function splitBefore(block: Block, isStart: (line: Line) => boolean): Block[] {
  const starts = block.flatMap((line, i) => (isStart(line) ? [i] : []));
  return starts.map((start, i) => block.slice(start, starts[i + 1]));
}

const entriesOf = memoize((block: Block) =>
  groupByKeys(
    splitBefore(block, ({ column }) => column <= block[0].column).map(([line, ...content]) => ({ line, content })),
    ({ line: { column, text } }) => {
      const [, , quoted, plain] = /^(?:(["'])(.*?)\1:|(.*?):(?:\s|$|\{\{))/.exec(text) ?? [];
      return column === block[0].column ? [quoted ?? plain ?? []].flat() : [];
    },
  ),
);

function findMapEntry(block: Block, key: string): Part | undefined {
  return entriesOf(block).get(key)?.[0];
}

const itemsOf = memoize((block: Block) => {
  const all = splitBefore(block, ({ indent, column }) => indent === block[0].indent && column > indent).map(
    (content) => ({ line: content[0], content }),
  );
  const readName = (lines: Block = []) =>
    findMapEntry(lines, 'name')?.line.text.replace(/^\S+:\s*|["']|\s+#.*|\s+$/g, '');
  const byName = groupByKeys(all, ({ content }) =>
    [readName(content) ?? readName(findMapEntry(content, 'metadata')?.content) ?? []].flat(),
  );
  return { all, byName };
});

/** Returns the item with a name or an index. */
function findListItem(block: Block, name: string): Part | undefined {
  const { all, byName } = itemsOf(block);
  return byName.get(name)?.[0] ?? all[Number(name)];
}
