/*
 * Compares two lists of settings with the table of their system.
 *
 * The tables don't depend on the server's version, so a setting that an older version lacks can pass. Each mounted file
 * counts, whether or not the server loads it.
 */

import { findName, settingKey } from './names';
import { Effect } from '../../../core/changes/known-kind';
import { groupByKeys } from '../../../core/manifests/lookups';
import { HIDDEN_VALUE, hideSecrets } from '../../../core/secrets/hide-secrets';
import { ARGUMENT, isText, OTHER_TEXT } from '../../../support/model/read/command-syntax';
import { WrittenSetting } from '../../../support/model/read/setting-list';
import { COMMON_HARMLESS, COMMON_RULES } from '../../../support/settings/common';
import { canonicalValue } from '../../../support/settings/comparisons';
import { Harm, needsReview, SettingRule, SettingsTable, ValueChange } from '../../../support/settings/table';

/** The settings of a server before or after a change, and the facts on which their meaning depends. */
export interface ServerSettings {
  readonly settings: readonly WrittenSetting[];
  /** False if the input lacks a source, in which any setting may have any value. */
  readonly isComplete: boolean;
  /** True if the server is known to read each of the sources. */
  readonly readsAllSources?: boolean;
  /** The name of the image's family. */
  readonly family?: string;
  readonly memoryBytes?: number;
}

/** A changed setting that is not known to be harmless. */
export interface SettingFinding {
  readonly key: string;
  /** Its new occurrence, or the previous one if it was removed. */
  readonly setting: WrittenSetting;
  readonly was?: string;
  readonly is?: string;
  /** Whether a value may be a password, or come from a Secret. */
  readonly isSecret: boolean;
  readonly effect: Effect;
  readonly remedy: string;
}

/** Returns the changed settings that are harmful or not known. */
export function judgeSettings(previous: ServerSettings, next: ServerSettings, table: SettingsTable): SettingFinding[] {
  const [before, after] = [previous, next].map(({ settings }) =>
    groupByKeys(settings, ({ name }) => [settingKey(name, table)]),
  );
  const valuesOf: ValueChange['valuesOf'] = (name) => {
    const key = settingKey(name, table);
    return [lastValue(before.get(key)), lastValue(after.get(key))];
  };
  const comparison = { table, previous, next, valuesOf };
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((key) =>
    judgeSetting(key, before.get(key) ?? [], after.get(key) ?? [], comparison),
  );
}

interface SettingsComparison extends Pick<ValueChange, 'valuesOf'> {
  readonly table: SettingsTable;
  readonly previous: ServerSettings;
  readonly next: ServerSettings;
}

function lastValue(occurrences: readonly WrittenSetting[] = []): string | undefined {
  return occurrences[occurrences.length - 1]?.value;
}

function allValues(occurrences: readonly WrittenSetting[]): string | undefined {
  return occurrences.length > 0 ? occurrences.map(({ value }) => value).join('\n') : undefined;
}

/** Names the source of a setting, independently of the object that has it. */
function placeOf({ source: { kind, name, reader } }: WrittenSetting): string {
  return kind === 'command' ? kind : `${kind} ${name} of ${reader}`;
}

/**
 * Judges a setting in each source in which it changes, because several files may be for different roles. If a source
 * lacks it on one side, the value of the other sources applies there.
 */
function judgeSetting(
  key: string,
  before: readonly WrittenSetting[],
  after: readonly WrittenSetting[],
  comparison: SettingsComparison,
): SettingFinding[] {
  const [previousByPlace, nextByPlace] = [before, after].map((all) => groupByKeys(all, (one) => [placeOf(one)]));
  const isUnnamed = isText(after[0] ?? before[0]);
  const isSecret = [...before, ...after].some(
    ({ name, value, source }) => source.object.kind === 'Secret' || hideSecrets(value, [name]) === HIDDEN_VALUE,
  );
  const decidingOccurrences = (all: readonly WrittenSetting[]) =>
    isUnnamed ? [] : all.filter((one) => placeOf(one) === placeOf(all[all.length - 1]));
  const findings = [...new Set([...nextByPlace.keys(), ...previousByPlace.keys()])].flatMap((place) => {
    const [previous, next] = [previousByPlace.get(place), nextByPlace.get(place)];
    const [from, to] = [previous ?? decidingOccurrences(before), next ?? decidingOccurrences(after)];
    const [setting] = (next ?? from).slice(-1);
    const report = (harm: Harm | undefined, was?: string, is?: string): SettingFinding[] =>
      harm ? [{ key, setting, was, is, isSecret, effect: harm.effect, remedy: formatRemedy(setting, harm) }] : [];
    const [was, is] = [from, to].map(allValues);
    if (was !== is) return report(findHarm(key, was, is, comparison), was, is);
    if (previous && next) return report(findHarmOfLowerLimit(key, setting.value, comparison), was, is);
    return report(findHarmOfMove(key, after, comparison), `in ${from[0].source.label}`, `in ${to[0].source.label}`);
  });
  // a setting that moves is found in both sources
  return findings.filter(({ was, is }, i) => findings.findIndex((one) => one.was === was && one.is === is) === i);
}

/** Judges an unchanged setting that fitted the previous memory limit. */
function findHarmOfLowerLimit(key: string, value: string, comparison: SettingsComparison): Harm | undefined {
  const { table, previous, next, valuesOf } = comparison;
  if (previous.memoryBytes === next.memoryBytes) return undefined;
  const rule = [...table.rules, ...COMMON_RULES].find(({ names }) => findName(names, key));
  const fits = ({ memoryBytes }: ServerSettings) =>
    rule?.isHarmless?.({ previous: value, next: value, valuesOf, memoryBytes });
  return fits(previous) && !fits(next)
    ? needsReview('it is not below the new memory limit, so the server may be killed')
    : undefined;
}

/** Judges a setting that keeps its value in another source. It counts only if the server reads that source. */
function findHarmOfMove(
  key: string,
  after: readonly WrittenSetting[],
  comparison: SettingsComparison,
): Harm | undefined {
  const isNamedByCommand = (file: string) =>
    comparison.next.settings.some(({ source, value }) => source.kind === 'command' && value.endsWith(`/${file}`));
  const isRead =
    comparison.next.readsAllSources ||
    after.some(({ source: { kind, name } }) => kind === 'command' || isNamedByCommand(name));
  const harmIfIgnored = isRead ? undefined : findHarm(key, lastValue(after), undefined, comparison);
  return harmIfIgnored && needsReview('the setting has moved', 'check that the server reads it in its new place');
}

/** Returns the harm of another value, or undefined if it is harmless. Repeated values are separated by line breaks. */
function findHarm(
  key: string,
  was: string | undefined,
  is: string | undefined,
  { table, previous, next, valuesOf }: SettingsComparison,
): Harm | undefined {
  const unknown = needsReview('the change is not known to be harmless', `see ${table.manual}`);
  for (const [rules, harmless] of [
    [table.rules, table.harmless],
    [COMMON_RULES, COMMON_HARMLESS],
  ] as const) {
    for (const rule of rules.filter(({ names }) => findName(names, key))) {
      const values = { previous: was ?? defaultOf(key, rule, previous), next: is ?? defaultOf(key, rule, next) };
      if (rule.to === undefined || isSameValue(rule.to, lastLine(values.next))) {
        return applyRule(rule, { ...values, valuesOf, memoryBytes: next.memoryBytes }, unknown);
      }
    }
    if (findName(harmless, key)) return undefined;
  }
  return isSameValue(was, is) ? undefined : unknown;
}

function defaultOf(key: string, rule: SettingRule, { isComplete, family = '' }: ServerSettings): string | undefined {
  return isComplete ? (rule.imageDefaults?.[family] ?? findName(rule.names, key)?.value) : undefined;
}

function lastLine(values: string | undefined): string | undefined {
  return values?.slice(values.lastIndexOf('\n') + 1);
}

/** Whether two values are known to be equal. Only the spelling of a switch may differ. */
function isSameValue(a: string | undefined, b: string | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  return a === b || (/^(on|off)$/.test(canonicalValue(a)) && canonicalValue(a) === canonicalValue(b));
}

function applyRule({ isHarmless, harm, isRepeatable }: SettingRule, all: ValueChange, unknown: Harm): Harm | undefined {
  if (isSameValue(all.previous, all.next)) return undefined;
  const change = isRepeatable ? all : { ...all, previous: lastLine(all.previous), next: lastLine(all.next) };
  // an earlier occurrence changed, which may be in another branch of a script
  if (isSameValue(change.previous, change.next)) return unknown;
  const areKnown = [change.previous, change.next].every((value) => value !== undefined && !value.includes('$'));
  const result = isHarmless ? isHarmless(change) : false;
  if (result === true) return undefined;
  if (!harm) return unknown;
  if ((result === false && areKnown) || harm.effect === Effect.NOT_KNOWN) return harm;
  const outcome = `the previous or the new value is not known. In the worst case, ${describeHarm(harm)}`;
  return { effect: Effect.NOT_KNOWN, outcome };
}

function describeHarm({ effect, outcome, alternative }: Harm): string {
  if (effect === Effect.NOT_KNOWN) return outcome;
  return `${outcome}. Keep the previous value${alternative === undefined ? '' : `, or ${alternative}`}`;
}

function formatRemedy(setting: WrittenSetting, harm: Harm): string {
  return `${describeSetting(setting)}: ${describeHarm(harm)}`;
}

function describeSetting({ name, source }: WrittenSetting): string {
  const place = source.words ? `the command of container ${source.name}` : source.name || source.label;
  if (name === OTHER_TEXT) return place;
  return name === ARGUMENT ? `an argument in ${place}` : name;
}
