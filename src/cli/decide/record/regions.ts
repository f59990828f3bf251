/*
 * A record is people's text with generated regions between two comments:
 *
 *     <!-- cdk8s-data begin <name> <fingerprint> -->
 *     <!-- cdk8s-data end -->
 *
 * `--write` replaces only these regions, and stops if a person has changed the words in one.
 */
import { createHash } from 'crypto';
import { UsageError } from '../../../core/manifests/read/usage-error';

/** A generated part of a record. */
export interface Region {
  readonly name: string;
  /** The text between the comments. */
  readonly content: string;
  /** Whether a person has changed its words. An emptied region is not edited, because no words can be lost. */
  readonly edited: boolean;
  readonly line: number;
  /** Its range in the text, with both comments. */
  readonly start: number;
  readonly end: number;
}

const REGION_MARKER = /(?<=^[ \t\ufeff]*)<!--\s*cdk8s-data\s+(?:end|begin\s+([a-z]+)\s+([0-9a-f]+))\s*-->/gm;
const LINE_END = /\r\n|\r|\n/;

export const UNDO_REMEDY = 'undo the edit, such as with git restore';

/** Whether a file is a record, even a damaged one or one in an encoding with null bytes. */
export function looksLikeRecord(bytes: Buffer): boolean {
  return /cdk8s-data\s+(begin|end)\b/.test(bytes.toString('latin1').replace(/\0/g, ''));
}

/** Returns a region with its comments, with \n as line ending. */
export function formatRegion(name: string, content: string): string {
  return `<!-- cdk8s-data begin ${name} ${fingerprint(content)} -->\n\n${content}\n\n<!-- cdk8s-data end -->`;
}

/** Finds the regions of a record. @throws unless each of the names has exactly one */
export function parseRegions(file: string, text: string, names: readonly string[]): Region[] {
  const regions: Region[] = [];
  const comments = [...text.matchAll(REGION_MARKER)];
  const lineOf = (index: number) => text.slice(0, index).split(LINE_END).length;
  for (let i = 0; i < comments.length; i += 2) {
    const [begin, end] = [comments[i], comments.at(i + 1)];
    const [comment, name, storedFingerprint] = begin;
    const line = lineOf(begin.index);
    if (name === undefined) {
      refuseRecord(`${file}:${line}`, 'the comment "cdk8s-data end" has no "cdk8s-data begin" before it');
    }
    if (end === undefined || end[1] !== undefined) {
      refuseRecord(`${file}:${line}`, `the generated part '${name}' has no comment "cdk8s-data end"`);
    }
    if (regions.some((other) => other.name === name)) {
      refuseRecord(`${file}:${line}`, `the generated part '${name}' appears twice`);
    }
    if (!names.includes(name)) refuseRecord(`${file}:${line}`, `there is no generated part '${name}'`);
    const content = text.slice(begin.index + comment.length, end.index);
    regions.push({
      name,
      content,
      edited: content.trim() !== '' && fingerprint(content) !== storedFingerprint,
      line,
      start: begin.index,
      end: end.index + end[0].length,
    });
  }
  const missing = names.find((name) => !regions.some((one) => one.name === name));
  if (missing !== undefined) refuseRecord(file, `the generated part '${missing}' is missing`);
  return regions;
}

/**
 * Replaces the content of the regions, and keeps every other character. A region whose words are unchanged keeps its
 * formatting too.
 */
export function withRegionContents(
  text: string,
  regions: readonly Region[],
  contents: Readonly<Record<string, string>>,
): string {
  const [lineEnd] = LINE_END.exec(text) ?? ['\n'];
  return regions.reduceRight(
    (result, { name, content, start, end }) =>
      fingerprint(content) === fingerprint(contents[name])
        ? result
        : result.slice(0, start) + formatRegion(name, contents[name]).replace(/\n/g, lineEnd) + result.slice(end),
    text,
  );
}

/** Throws the error for a record that can't be read. */
export function refuseRecord(where: string, problem: string, change = UNDO_REMEDY): never {
  throw new UsageError({ path: where, what: 'record', problem, change: `${change}. No file was changed` });
}

/**
 * Returns a short hash that shows whether a region was edited. Only letters and digits count, because formatters change
 * spaces, line breaks, list markers, quotes and escapes.
 */
function fingerprint(content: string): string {
  return createHash('sha256')
    .update(content.normalize('NFC').replace(/[^\p{L}\p{N}]+/gu, ''))
    .digest('hex')
    .slice(0, 8);
}
