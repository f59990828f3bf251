import { existsSync } from 'fs';
import { dirname, relative, resolve, sep } from 'path';
import { Finding } from './compare';
import { RULES } from './rules';
import { jsonText } from '../../core/manifests/json-text';
import { nameText } from '../../core/manifests/kube-object';
import { wrong } from '../../core/manifests/read/usage-error';
import { isMap, same } from '../../core/manifests/value';
import { readAccepted } from '../command/accepted-file';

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

/** Returns the accepted findings for a folder with manifests, with their folders relative to it. Only a file that is named explicitly must exist. */
export function acceptedFor(folder: string, named?: string): Acceptance[] {
  const file = named ?? ACCEPTED_FILE;
  if (named === undefined && !existsSync(file)) return [];
  return readAccepted(file, NEEDED, checked).flatMap((entry) => {
    const below = entry.folder === undefined ? '' : relative(folder, resolve(dirname(file), entry.folder));
    return below.startsWith('..') ? [] : [{ ...entry, folder: below || undefined }];
  });
}

function checked(entry: unknown, place: string): Acceptance {
  if (!isMap(entry)) {
    return wrong(
      place,
      'accepted finding',
      jsonText(entry),
      `a map with ${NEEDED.join(', ')}`,
      'write "object: " before the object',
    );
  }
  const unknown = Object.keys(entry).find((key) => !KEYS.includes(key));
  if (unknown !== undefined) {
    wrong(place, 'accepted finding', `the key ${unknown}`, KEYS.join(', '), 'correct or remove it');
  }
  for (const key of [...NEEDED, ...['field', 'folder'].filter((optional) => Object.hasOwn(entry, optional))]) {
    if (typeof entry[key] !== 'string' || entry[key].trim() === '') {
      wrong(
        place,
        key,
        entry[key] === undefined ? 'nothing' : jsonText(entry[key]),
        'a text',
        `write ${key}: ${EXAMPLES[key]}`,
      );
    }
  }
  if (!RULES.some(({ id }) => id === entry.rule)) {
    wrong(place, 'rule', `'${entry.rule}'`, 'the id of a rule', 'copy the id from the finding');
  }
  return entry as unknown as Acceptance;
}

const EXAMPLES: Record<string, string> = {
  object: 'StatefulSet shop/store',
  rule: 'change/claim-templates',
  reason: 'the PVCs were enlarged by hand',
  field: 'spec.replicas',
  folder: 'dist/prod',
};

export function accepts(entry: Acceptance, { object, rule, path, is, environments = [] }: Finding): boolean {
  return (
    entry.object === nameText(object) &&
    (entry.folder === undefined || environments.some((name) => `${name}${sep}`.startsWith(`${entry.folder}${sep}`))) &&
    entry.rule === rule &&
    (entry.field === undefined || entry.field === path) &&
    (!Object.hasOwn(entry, 'value') || same(entry.value, is))
  );
}
