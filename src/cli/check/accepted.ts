import { existsSync, readFileSync } from 'fs';
import { dirname, resolve } from 'path';
import { Finding } from './compare';
import { RULES } from './rules';
import { jsonText } from '../../core/manifests/json-text';
import { nameText } from '../../core/manifests/kube-object';
import { manifestFile } from '../../core/manifests/read/folder';
import { wrong } from '../../core/manifests/read/usage-error';
import { readYaml } from '../../core/manifests/read/yaml';
import { isMap, same } from '../../core/manifests/value';

/** The default file, in the working directory. Its name does not end like that of a YAML file, so kubectl and GitOps tools don't treat it as a manifest. */
export const ACCEPTED_FILE = 'cdk8s-data.accepted';

/** A finding that a person reviewed. */
export interface Acceptance {
  /** The object as in the text output: `StatefulSet shop/store`. */
  readonly object: string;
  readonly rule: string;
  readonly reason: string;
  /** The path of the field. Without it, all findings of the rule in the object are accepted. */
  readonly field?: string;
  /** The new value. If the field has another value, the finding is not accepted. */
  readonly value?: unknown;
  /** The folder with the manifests, if there are several environments. */
  readonly folder?: string;
}

const NEEDED = ['object', 'rule', 'reason'];
const KEYS = [...NEEDED, 'field', 'value', 'folder'];

/** Returns the accepted findings for a folder with manifests. Only a file that is named explicitly must exist. */
export function acceptedFor(folder: string, named?: string): Acceptance[] {
  const file = named ?? ACCEPTED_FILE;
  if (named === undefined && !existsSync(file)) return [];
  return readAccepted(file, NEEDED, checked)
    .filter((entry) => entry.folder === undefined || resolve(dirname(file), entry.folder) === resolve(folder));
}

/** Reads a file with a list of accepted findings. `check` validates an entry, which needs the keys `needed`. */
export function readAccepted<Entry>(file: string, needed: string[], check: (entry: unknown, place: string) => Entry): Entry[] {
  const [{ value = null, error, line = 1 } = {}, ...others] = readYaml(manifestFile(file, bytesOf(file)).text);
  if (error) wrong(`${file}:${error.line}`, 'accepted findings', error.text, 'YAML', 'correct it');
  if (value === null && others.length === 0) return [];
  if (!Array.isArray(value) || others.length > 0) wrong(`${file}:${line}`, 'accepted findings', 'something else', 'one list', `begin each entry with "- ${needed[0]}: ", then write ${needed.slice(1).join(' and ')}`);
  return value.map((entry, i) => check(entry, `${file}: entry ${i + 1}`));
}

function bytesOf(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    return wrong(file, '--accepted', (error as Error).message, 'a file that can be read', 'name one that exists');
  }
}

function checked(entry: unknown, place: string): Acceptance {
  if (!isMap(entry)) return wrong(place, 'accepted finding', jsonText(entry), `a map with ${NEEDED.join(', ')}`, 'write "object: " before the object');
  const unknown = Object.keys(entry).find((key) => !KEYS.includes(key));
  if (unknown !== undefined) wrong(place, 'accepted finding', `the key ${unknown}`, KEYS.join(', '), 'correct or remove it');
  for (const key of [...NEEDED, ...['field', 'folder'].filter((optional) => Object.hasOwn(entry, optional))]) {
    if (typeof entry[key] !== 'string' || entry[key].trim() === '') wrong(place, key, entry[key] === undefined ? 'nothing' : jsonText(entry[key]), 'a text', `write ${key}: ${EXAMPLES[key]}`);
  }
  if (!RULES.some(({ id }) => id === entry.rule)) wrong(place, 'rule', `'${entry.rule}'`, 'the id of a rule', 'copy the id from the finding');
  return entry as unknown as Acceptance;
}

const EXAMPLES: Record<string, string> = {
  object: 'StatefulSet shop/store', rule: 'change/claim-templates', reason: 'the claims were enlarged by hand', field: 'spec.replicas', folder: 'dist/prod',
};

export function accepts(entry: Acceptance, { object, rule, path, is }: Finding): boolean {
  return entry.object === nameText(object)
    && entry.rule === rule
    && (entry.field === undefined || entry.field === path)
    && (!Object.hasOwn(entry, 'value') || same(entry.value, is));
}
