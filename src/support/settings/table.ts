/*
 * What is known of the settings of a system. A setting that its table lacks is not judged.
 */

import { Effect } from '../../core/changes/known-kind';

export interface SettingsTable {
  /** The reference of the settings, which is the source of the table. */
  readonly manual: string;
  /** Matches the names of the programs that start a server, and of their subcommands. */
  readonly program: RegExp;
  /**
   * Matches the start of a name that does not belong to the setting, such as the prefix of a variable or a section. It
   * gets the name in lower case, with dots between its words.
   */
  readonly prefix?: RegExp;
  /** Other names of settings, such as the variables of an image: `alias=name`, separated by white space. */
  readonly aliases?: string;
  /** The settings with the folders of the data, which read/data.ts compares. */
  readonly folders?: string;
  /** The first rule that applies to a change decides. Rules are tried before `harmless`. */
  readonly rules: readonly SettingRule[];
  /**
   * The settings that lose no data and keep none from being read, with any value. Names are separated by white space,
   * and `*` stands for any text. Case and the separators of words don't matter.
   */
  readonly harmless: string;
  /** Set if this library runs the system. */
  readonly library?: LibrarySettings;
}

/** Tells the settings that a program declares from those that the constructs write by themselves. */
export interface LibrarySettings {
  /** The names of the files with the program's `config`, or of the container that has it as arguments. */
  readonly sources: RegExp;
  /** The variable of a Job with the settings that it changes in the running servers, one on each line. */
  readonly taskVariable?: string;
  /** The settings that the constructs derive from other props, or whose changes they report themselves. */
  readonly derived: string;
}

export interface SettingRule {
  /** Names as in `harmless`. Each may be followed by its default: `fsync=on`. */
  readonly names: string;
  /** The defaults that hold only in a family of images, by the name of the family. */
  readonly imageDefaults?: Readonly<Record<string, string>>;
  /** Limits the rule to this new value. */
  readonly to?: string;
  /** Whether all occurrences count, and not only the last. `isHarmless` then gets one on each line. */
  readonly isRepeatable?: boolean;
  /** Without it, no other value is harmless. */
  readonly isHarmless?: Comparison;
  /** The effect of a change that is not harmless. Without it, that change is not judged. */
  readonly harm?: Harm;
}

/** Returns whether a change is harmless, or undefined if its values don't show that. */
export type Comparison = (change: ValueChange) => boolean | undefined;

/** The values are undefined if the setting is absent and its default is not known. */
export interface ValueChange {
  readonly previous?: string;
  readonly next?: string;
  /** The memory limit of the server's container. */
  readonly memoryBytes?: number;
  /** Returns the previous and the new value of another setting, without defaults. */
  valuesOf(name: string): [string | undefined, string | undefined];
}

export interface Harm {
  readonly effect: Effect;
  /** What happens, as a clause without a full stop. */
  readonly outcome: string;
  /** What to do instead of keeping the previous value. */
  readonly alternative?: string;
}

export function startsWithoutData(outcome: string, alternative?: string): Harm {
  return { effect: Effect.DATA_NOT_FOUND, outcome, alternative };
}

export function deletesEarlier(outcome: string): Harm {
  const alternative = 'let this rule through if that data is not needed';
  return { effect: Effect.RETENTION_SHORTENED, outcome, alternative };
}

export function lowersDurability(outcome: string): Harm {
  const alternative = 'let this rule through if you accept that loss';
  return { effect: Effect.DURABILITY_LOWERED, outcome, alternative };
}

export function refusesToStart(outcome: string, alternative?: string): Harm {
  return { effect: Effect.START_REFUSED, outcome, alternative };
}

/** The effect depends on the data or the clients, so the change is not judged. */
export function needsReview(outcome: string, nextStep: string = 'check whether you can accept that'): Harm {
  return { effect: Effect.NOT_KNOWN, outcome: `${outcome}: ${nextStep}` };
}
