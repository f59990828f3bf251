import { misspellingHint } from './misspelling';
import { parseWithPasteHints, readTypedFile } from './pasted';
import { stringifyJson } from '../../core/manifests/json-text';
import { throwUsageError } from '../../core/manifests/read/usage-error';
import { readYaml } from '../../core/manifests/read/yaml';
import { Fields, isMap } from '../../core/manifests/value';

/**
 * Reads a file with a list of accepted findings. `checkEntry` checks each entry; `requiredKeys` are named in the error
 * for a file that is no list.
 */
export function readAcceptedFile<Entry>(
  file: string,
  requiredKeys: string[],
  checkEntry: (entry: Fields, place: string) => Entry,
): Entry[] {
  return parseWithPasteHints(file, readTypedFile(file, '--accepted'), (text) =>
    parseEntryList(file, text, requiredKeys).map((entry, i) => {
      const place = `${file}: entry ${i + 1}`;
      if (isMap(entry)) return checkEntry(entry, place);
      const [first] = requiredKeys;
      const [expected, change] = [`a map with ${requiredKeys.join(', ')}`, `write "${first}: " before the ${first}`];
      return throwUsageError(place, 'accepted finding', stringifyJson(entry), expected, change);
    }),
  );
}

/** Refuses an entry with another key than these. */
export function checkEntryKeys(entry: Fields, place: string, keys: string[]): void {
  const unknown = Object.keys(entry).find((key) => !keys.includes(key));
  if (unknown === undefined) return;
  const change = misspellingHint(unknown, keys) ?? 'correct or remove it';
  throwUsageError(place, 'accepted finding', `the key ${unknown}`, keys.join(', '), change);
}

function parseEntryList(file: string, text: string, requiredKeys: string[]): unknown[] {
  const [{ value = null, error, line = 1 } = {}, ...others] = readYaml(text);
  if (error) throwUsageError(`${file}:${error.line}`, 'accepted findings', error.text, 'YAML', 'correct it');
  if (value === null && others.length === 0) return [];
  if (!Array.isArray(value) || others.length > 0) {
    throwUsageError(
      `${file}:${line}`,
      'accepted findings',
      'something else',
      'one list',
      `begin each entry with "- ${requiredKeys[0]}: ", then write ${requiredKeys.slice(1).join(' and ')}`,
    );
  }
  return value;
}
