/*
 * Fits a judgement to the version of its system.
 */

import { SERVERS } from '../../catalogue/systems';
import { isLibraryObject } from '../../render/builtin/library-objects';
import { System } from '../../support/model/system';
import { DecidingField, Judgement } from '../../support/model/verdict';
import { compareToLimit, Feature, isInRange, VersionRange } from '../../support/versions/feature';

/** Synthesis has checked the version of a construct. */
function featuresOf({ family, objects }: System): readonly Feature[] {
  return isLibraryObject(objects[0]) ? [] : (SERVERS.get(family)?.features.features ?? []);
}

function versionFor({ program }: Feature, system: System): string | undefined {
  return program === undefined ? system.originalVersion : undefined;
}

function isLacking(feature: Feature, system: System, range: VersionRange = feature): boolean {
  const version = versionFor(feature, system);
  return version !== undefined && !isInRange(version, range);
}

/** `RabbitMQ 4.0.5 or later`. */
function describeRange({ program, since, until }: Feature, { family }: System): string {
  const title = program ?? SERVERS.get(family)!.model.title;
  return since === undefined ? `${title} before ${until}` : `${title} ${since} or later`;
}

/** Returns the feature in the texts that needs the newest version. */
function findNewest(features: readonly Feature[], texts: readonly string[]): Feature | undefined {
  return features
    .filter(({ name, aliases = [] }) => [name, ...aliases].some((words) => texts.some((text) => text.includes(words))))
    .sort((a, b) => compareToLimit(`${b.since}.0`, `${a.since}.0`))[0];
}

/** Returns the verdict `unknown` if the servers have a setting that their version lacks. */
export function judgeForeignSetting(system: System): Judgement | undefined {
  for (const feature of featuresOf(system)) {
    const found = feature.written && system.settings?.findMatch(feature.written);
    if (!found || !isLacking(feature, system, feature.accepted)) continue;
    const range = describeRange(feature, system);
    return {
      verdict: 'unknown',
      reason: `the servers may not start, because ${feature.name} needs ${range}`,
      change: `remove that setting${feature.since === undefined ? '' : `, or upgrade to ${range}`}`,
      fields: [found.field],
    };
  }
  return undefined;
}

/**
 * Gives an old version the advice that it can follow, which may begin with an upgrade. If the version is not known, the
 * advice and the deciding settings name the one that they need.
 */
export function fitToVersion<J extends Judgement>(judgement: J, system: System): J {
  const features = featuresOf(system);
  const added = features.filter(({ since }) => since !== undefined);
  const lacking = added.filter((feature) => isLacking(feature, system));
  const uncertain = added.filter((feature) => versionFor(feature, system) === undefined);
  const fit = (text: string) => {
    const needed = findNewest(uncertain, [text]);
    const fitted = lacking.reduce((words, { name, instead = name }) => words.replaceAll(name, instead), text);
    return needed ? `${fitted} (needs ${describeRange(needed, system)})` : fitted;
  };
  const [clauses, steps] = [judgement.change?.split('; ').map(fit), judgement.steps?.map(fit)];
  const upgradeFor = (texts: readonly string[]) => {
    const needed = findNewest(lacking, texts);
    return needed ? [`upgrade to ${describeRange(needed, system)}, for ${needed.name}`] : [];
  };
  const doubts = features
    .filter((feature) => versionFor(feature, system) === undefined || isLacking(feature, system))
    .filter((feature) => judgement.fields.some((field) => isSettingOf(field, feature)))
    .map((feature) => `${feature.name} needs ${describeRange(feature, system)}`);
  return {
    ...judgement,
    reason: [judgement.reason, ...doubts].join('; '),
    ...(clauses && { change: [...upgradeFor(clauses), ...clauses].join('; ') }),
    ...(steps && { steps: [...upgradeFor(steps), ...steps] }),
  };
}

/** The fields of a custom resource are left out, because an operator that lacks one refuses it. */
function isSettingOf({ path, value }: DecidingField, { name, program }: Feature): boolean {
  const normalize = (text: string) => text.toLowerCase().replace(/[_-]/g, '.');
  const isField = program !== undefined && !path.includes(' ');
  return value !== undefined && !isField && normalize(path).endsWith(normalize(name));
}

/** Returns the version with which the features are compared: for a fork, that of the original. */
export function originalVersion(family: string, software: string, version?: string): string | undefined {
  if (software === family) return version;
  return SERVERS.get(family)?.features.forks?.[software]?.(version);
}
