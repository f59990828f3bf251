import { join } from 'path';
import { isAlias, isMap, isScalar, isSeq, LineCounter, Node, parseDocument } from 'yaml';
import { Cloud, Prices, Rate, Rates, ManagedService } from './prices';
import { SYSTEMS } from '../../../catalogue/systems';
import { throwUsageError } from '../../../core/manifests/read/usage-error';
import { parseBoolean } from '../../../core/props/hint-code';
import { readingsOfAmount } from '../../command/amount';
import { isDate, suggestDate } from '../../command/date';
import { misspellingHint } from '../../command/misspelling';
import { parseWithPasteHints, readTypedFile } from '../../command/pasted';

const LIST_PRICES_FILE = join(__dirname, 'list-prices.yaml');

const ORIGIN_KEYS = ['date', 'region', 'source'];
const CLOUD_RATES = [
  'core',
  'memory',
  'core/arm',
  'memory/arm',
  'accelerator/<model>',
  'volume',
  'volume/<class>',
  'shared-volume',
  'bucket',
  'traffic',
];
const SERVICE_RATES = ['core', 'memory', 'volume'];
/** The systems of `survives`, and their forks. */
const ENGINES = [
  ...SYSTEMS.map(({ engine }) => engine),
  'valkey',
  'mariadb',
  'mariadb-galera',
  'mysql-galera',
  'opensearch',
  'scylladb',
];

type Origin = Partial<Pick<Rate, 'date' | 'region' | 'source'>>;

let listPrices: Prices | undefined;

/** Reads a user's prices, or the list prices. */
export function readPrices(file?: string): Prices {
  return file === undefined ? (listPrices ??= readPriceFile()) : readPriceFile(file);
}

function readPriceFile(file?: string): Prices {
  const path = file ?? LIST_PRICES_FILE;
  return {
    file,
    ...parseWithPasteHints(path, readTypedFile(path, '--prices'), (text) => parsePrices(Field.parseFile(path, text))),
  };
}

function parsePrices(field: Field): Omit<Prices, 'file'> {
  const top = field.checkKeys(['currency', 'clouds']);
  return {
    currency: top.required('currency', 'currency: EUR').text(),
    clouds: top.required('clouds', 'clouds, with a name and the rates of each').entries().map(parseCloud),
  };
}

function parseCloud(field: Field): Cloud {
  const origin = parseOrigin(field.checkKeys([...ORIGIN_KEYS, 'rates', 'services']), {});
  const services =
    field
      .optional('services')
      ?.entries()
      .map((service) => parseService(service, origin)) ?? [];
  return { name: field.key, region: origin.region, rates: parseRates(field, CLOUD_RATES, origin), services };
}

function parseService(field: Field, inherited: Origin): ManagedService {
  const origin = parseOrigin(
    field.checkKeys([...ORIGIN_KEYS, 'engines', 'memoryPerCore', 'freeReplication', 'rates']),
    inherited,
  );
  const memory = field.optional('memoryPerCore');
  if (memory?.number() === 0) {
    memory.refuse('0', 'the GiB that come with a core', 'write memoryPerCore: 4, or remove it');
  }
  const engines = field.required('engines', 'engines: [postgresql]');
  for (const engine of engines.texts().filter((one) => !ENGINES.includes(one))) {
    engines.refuse(`'${engine}'`, `one of ${ENGINES.join(', ')}`, misspellingHint(engine, ENGINES) ?? 'correct it');
  }
  return {
    name: field.key,
    engines: engines.texts(),
    memoryPerCore: memory?.number(),
    freeReplication: field.optional('freeReplication')?.flag() ?? false,
    rates: parseRates(field, SERVICE_RATES, origin),
  };
}

function parseRates(owner: Field, keys: readonly string[], inherited: Origin): Rates {
  return new Map(
    owner
      .required('rates', 'rates: { core: 0.03 }')
      .checkKeys(keys)
      .entries()
      .map((field): [string, Rate] => {
        const price = field.isMap ? field.checkKeys(['price', ...ORIGIN_KEYS]).required('price', 'price: 0.03') : field;
        const origin = field.isMap ? parseOrigin(field, inherited) : inherited;
        const date =
          origin.date ??
          field.refuse(
            'a price without a date',
            'the day on which it was valid',
            `add date: 2027-03-01 to it, or to ${owner.key}`,
          );
        return [field.key, { name: `${owner.key} ${field.key}`, price: price.number(), ...origin, date }];
      }),
  );
}

function parseOrigin(field: Field, inherited: Origin): Origin {
  const [date, region, source] = ORIGIN_KEYS.map((key) => field.optional(key));
  if (date && !isDate(date.text())) {
    date.refuse(`'${date.text()}'`, 'a date', `write it as ${suggestDate(date.text()) ?? '<year>-<month>-<day>'}`);
  }
  return {
    date: date?.text() ?? inherited.date,
    region: region?.text() ?? inherited.region,
    source: source?.text() ?? inherited.source,
  };
}

/** A value of the file. Its errors name its line. */
class Field {
  public static parseFile(file: string, text: string): Field {
    const lineCounter = new LineCounter();
    const document = parseDocument(text, { lineCounter, prettyErrors: false });
    const placeOf = (offset: number) => `${file}:${lineCounter.linePos(offset).line}`;
    for (const { pos, message } of document.errors) {
      throwUsageError(placeOf(pos[0]), 'prices', `an error (${message})`, 'YAML or JSON', 'correct it');
    }
    return new Field('prices', document.contents, 0, placeOf);
  }

  private constructor(
    public readonly key: string,
    private readonly node: unknown,
    private readonly offset: number,
    private readonly placeOf: (offset: number) => string,
  ) {}

  public get isMap(): boolean {
    return isMap(this.node);
  }

  public refuse(got: string, expected: string, change: string): never {
    return throwUsageError(this.placeOf(this.offset), this.key, got, expected, change);
  }

  public entries(): Field[] {
    if (!isMap(this.node) || this.node.items.length === 0) {
      return this.refuse(
        this.describeValue(),
        'keys with values',
        'see the format in docs/commands/access-cost-decide.md#use-your-own-prices',
      );
    }
    return this.node.items.map(
      ({ key, value }) => new Field(String(key), value, (key as Node | null)?.range?.[0] ?? this.offset, this.placeOf),
    );
  }

  /** Refuses other keys than these. A part in angle brackets stands for any name. */
  public checkKeys(keys: readonly string[]): Field {
    const known = new RegExp(`^(${keys.join('|').replace(/<\w+>/g, '.+')})$`);
    const unknown = this.entries().find(({ key }) => !known.test(key));
    if (unknown === undefined) return this;
    const [, suffix = ''] = /(\/.+)$/.exec(unknown.key) ?? [];
    const spellings = keys.map((key) => key.replace(/\/<\w+>/, () => suffix)).filter((key) => known.test(key));
    const change = misspellingHint(unknown.key, spellings) ?? 'correct or remove it';
    return unknown.refuse('an unknown key', `one of ${keys.join(', ')}`, change);
  }

  public optional(key: string): Field | undefined {
    return this.entries().find((entry) => entry.key === key);
  }

  public required(key: string, example: string): Field {
    return this.optional(key) ?? this.refuse(`no ${key}`, 'that key', `add ${example}`);
  }

  public number(): number {
    const { value } = this;
    return typeof value === 'number' && Number.isFinite(value) && value >= 0
      ? value
      : this.refuse(this.describeValue(), 'a number of 0 or more', numberHint(value));
  }

  public text(): string {
    const { value } = this;
    return typeof value === 'number' || (typeof value === 'string' && value !== '')
      ? String(value)
      : this.refuse(this.describeValue(), 'a text', 'write one');
  }

  public flag(): boolean {
    const { value } = this;
    if (typeof value === 'boolean') return value;
    return this.refuse(this.describeValue(), 'true or false', `write ${parseBoolean(value) ?? 'one of them'}`);
  }

  public texts(): string[] {
    return (isSeq(this.node) ? this.node.items : [this.node]).map((item) =>
      new Field(this.key, item, this.offset, this.placeOf).text(),
    );
  }

  private get value(): unknown {
    return isScalar(this.node) ? this.node.value : undefined;
  }

  private describeValue(): string {
    if (isMap(this.node) && this.node.items.length > 0) return 'keys with values';
    if (isSeq(this.node)) return 'a list';
    if (isAlias(this.node)) return 'an alias';
    return (this.value ?? '') === '' ? 'nothing' : `'${this.value}'`;
  }
}

/** Returns the hint for a value that is no number. Only a currency can be removed without changing the amount. */
function numberHint(value: unknown): string {
  const amount = String(value)
    .replace(/\p{Sc}|(?<![A-Za-z])[A-Z]{3}(?![A-Za-z])/gu, '')
    .trim();
  const readings = readingsOfAmount(amount.replace(/^(?=[.,])/, '0'));
  return readings.length === 1 && /^\d+(\.\d+)?$/.test(readings[0])
    ? `write it as ${readings[0]}, without a currency or quotes`
    : 'write only the number, with a decimal point, in the unit that docs/commands/access-cost-decide.md#use-your-own-prices names';
}
