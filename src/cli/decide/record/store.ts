import { existsSync, readdirSync, statSync } from 'fs';
import { basename, join } from 'path';
import { REGION_NAMES } from './layout';
import { looksLikeRecord, Region, parseRegions } from './regions';
import { parseResult, RecordedResult } from './result';
import { decodeTextFile, readBytes, TextFile } from './text-file';

/** A record that is stored in a file. */
export interface StoredRecord extends TextFile {
  readonly name: string;
  readonly file: string;
  readonly regions: readonly Region[];
  readonly result: RecordedResult;
}

export function recordPath(folder: string, name: string): string {
  return join(folder, `${name}.md`);
}

/**
 * Returns the record in a file, or undefined if the file is missing or is a page that people wrote.
 * @throws if the record is damaged
 */
export function readRecord(file: string): StoredRecord | undefined {
  if (!existsSync(file) || !statSync(file).isFile()) return undefined;
  const bytes = readBytes(file);
  if (!looksLikeRecord(bytes)) return undefined;
  const content = decodeTextFile(file, bytes);
  const regions = parseRegions(file, content.text, REGION_NAMES);
  return {
    ...content,
    name: basename(file, '.md'),
    file,
    regions,
    result: parseResult(
      file,
      regions.find(({ name }) => name === 'result')!,
    ),
  };
}

/** Returns the records in a folder, ordered by name. */
export function readRecords(folder: string): StoredRecord[] {
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return [];
  return readdirSync(folder)
    .filter((name) => name.endsWith('.md'))
    .sort()
    .flatMap((name) => readRecord(join(folder, name)) ?? []);
}
