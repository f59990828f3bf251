/*
 * Compares the settings of servers with data, in workloads and in the custom resources of operators.
 */

import { ServerEffect } from './effects';
import { describeLostFolder, describeUnknownFolder, keepsFolders } from './server-folders';
import { DataServer, ServerChange } from './servers';
import { SERVERS } from '../../../catalogue/systems';
import { Effect } from '../../../core/changes/known-kind';
import { KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { at, asMaps, isMap, unionOfKeys } from '../../../core/manifests/value';
import { HIDDEN_VALUE } from '../../../core/secrets/hide-secrets';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { NAME_LABEL } from '../../../render/builtin/names';
import { parseQuantity } from '../../../render/builtin/quantity';
import { isText } from '../../../support/model/read/command-syntax';
import { listSettings } from '../../../support/model/read/setting-list';
import { readFieldSources, SettingSource } from '../../../support/model/read/setting-sources';
import { podSpecOf } from '../../../support/model/read/workload';
import { SettingsTable } from '../../../support/settings/table';
import { judgeSettings, ServerSettings, SettingFinding } from '../../model/settings/judge';
import { findName } from '../../model/settings/names';
import { readSettingsFields } from '../../model/settings/operator-fields';
import { Difference } from '../diff/difference';
import { Change } from '../diff/manifest-diff';
import { isUnder, Path, pathKey } from '../diff/path';

/** Returns the effects of the changed settings of a server in a workload. A cache without a volume has none. */
export function settingEffects(change: ServerChange): ServerEffect[] {
  const { previous, next } = change;
  const table = SERVERS.get(next.system.engine)!.settings;
  // a server that starts to write to its volume is meant to keep its data
  const startsToSave = previous.inMemory && next.pool.storage.value !== 'pod';
  const isEphemeral = previous.pool.storage.value === 'pod' && !startsToSave;
  if (isEphemeral && next.system.data.mayBeCache) return [];
  const isOfLibrary = isLibraryObject(next.pool.source);
  const [before, after] = [previous, next].map((server) => readServerSettings(server, table, isOfLibrary));
  return judgeSettings(before, after, table)
    .filter((finding) => (isOfLibrary ? isDeclaredByUser(finding, table) : !hasOwnRule(finding, change, table)))
    .filter(({ effect }) => !isEphemeral || !EFFECTS_ON_STORED_DATA.includes(effect))
    .map(toEffect);
}

/** The effects that need data from before the restart. */
const EFFECTS_ON_STORED_DATA = [Effect.DATA_NOT_FOUND, Effect.START_REFUSED];

function readServerSettings(
  { pool: { settings }, system, data, container }: DataServer,
  { program, library }: SettingsTable,
  isOfLibrary: boolean,
): ServerSettings {
  const counts = ({ kind, name }: SettingSource) =>
    isOfLibrary ? library?.sources.test(name) : kind !== 'file' || !system.data.ignoredFiles?.test(name);
  return {
    settings: listSettings(settings.sources.filter(counts), program),
    isComplete: isOfLibrary || settings.missingSources.length === 0,
    readsAllSources: isOfLibrary,
    family: data.family?.family.name,
    memoryBytes: parseQuantity(at(container, 'resources', 'limits', 'memory')),
  };
}

/** Whether a setting in an object of this library comes from the program's `config`. */
function isDeclaredByUser({ key, setting }: SettingFinding, { library }: SettingsTable): boolean {
  return library !== undefined && !isText(setting) && !findName(library.derived, key);
}

/** Returns the effects of the settings that a Job of this library changes in the running servers. */
export function taskSettingEffects({ kind, before, after }: Change): ServerEffect[] {
  if (kind !== 'batch/Job' || !before || !after || !isLibraryObject(after)) return [];
  const engine = labelOf(after, NAME_LABEL) ?? '';
  const table = SERVERS.get(engine)?.settings;
  const variable = table?.library?.taskVariable;
  if (!table || variable === undefined) return [];
  const [previous, next] = [before, after].map((job) => {
    const variables = asMaps(podSpecOf(job).containers).flatMap(({ env }) => asMaps(env));
    return readFieldSources(job, variable, ['config'], variables.find(({ name }) => name === variable)?.value);
  });
  return judgeSources(previous, next, table)
    .filter((finding) => isDeclaredByUser(finding, table))
    .map((finding) => ({ ...toEffect(finding), object: after }));
}

function judgeSources(previous: readonly SettingSource[], next: readonly SettingSource[], table: SettingsTable) {
  const [before, after] = [previous, next].map((sources) => ({
    settings: listSettings(sources, table.program),
    isComplete: true,
  }));
  return judgeSettings(before, after, table);
}

/** Whether the rules for the folder of the data or for the first start judge the setting. */
function hasOwnRule({ key, setting, effect }: SettingFinding, change: ServerChange, table: SettingsTable): boolean {
  if (effect !== Effect.NOT_KNOWN || change.previous.pool.storage.value === 'pod') return false;
  if (setting.source.reader === 'server' && change.next.system.data.firstStartVariables?.test(setting.source.name)) {
    return true;
  }
  const isReported = (describeLostFolder(change) ?? describeUnknownFolder(change)) !== undefined;
  return findName(table.folders ?? '', key) !== undefined && (isReported || keepsFolders(change));
}

function toEffect({ setting: { source, field }, was, is, isSecret, effect, remedy }: SettingFinding): ServerEffect {
  const hide = (value: string | undefined) => (isSecret && value !== undefined ? HIDDEN_VALUE : value);
  return { object: source.object, path: field, was: hide(was), is: hide(is), effect, remedy };
}

/** Returns the effects of the changed settings in an operator's resource. New groups of members have no data yet. */
export function operatorSettingEffects(before: KubeObject, after: KubeObject): ServerEffect[] {
  const previousFields = new Map(readSettingsFields(before).map((field) => [pathKey(field.path), field]));
  return readSettingsFields(after).flatMap(({ engine, type, path, sources }) => {
    const previous = previousFields.get(pathKey(path));
    if (!previous || (isLibraryObject(after) && type !== 'config')) return [];
    const table = SERVERS.get(engine)!.settings;
    return judgeSources(previous.sources, sources, table)
      .filter((finding) => !isLibraryObject(after) || isDeclaredByUser(finding, table))
      .map((finding) => ({ ...toEffect(finding), object: after }));
  });
}

/** Returns the differences that consist only of settings, which `operatorSettingEffects` judges one by one. */
export function operatorSettingDifferences({ before, after }: Change, remaining: Difference[]): Difference[] {
  if (!before || !after) return [];
  const fields = readSettingsFields(after).map(({ path }) => path);
  const hasOnlySettings = (path: Path, was: unknown, is: unknown): boolean => {
    if (fields.some((field) => isUnder(path, field))) return true;
    const [previous, next] = [was ?? {}, is ?? {}];
    if (!isMap(previous) || !isMap(next) || !fields.some((field) => isUnder(field, path))) return false;
    return unionOfKeys(previous, next).every((key) => hasOnlySettings([...path, key], previous[key], next[key]));
  };
  return remaining.filter(({ path, was, is }) => hasOnlySettings(path, was, is));
}
