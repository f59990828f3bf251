/*
 * Reads the values of `COST_OPTIONS`: the prices, and the facts that manifests lack.
 */

import { readPrices } from './prices/price-file';
import { Prices } from './prices/prices';
import { COST_OPTIONS } from './shared-options';
import { nearestWholeNumber } from '../../core/props/hint-code';
import { HOURS_PER_MONTH } from '../../support/cost/model';
import { GIB, normalizeAcceleratorModel } from '../../support/cost/pods';
import { readingsOfAmount } from '../command/amount';
import { refuse } from '../command/arguments';

/** The facts about one item. Traffic is in GB a month, and backups are in GiB. */
export interface UsageFacts {
  readonly writes?: number;
  readonly reads?: number;
  readonly backups?: number;
  readonly accelerator?: string;
}

/** One argument such as `--writes events=10MB/s`. */
export interface GivenFact {
  readonly option: keyof UsageFacts;
  readonly name: string;
  readonly value: number | string;
}

export interface CostOptions {
  /** Only the chosen clouds. */
  readonly prices: Prices;
  /** Whether `--on` has chosen them. */
  readonly hasChosenClouds: boolean;
  readonly facts: readonly GivenFact[];
  readonly zones: number;
  readonly today: string;
}

const DEFAULT_ZONES = 3;
export const SECONDS_PER_MONTH = HOURS_PER_MONTH * 3600;

/** The prefixes of units, each 1000 times the previous one, or 1024 times with an i. */
const PREFIXES = ['', 'k', 'm', 'g', 't', 'p'];
const SECONDS_PER_UNIT = new Map(
  Object.entries({ s: 1, sec: 1, min: 60, h: 3600, hour: 3600, d: 86400, day: 86400, month: SECONDS_PER_MONTH }),
);

const RATE_FORMAT = {
  example: '10MB/s',
  expected: 'a rate in kB, MB, GB, TB, KiB, MiB, GiB or TiB for each s, h, day or month',
  parse: parseGigabytesPerMonth,
};
const FORMATS: Record<
  keyof UsageFacts,
  { readonly example: string; readonly expected: string; parse(text: string): number | string | undefined }
> = {
  writes: RATE_FORMAT,
  reads: RATE_FORMAT,
  backups: {
    example: '500GiB',
    expected: 'a size in MB, GB, TB, MiB, GiB or TiB',
    parse: (text) => multiplyIfKnown(parseBytes(text), 1 / GIB),
  },
  accelerator: { example: 'h100', expected: 'a model', parse: (text) => normalizeAcceleratorModel(text) || undefined },
};

export function resolveCostOptions(
  options: Partial<Record<keyof typeof COST_OPTIONS, string[]>>,
  today: string,
): CostOptions {
  const facts = (Object.keys(FORMATS) as (keyof UsageFacts)[]).flatMap((option) =>
    splitAtCommas(options[option], FACT_SEPARATOR).map((word) => parseFact(option, word)),
  );
  const [zones = String(DEFAULT_ZONES)] = options.zones ?? [];
  if (!/^[1-9]\d?$/.test(zones)) {
    refuse(`--zones ${zones}`, 'a number from 1 to 99', `write --zones ${suggestZoneCount(zones)}`);
  }
  return {
    prices: selectClouds(readPrices(options.prices?.[0]), options.on && splitAtCommas(options.on)),
    hasChosenClouds: options.on !== undefined,
    facts,
    zones: Number(zones),
    today,
  };
}

/** Returns the nearest valid number of zones, or the number of zones that a list names. */
function suggestZoneCount(text: string): number {
  return text.includes(',') ? splitAtCommas([text]).length : nearestWholeNumber(parseFloat(text), DEFAULT_ZONES, 1, 99);
}

/** A comma between digits is a part of an amount, unless the next name begins with a digit. */
const FACT_SEPARATOR = /(?<!\d),|,(?! ?\d)|,(?=[^,=]*=)/;

function splitAtCommas(values: readonly string[] = [], separator: string | RegExp = ','): string[] {
  return [...new Set(values.flatMap((value) => value.split(separator)).map((word) => word.trim()))];
}

function selectClouds(prices: Prices, names?: readonly string[]): Prices {
  const known = prices.clouds.map(({ name }) => name);
  const clouds = names?.map(
    (name) =>
      prices.clouds.find((cloud) => cloud.name === name) ??
      prices.clouds.find((cloud) => cloud.name.toLowerCase() === name.toLowerCase()) ??
      refuse(
        `--on '${name}'`,
        `one of ${known.join(', ')}`,
        prices.file ? `add it to ${prices.file}` : 'give the rates of other places with --prices <file>',
      ),
  );
  return { ...prices, clouds: clouds ? [...new Set(clouds)] : prices.clouds };
}

function parseFact(option: keyof UsageFacts, word: string): GivenFact {
  const { example, expected, parse } = FORMATS[option];
  const suggestValue = (typed: string) =>
    readingsOfAmount(typed)
      .flatMap((amount) => spellingsOf(amount, example).find((one) => parse(one) !== undefined) ?? [])
      .join(' or ') || `<${COST_OPTIONS[option].value.split('=')[1]}>`;
  const [, name, text] =
    /^(.+)=(.*)$/s.exec(word) ??
    refuse(`--${option} '${word}'`, 'a name and a value', `write --${option} events=${suggestValue(word)}`);
  return {
    option,
    name,
    value: parse(text) ?? refuse(`--${option} ${word}`, expected, `write --${option} ${name}=${suggestValue(text)}`),
  };
}

/** Returns other spellings of a size or a rate. They keep its amount, and take only missing units from the example. */
function spellingsOf(typed: string, example: string): string[] {
  if (!/\d/.test(typed)) return [typed, example];
  if (/^[\d.]+$/.test(typed)) return [example.replace(/^\d+/, typed)];
  const inBytes = typed
    .replace(/ps$/, '/s')
    .replace(/^([\d.]+) ?([kKMGTP]i?)(?:b|bits?)\b/, (_, bits, prefix) => `${bits / 8}${prefix}B`);
  return [inBytes, `${inBytes}/s`];
}

function parseBytes(text: string): number | undefined {
  if (text === '0') return 0;
  // Mb would be megabits
  const [, digits, prefix = '', binary] = /^(\d{1,15}(?:\.\d+)?) ?(?:B|([kmgtp])(i)?B?)$/i.exec(text) ?? [];
  if (digits === undefined || /[KMGTP]i?b$/.test(text)) return undefined;
  return Number(digits) * (binary ? 1024 : 1000) ** PREFIXES.indexOf(prefix.toLowerCase());
}

function parseGigabytesPerMonth(text: string): number | undefined {
  const [, size, period] = /^(.*)\/(\w+)$/.exec(text) ?? [];
  const seconds = SECONDS_PER_UNIT.get(period?.toLowerCase());
  return text === '0' ? 0 : seconds && multiplyIfKnown(parseBytes(size), SECONDS_PER_MONTH / seconds / 1e9);
}

function multiplyIfKnown(number: number | undefined, factor: number): number | undefined {
  return number === undefined ? undefined : number * factor;
}
