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
import { decodeLikeKubectl } from '../../../core/manifests/read/encoding';
import { throwUsageError } from '../../../core/manifests/read/usage-error';

/** `bytes` is any code page with one byte for each character, such as Windows-1252. Its text is kept byte for byte. */
export type Encoding = 'utf8' | 'utf16le' | 'utf16be' | 'bytes';

/** A text with the encoding that its editor chose. */
export interface TextFile {
  readonly text: string;
  readonly encoding: Encoding;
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
  const { text, refused, replaced } = decodeLikeKubectl(bytes);
  if (refused !== undefined) {
    throwUsageError(file, 'encoding', refused, 'UTF-8, or UTF-16 with a byte order mark', 'save the file as UTF-8');
  }
  const byteOrderMark = bytes.toString('hex', 0, 2);
  if (byteOrderMark === 'fffe' || byteOrderMark === 'feff') {
    return { text, encoding: byteOrderMark === 'fffe' ? 'utf16le' : 'utf16be' };
  }
  return replaced ? { text: bytes.toString('latin1'), encoding: 'bytes' } : { text, encoding: 'utf8' };
}

export function encodeTextFile({ text, encoding }: TextFile): Buffer {
  if (encoding === 'utf8' || encoding === 'bytes') return Buffer.from(text, encoding === 'utf8' ? 'utf8' : 'latin1');
  const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
  return encoding === 'utf16le' ? bytes : bytes.swap16();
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
