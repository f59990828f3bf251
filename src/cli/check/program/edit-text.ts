/*
 * Describes an edit of the program, and the code that reverts it.
 */

import { Edit, isProps } from './edits';
import { FACTORY, formatPropValue, isCodeList, PropValue, UNKNOWN_CODE } from '../../../core/manifests/program-record';
import { HIDDEN_VALUE } from '../../../core/secrets/hide-secrets';
import { formatShortList } from '../../../support/model/words';
import { describeValueChange } from '../output/value-text';

const HASHED_CODE = /<hash \w+>/;

/** Returns a value as people say it: `100Gi` for `Size.gibibytes(100)`. */
export function abbreviate(value: PropValue): string {
  return formatPropValue(value)
    .replace(/\bSize\.(\w)\w+\(([\d.]+)\)/g, (_, unit: string, amount: string) => `${amount}${unit.toUpperCase()}i`)
    .replace(/\bDuration\.(\w+)s\((\d+)\)/g, (_, unit: string, n: string) => `${n} ${unit}${n === '1' ? '' : 's'}`)
    .replace(/\bCpu\.millis\((\d+)\)/g, '$1m')
    .replace(/\b(?:Cpu\.units\(([\d.]+)\)|\w+Version\.of\('([^']*)'\))/g, '$1$2')
    .replace(/\b\w+Version\.V(\d[\d_]*)/g, (_, digits: string) => digits.replaceAll('_', '.'))
    .replace(
      /(?<![\w/-])(?:[\w/-]+\.)?add([A-Z]\w*)\('([^']*)'\)/g,
      (_, noun: string, name: string) => `${noun.toLowerCase()} ${name}`,
    );
}

/** Whether the values differ in more than their spelling, unlike a version's constant and its `of()`. */
export function changesValue({ was, is }: Edit): boolean {
  if (was === undefined || is === undefined) return true;
  return !/^\w+Version\./.test(formatPropValue(was)) || abbreviate(was) !== abbreviate(is);
}

/** Returns the name of an edited prop: `resources.memory.request`, `config['retention.ms']`. */
function formatProp({ prop }: Edit): string {
  const steps = prop.map((key, i) => (/^[a-z_]\w*$/i.test(key) ? `${i > 0 ? '.' : ''}${key}` : `['${key}']`));
  return prop[0] === FACTORY ? 'factory' : steps.join('');
}

/** Returns the prop with both values, or the call that was added or removed. */
export function describeEdit(edit: Edit): string {
  const { methods, prop, was, is } = edit;
  const subject = methods.map(abbreviate).reverse().join(' on ');
  if (prop.length === 0) return `${subject} ${is === undefined ? 'removed' : 'added'}`.trim();
  return `${subject}${subject && ', '}${formatProp(edit)}: ${describeValues(was, is)}`;
}

function describeValues(was: PropValue | undefined, is: PropValue | undefined): string {
  if (isCodeList(was) && isCodeList(is)) {
    const [removed, added] = [itemsOnlyIn(was, is), itemsOnlyIn(is, was)];
    if (removed.length === 0 && added.length > 0) return `with ${formatShortList(added)}`;
    if (added.length === 0 && removed.length > 0) return `without ${formatShortList(removed)}`;
    if (added.length > 0) {
      // the value of an option in a command
      const option = was[was.findIndex((item, i) => item !== is[i]) - 1] ?? '';
      return `${option.startsWith("'-") ? `${option} ` : ''}${describeValues(removed.join(', '), added.join(', '))}`;
    }
  }
  const [before, after] = [was, is].map((value) => (value === undefined ? 'not set' : abbreviate(value)));
  if (HASHED_CODE.test(before) && HASHED_CODE.test(after)) return 'changed';
  return describeDifferentPart(before, after) ?? describeValueChange(before, after);
}

function itemsOnlyIn(items: readonly string[], others: readonly string[]): string[] {
  const known = new Set(others);
  return items.filter((item) => !known.has(item)).map(abbreviate);
}

/** Returns the part in which two expressions differ, after the name of its prop, if that part is an expression too. */
function describeDifferentPart(was: string, is: string): string | undefined {
  const [before, after] = [was, is].map((code): string[] => code.match(/'(?:\\.|[^'\\])*'|\w[\w .-]*\w|./g) ?? []);
  const start = before.findIndex((token, i) => token !== after[i]);
  const afterFromEnd = after.slice(start).reverse();
  const end = before
    .slice(start)
    .reverse()
    .findIndex((token, i) => token !== afterFromEnd[i]);
  const parts = [before, after].map((tokens) => tokens.slice(start, tokens.length - end));
  if (
    start <= 0 ||
    end < 0 ||
    parts.some((part) => part.length === 0 || part.some((token) => '()[]{},'.includes(token)))
  ) {
    return undefined;
  }
  const [, prop] = /(\w+: )(?:\[[^\]]*)?$/.exec(before.slice(0, start).join('')) ?? [];
  return `${prop ?? ''}${describeValueChange(parts[0].join(''), parts[1].join(''))}`;
}

/** Returns the instruction that reverts an edit, with the previous code if the record has all of it. */
export function describeUndo(edit: Edit): string {
  const { methods, prop, was } = edit;
  const call = methods.at(-1);
  if (prop[0] === FACTORY || (was && prop.length === 0 && call === undefined)) return 'declare it as before';
  const name = prop.length > 0 ? formatProp(edit) : (call ?? 'the construct');
  if (was === undefined) return `remove ${name}`;
  const code =
    prop.length === 0 && isProps(was)
      ? formatPropValue({ ...was, [FACTORY]: name })
      : formatPropValue({ [prop.at(-1)!]: was }).slice('{ '.length, -' }'.length);
  const isWhole = !HASHED_CODE.test(code) && !code.includes(UNKNOWN_CODE) && !code.includes(HIDDEN_VALUE);
  return isWhole ? `write ${code} again` : `restore ${name}`;
}
