import { shown } from './values';
import { refuse } from '../guarantees/message';

const CLASS_NAME = /^[\p{L}_$][\p{L}\p{N}_$]*(\.[\p{L}_$][\p{L}\p{N}_$]*)*$/u;

/** Checks the name of the class with a program's `main` method. */
export function checkedClass(path: string, entryClass: string): string {
  if (typeof entryClass === 'string' && CLASS_NAME.test(entryClass)) return entryClass;
  return refuse({
    path,
    what: 'entryClass',
    got: shown(entryClass),
    expected: 'the full name of a class',
    change: "write entryClass: 'shop.Fraud'",
  });
}

/** Checks the arguments of a program. */
export function checkedArguments(path: string, words: string[]): string[] {
  if (!Array.isArray(words)) {
    refuse({
      path,
      what: 'arguments',
      got: shown(words),
      expected: 'a list of strings',
      change: "write arguments: ['--threshold', '100']",
    });
  }
  const wrong = words.find((word) => typeof word !== 'string' || word.includes('\0'));
  if (wrong !== undefined) {
    refuse({
      path,
      what: 'arguments',
      got: shown(wrong),
      expected: 'strings',
      change: "write arguments: ['--threshold', '100']",
    });
  }
  return words;
}
