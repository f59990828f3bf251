import { respelled, textsCode } from './typed-values';
import { shown } from './values';
import { refuse } from '../guarantees/message';

const CLASS_NAME = /^[\p{L}_$][\p{L}\p{N}_$]*(\.[\p{L}_$][\p{L}\p{N}_$]*)*$/u;

/** Checks the name of the class with a program's `main` method. */
export function checkedClass(path: string, entryClass: string): string {
  if (typeof entryClass === 'string' && CLASS_NAME.test(entryClass)) return entryClass;
  const dotted = String(entryClass).replace(/\//g, '.');
  return refuse({
    path,
    what: 'entryClass',
    got: shown(entryClass),
    expected: 'the full name of a class',
    change: `write entryClass: ${respelled(entryClass, CLASS_NAME, 'shop.Fraud', dotted)}`,
  });
}

/** Checks the arguments of a program. */
export function checkedArguments(path: string, words: string[]): string[] {
  const change = `write arguments: ${textsCode(words, "['--threshold', '100']", /\s+/)}`;
  if (!Array.isArray(words)) {
    refuse({
      path,
      what: 'arguments',
      got: shown(words),
      expected: 'a list of strings',
      change,
    });
  }
  const wrong = words.find((word) => typeof word !== 'string' || word.includes('\0'));
  if (wrong !== undefined) {
    refuse({
      path,
      what: 'arguments',
      got: shown(wrong),
      expected: 'strings',
      change,
    });
  }
  return words;
}

/** Returns the path that a file would have in an image, for hints. Downloads and relative paths are put into `folder`. */
export function fileInImage(typed: unknown, folder: string): string {
  const file = String(typed).replace(/^(local|file):\/+/, '/');
  return file.startsWith('/') ? file : `${folder}/${file.split('/').at(-1)}`;
}
