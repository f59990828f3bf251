import { existsSync } from 'fs';
import { dirname, relative, resolve, sep } from 'path';
import { stringifyJson } from '../../../core/manifests/json-text';
import { formatObjectName } from '../../../core/manifests/kube-object';
import { throwUsageError } from '../../../core/manifests/read/usage-error';
import { Fields, isDeepEqual } from '../../../core/manifests/value';
import { canonicalValue } from '../../../support/settings/comparisons';
import { checkEntryKeys, readAcceptedFile } from '../../command/accepted-file';
import { misspellingHint } from '../../command/misspelling';
import { ChangeFinding } from '../compare';
import { CHANGE_RULES } from '../rules';
import { ACCEPTED_FILE } from '../usage';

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

const REQUIRED_KEYS = ['object', 'rule', 'reason'];
const ALLOWED_KEYS = [...REQUIRED_KEYS, 'field', 'value', 'folder'];

/**
 * Returns the accepted findings for a folder with manifests, with their folders relative to it. Only a file that is
 * named explicitly must exist.
 */
export function readAcceptedFindings(folder: string, explicitFile?: string): Acceptance[] {
  const file = explicitFile ?? ACCEPTED_FILE;
  if (explicitFile === undefined && !existsSync(file)) return [];
  return readAcceptedFile(file, REQUIRED_KEYS, checkAcceptance).flatMap((entry) => {
    const relativeFolder = entry.folder === undefined ? '' : relative(folder, resolve(dirname(file), entry.folder));
    return relativeFolder.startsWith('..') ? [] : [{ ...entry, folder: relativeFolder || undefined }];
  });
}

function checkAcceptance(entry: Fields, place: string): Acceptance {
  checkEntryKeys(entry, place, ALLOWED_KEYS);
  for (const key of [...REQUIRED_KEYS, ...['field', 'folder'].filter((optional) => Object.hasOwn(entry, optional))]) {
    if (typeof entry[key] !== 'string' || entry[key].trim() === '') {
      throwUsageError(
        place,
        key,
        entry[key] === undefined ? 'nothing' : stringifyJson(entry[key]),
        'a text',
        textHint(key, entry[key]),
      );
    }
  }
  const ruleIds = CHANGE_RULES.map(({ id }) => id);
  if (!ruleIds.includes(entry.rule)) {
    const change = misspellingHint(entry.rule, ruleIds) ?? 'copy the id from the finding';
    throwUsageError(place, 'rule', `'${entry.rule}'`, 'the id of a rule', change);
  }
  return entry as unknown as Acceptance;
}

/** Returns the hint for a value that YAML did not read as a text. */
function textHint(key: string, value: unknown): string {
  if (typeof value === 'number' || typeof value === 'boolean') return `write ${key}: '${value}'`;
  if (Array.isArray(value) && key !== 'reason' && value.length > 0) return `write one entry for each ${key}`;
  if (typeof value === 'object' && value !== null) return 'put the text in quotes';
  return `write one, such as ${key}: ${EXAMPLE_VALUES[key]}`;
}

const EXAMPLE_VALUES: Record<string, string> = {
  object: 'StatefulSet shop/store',
  rule: 'change/claim-templates',
  reason: 'the PVCs were enlarged by hand',
  field: 'spec.replicas',
  folder: 'dist/prod',
};

export function acceptsFinding(
  entry: Acceptance,
  { object, rule, path, is, environments = [] }: ChangeFinding,
): boolean {
  return (
    entry.object === formatObjectName(object) &&
    (entry.folder === undefined || environments.some((name) => `${name}${sep}`.startsWith(`${entry.folder}${sep}`))) &&
    entry.rule === rule &&
    (entry.field === undefined || entry.field === path) &&
    (!Object.hasOwn(entry, 'value') || isAcceptedValue(entry.value, is))
  );
}

/** The value of a setting is a text, but YAML reads `no` and `200` without quotes as a boolean and a number. */
function isAcceptedValue(accepted: unknown, is: unknown): boolean {
  if (typeof is !== 'string' || typeof accepted === 'object') return isDeepEqual(accepted, is);
  return typeof accepted === 'boolean'
    ? canonicalValue(String(accepted)) === canonicalValue(is)
    : String(accepted) === is;
}
