import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'fs';
import { dirname } from 'path';
import { decodeLikeKubectl, Encoding } from '../../../core/manifests/read/encoding';
import { throwUsageError } from '../../../core/manifests/read/usage-error';

/** A text with the encoding that its editor chose. */
export interface TextFile {
  readonly text: string;
  /** `latin1` is any code page with one byte for each character, such as Windows-1252. Its bytes are kept. */
  readonly encoding: Encoding | 'latin1';
}

export function readBytes(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    return throwUsageError(
      file,
      'record',
      (error as Error).message,
      'a file that can be read',
      'fix its permissions, or move it away',
    );
  }
}

/** Decodes a file so that `encodeTextFile` returns the same bytes. */
export function decodeTextFile(file: string, bytes: Buffer): TextFile {
  const { text, encoding, refused, replaced } = decodeLikeKubectl(bytes);
  if (replaced) return { text: bytes.toString('latin1'), encoding: 'latin1' };
  if (encodeTextFile({ text, encoding }).equals(bytes)) return { text, encoding };
  const got = refused ?? 'UTF-16 with half a character';
  return throwUsageError(file, 'encoding', got, 'UTF-8, or UTF-16 with a byte order mark', 'save the file as UTF-8');
}

export function encodeTextFile({ text, encoding }: TextFile): Buffer {
  if (encoding === 'utf-8' || encoding === 'latin1') return Buffer.from(text, encoding);
  const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
  return encoding === 'utf-16le' ? bytes : bytes.swap16();
}

/** Writes all files or none: each is written beside its target first, so that a full disk destroys no record. */
export function writeAllOrNone(files: ReadonlyMap<string, Buffer>): void {
  const staged = new Map<string, string>();
  let current = '';
  try {
    for (const [file, bytes] of files) {
      current = file;
      mkdirSync(dirname(file), { recursive: true });
      const exists = existsSync(file);
      if (exists) accessSync(file, constants.W_OK);
      const target = exists ? realpathSync(file) : file;
      const temporary = `${target}.${process.pid}.tmp`;
      staged.set(temporary, target);
      writeFileSync(temporary, bytes, { mode: exists ? statSync(file).mode : undefined });
    }
    for (const [temporary, target] of staged) renameSync(temporary, (current = target));
  } catch (error) {
    for (const temporary of [...staged.keys()].filter(existsSync)) rmSync(temporary);
    throwUsageError(
      current,
      '--write',
      (error as Error).message,
      'a file that can be written',
      'fix the permissions, or name another folder with --records',
    );
  }
}
