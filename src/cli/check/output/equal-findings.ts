/*
 * Joins the objects that have equal findings, such as those of many clusters after an upgrade of the library.
 */

import { FindingGroup } from './finding-groups';
import { describeValueChange } from './value-text';
import { stringifyJson } from '../../../core/manifests/json-text';
import { isMap } from '../../../core/manifests/value';
import { FILES_ANNOTATION } from '../../../render/builtin/names';
import { groupByKeys } from '../diff/memoize';
import { failsCheck, ReportedFinding } from '../verdict';

/** The findings of one object, or those that the same object has in several clusters. */
export interface SharedFindings {
  /** With several clusters, their names and hashes are replaced by placeholders. */
  readonly groups: FindingGroup[];
  /** `namespace/name` of each cluster, if there are several. */
  readonly clusters?: string[];
}

/** Joins the objects of this library whose findings differ only in names and hashes. Failing ones stay separate. */
export function joinEqualFindings(objects: FindingGroup[][]): SharedFindings[] {
  const keyOf = (groups: FindingGroup[]) => {
    const findings = groups.flat();
    const isSeparate = findings[0].instance === undefined || findings.some(failsCheck);
    return stringifyJson(isSeparate ? findings : findings.map(withPlaceholders).map(printedParts));
  };
  return [...groupByKeys(objects, (groups) => [keyOf(groups)]).values()].map((equal) =>
    equal.length === 1
      ? { groups: equal[0] }
      : {
          groups: equal[0].map(([first, ...others]) => [withPlaceholders(first), ...others.map(withPlaceholders)]),
          clusters: equal
            .map(([[{ object, instance }]]) => [object.namespace, instance].filter(Boolean).join('/'))
            .sort(new Intl.Collator('en', { numeric: true }).compare),
        },
  );
}

/** Of a long text, only the changed lines are printed. */
function printedParts({ was, is, ...finding }: ReportedFinding): object {
  return { ...finding, difference: describeValueChange(was, is) };
}

/** The end of the names of a task's Job and ConfigMap. */
const TASK_HASH = /(?<=<cluster>-[a-z-]+-)[0-9a-f]{10}\b/g;

function withPlaceholders(finding: ReportedFinding): ReportedFinding {
  const { object, instance, path, was, is, remedy } = finding;
  const replaceNames = (text: string, hash = '<hash>') =>
    replaceWord(replaceWord(text, instance, '<cluster>'), object.namespace, '<namespace>').replace(TASK_HASH, hash);
  const replaceValue = (value: unknown, hash: string) =>
    mapTexts(value, (text) => (path.endsWith(`[${FILES_ANNOTATION}]`) ? hash : replaceNames(text, hash)));
  return {
    ...finding,
    object: { ...object, namespace: undefined, name: replaceNames(object.name) },
    instance: undefined,
    place: undefined,
    was: replaceValue(was, '<hash>'),
    is: replaceValue(is, '<new hash>'),
    remedy: remedy && replaceNames(remedy),
  };
}

/** Replaces a name where it begins a value, or a part of an address or path. */
function replaceWord(text: string, word: string | undefined, placeholder: string): string {
  if (word === undefined || !/^[a-z0-9-]+$/.test(word)) return text;
  return text.replace(new RegExp(`(?<![\\w<-])${word}(?![\\w>])`, 'g'), placeholder);
}

function mapTexts(value: unknown, replace: (text: string) => string): unknown {
  if (typeof value === 'string') return replace(value);
  if (Array.isArray(value)) return value.map((item) => mapTexts(item, replace));
  if (!isMap(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapTexts(item, replace)]));
}
