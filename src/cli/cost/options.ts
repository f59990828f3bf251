/*
 * The options that `cost`, `decide` and the page of `survives` share: the prices, and the facts that manifests lack.
 */

import { HOURS_PER_MONTH } from './model';
import { readPrices } from './prices/price-file';
import { Prices } from './prices/prices';
import { GIB, modelOf } from './read/pods';
import { refuse } from '../command/arguments';

export const COST_OPTIONS = {
  on: { value: 'clouds', multiple: true },
  writes: { value: 'name=rate', multiple: true },
  reads: { value: 'name=rate', multiple: true },
  backups: { value: 'name=size', multiple: true },
  accelerator: { value: 'name=model', multiple: true },
  zones: { value: 'number' },
  prices: { value: 'file' },
};

/** The facts about one item. Traffic is in GB a month, and backups are in GiB. */
export interface Facts {
  readonly writes?: number;
  readonly reads?: number;
  readonly backups?: number;
  readonly accelerator?: string;
}

/** One argument such as `--writes events=10MB/s`. */
export interface GivenFact {
  readonly option: keyof Facts;
  readonly name: string;
  readonly value: number | string;
}

export interface CostOptions {
  /** Only the chosen clouds. */
  readonly prices: Prices;
  readonly facts: readonly GivenFact[];
  readonly zones: number;
  readonly today: string;
}

const USUAL_ZONES = 3;
export const SECONDS_PER_MONTH = HOURS_PER_MONTH * 3600;

const BYTES = new Map(
  Object.entries({
    B: 1,
    kB: 1e3,
    KB: 1e3,
    MB: 1e6,
    GB: 1e9,
    TB: 1e12,
    KiB: 2 ** 10,
    MiB: 2 ** 20,
    GiB: GIB,
    TiB: 2 ** 40,
  }),
);
const SECONDS = new Map(Object.entries({ s: 1, h: 3600, d: 86400, day: 86400, month: SECONDS_PER_MONTH }));

const RATE = {
  example: '10MB/s',
  expected: 'a rate in kB, MB, GB, TB, KiB, MiB, GiB or TiB for each s, h, day or month',
  parse: gigabytesPerMonth,
};
const FORMATS: Record<
  keyof Facts,
  { readonly example: string; readonly expected: string; parse(text: string): number | string | undefined }
> = {
  writes: RATE,
  reads: RATE,
  backups: {
    example: '500GiB',
    expected: 'a size in MB, GB, TB, MiB, GiB or TiB',
    parse: (text) => scaled(bytesIn(text), 1 / GIB),
  },
  accelerator: { example: 'h100', expected: 'a model', parse: (text) => modelOf(text) || undefined },
};

export function costOptionsOf(
  options: Partial<Record<keyof typeof COST_OPTIONS, string[]>>,
  today: string,
): CostOptions {
  const facts = (Object.keys(FORMATS) as (keyof Facts)[]).flatMap((option) =>
    listed(options[option]).map((word) => factOf(option, word)),
  );
  const [zones = String(USUAL_ZONES)] = options.zones ?? [];
  if (!/^[1-9]\d?$/.test(zones)) refuse(`--zones ${zones}`, 'a number from 1 to 99', 'write --zones 3');
  return {
    prices: chosen(readPrices(options.prices?.[0]), options.on && listed(options.on)),
    facts,
    zones: Number(zones),
    today,
  };
}

function listed(values: readonly string[] = []): string[] {
  return [...new Set(values.flatMap((value) => value.split(',')).map((word) => word.trim()))];
}

function chosen(prices: Prices, names?: readonly string[]): Prices {
  const known = prices.clouds.map(({ name }) => name);
  const clouds = names?.map(
    (name) =>
      prices.clouds.find((cloud) => cloud.name === name) ??
      refuse(
        `--on '${name}'`,
        `one of ${known.join(', ')}`,
        prices.file ? `add it to ${prices.file}` : 'give the rates of other places with --prices <file>',
      ),
  );
  return { ...prices, clouds: clouds ?? prices.clouds };
}

function factOf(option: keyof Facts, word: string): GivenFact {
  const { example, expected, parse } = FORMATS[option];
  const [, name, text] =
    /^(.+)=(.*)$/s.exec(word) ??
    refuse(`--${option} '${word}'`, 'a name and a value', `write --${option} events=${example}`);
  return {
    option,
    name,
    value: parse(text) ?? refuse(`--${option} ${word}`, expected, `write --${option} ${name}=${example}`),
  };
}

function bytesIn(text: string): number | undefined {
  const [, digits, unit] = /^(\d{1,15}(?:\.\d+)?) ?(\w+)$/.exec(text) ?? [];
  return text === '0' ? 0 : scaled(BYTES.get(unit), Number(digits));
}

function gigabytesPerMonth(text: string): number | undefined {
  const [, size, period] = /^(.*)\/(\w+)$/.exec(text) ?? [];
  const seconds = SECONDS.get(period);
  return text === '0' ? 0 : seconds && scaled(bytesIn(size), SECONDS_PER_MONTH / seconds / 1e9);
}

function scaled(number: number | undefined, factor: number): number | undefined {
  return number === undefined ? undefined : number * factor;
}
