/*
 * Finds the edit that has caused a finding, if a commit has several. Manifests do not say which prop a field comes
 * from, so this compares the names and values of both.
 */

import { abbreviate } from './edit-text';
import { Edit, methodsKey } from './edits';
import { stringifyJson } from '../../../core/manifests/json-text';
import { groupByKeys } from '../../../core/manifests/lookups';
import { CallName } from '../../../core/manifests/program-record';
import { ChangeFinding } from '../compare';
import { DECLARED_API_VERSION } from '../systems/systems';

/** The weight of each kind of clue. */
const WEIGHTS = { call: 8, name: 4, was: 2, is: 2, word: 1, advice: 1 };
type Clue = `${keyof typeof WEIGHTS} ${string}`;

/** A clue that more edits have tells nothing. Ignoring it keeps the time linear. */
const MAX_EDITS_WITH_CLUE = 16;

/** The words that most paths have. */
const COMMON_WORDS = ['container', 'data', 'metadata', 'name', 'spec', 'template', 'value'];

/** The edits that fit a finding best, and all whose old and new value it shows. */
export interface Match {
  readonly edits: readonly Edit[];
  /** Whether more than a word of the field's path fits. */
  readonly isStrong: boolean;
}

/** Returns the function that matches findings with some edits. `calls`: those that have written the changed field. */
export function editMatcher(edits: readonly Edit[]): (finding: ChangeFinding, calls: readonly CallName[]) => Match {
  const index = groupByKeys(edits, cluesOfEdit);
  return (finding, calls) => {
    const scores = new Map<Edit, number>();
    const valueKinds = new Map<Edit, Set<string>>();
    let best = 0;
    for (const clue of new Set(cluesOfFinding(finding, calls))) {
      const found = index.get(clue) ?? [];
      const kind = clue.split(' ', 1)[0] as keyof typeof WEIGHTS;
      for (const edit of found.length > MAX_EDITS_WITH_CLUE ? [] : found) {
        if (kind === 'was' || kind === 'is') valueKinds.set(edit, (valueKinds.get(edit) ?? new Set()).add(kind));
        scores.set(edit, (scores.get(edit) ?? 0) + WEIGHTS[kind]);
        best = Math.max(best, scores.get(edit)!);
      }
    }
    const fitting = [...scores.keys()].filter((edit) => scores.get(edit) === best || valueKinds.get(edit)?.size === 2);
    return { edits: fitting, isStrong: best > 1 };
  };
}

function cluesOfEdit({ construct, methods, prop, was, is }: Edit): Clue[] {
  const [before, after] = [was, is].map((value) => (value === undefined || prop.length === 0 ? '' : abbreviate(value)));
  // the first argument of a method names a topic, a user or a workload
  const name = /\('?([^,')]+)/.exec(methods.at(-1) ?? '')?.[1];
  return [
    ...(methods.length > 0 || prop.length === 0 ? [callClue(construct, methods)] : []),
    ...(name === undefined ? [] : [`name ${name}` as const]),
    ...valueClues(before, after),
    ...wordClues(prop.join(' ')),
    ...prop.filter((key) => /[a-z][A-Z]/.test(key)).map((key) => `advice ${key}` as const),
  ];
}

function cluesOfFinding({ object, path, was, is, remedy = '' }: ChangeFinding, calls: readonly CallName[]): Clue[] {
  const names = object.apiVersion === DECLARED_API_VERSION ? object.name.split('/').slice(1) : [];
  const [before, after] = [was, is].map((value) => (typeof value === 'string' ? value : stringifyJson(value ?? '')));
  return [
    ...calls.flatMap(({ construct, methods = [] }) =>
      [[], ...methods].map((_, i) => callClue(construct, methods.slice(0, i))),
    ),
    ...names.map((name) => `name ${name}` as const),
    ...valueClues(before, after),
    ...wordClues(path),
    ...(remedy.match(/\w+/g) ?? []).map((word) => `advice ${word}` as const),
  ];
}

function callClue(construct: string, methods: readonly string[]): Clue {
  return `call ${construct} ${methodsKey(methods)}`;
}

/** Returns the parts that only the old value has, and those that only the new one has. */
function valueClues(was: string, is: string): Clue[] {
  const [before, after] = [was, is].map((text) => new Set(text.match(/\w+(?:[.-]\w+)*/g)?.flatMap(withNumbers)));
  return [
    ...[...before].filter((part) => !after.has(part)).map((part) => `was ${part}` as const),
    ...[...after].filter((part) => !before.has(part)).map((part) => `is ${part}` as const),
  ];
}

/** Adds the longer numbers in a part, such as the major version in the tag `17.4-trixie`. */
function withNumbers(part: string): string[] {
  return [part, ...part.split(/[.-]/).filter((piece) => /^\d\d+$/.test(piece))];
}

function wordClues(path: string): Clue[] {
  return (path.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? [])
    .map((word) => word.toLowerCase().replace(/s$/, ''))
    .filter((word) => !COMMON_WORDS.includes(word))
    .map((word) => `word ${word}` as const);
}
