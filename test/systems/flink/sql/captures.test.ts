import { Duration } from 'cdk8s';
import { synthSql } from './declare';
import {
  FlinkOperator,
  FlinkVersion,
  KafkaConnect,
  Risk,
  Rule,
  Savepoint,
  StreamProcessorProps,
} from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { BESIDE_DATA, expectAcceptableError } from '../../../risks';

const KEY = 'table.exec.source.cdc-events-duplicate';
const DEDUPLICATES = `${KEY}: true`;
const KEYED = 'id INT PRIMARY KEY NOT ENFORCED';

interface Sums {
  readonly columns?: string;
  readonly options?: string;
  /** Statements before the query. */
  readonly before?: string;
  readonly from?: string;
  readonly config?: Record<string, string>;
  readonly wholeRows?: boolean;
  readonly workerConfig?: Record<string, string>;
  readonly props?: Partial<StreamProcessorProps>;
}

/** Synthesizes a job that sums the rows of a captured table. */
function sums(change: Sums = {}, acceptedRisks: Risk[] = []) {
  const { columns = KEYED, options = "'format' = 'debezium-json'", before = '', from = 'sales', config } = change;
  const statements = `
    CREATE TABLE sales (${columns}) WITH (${options}) LIKE \`events/shop.public.sales\`;
    ${before}
    INSERT INTO totals SELECT SUM(id) FROM ${from};`;
  return synthSql(
    { statements, config, version: FlinkVersion.of('2.2.0'), image: 'registry.example.com/flink:1' },
    ({ chart, events, orders, shop }) => {
      const capture = new KafkaConnect(chart, 'connect', {
        kafka: events,
        replicas: 2,
        config: change.workerConfig,
      }).addCapture('shop', {
        database: shop,
        tables: ['public.sales'],
        longestAbsence: Duration.minutes(30),
        wholeRows: change.wholeRows,
      });
      const risks = [...acceptedRisks, ...(change.props?.operator ? BESIDE_DATA : [])];
      return { reads: [capture.topic('public.sales'), orders], acceptedRisks: risks, ...change.props };
    },
  );
}

test.each(["'format' = 'debezium-json'", "'value.format' = 'debezium-json'"])(
  'a table with %s counts a repeated row once',
  (options) => {
    expect(sums({ options }).config).toContain(DEDUPLICATES);
  },
);

test.each<[string, Sums, string]>([
  ['with', { workerConfig: { 'value.converter.schemas.enable': 'true' } }, "'debezium-json.schema-include' = 'true'"],
  [
    'without',
    { options: "'value.format' = 'debezium-json', 'value.debezium-json.schema-include' = 'true'" },
    "'value.debezium-json.schema-include' = 'false'",
  ],
])('a table over JSON %s schemas needs the fitting option', (word, change, option) => {
  expect(() => sums(change)).toThrow(new RegExp(`JSON ${word} schemas.*\n  fix: write ${option}`));
  const { options = "'format' = 'debezium-json'" } = change;
  expect(sums({ ...change, options: `${options}, ${option}` }).config).toContain(DEDUPLICATES);
});

const OTHER = "CREATE TABLE other (id INT) WITH ('format' = 'canal-json') LIKE `events/orders`;";

test.each<[string, Sums]>([
  ['reads the events of a capture as plain rows', { columns: 'op STRING', options: "'format' = 'json'" }],
  ['reads only the changelog of another source', { before: OTHER, from: 'other' }],
])('a job that %s keeps its plan', (_, change) => {
  expect(sums(change).config).not.toContain(KEY);
});

test.each<[string, Sums, RegExp, boolean]>([
  ['a table without a key', { columns: 'id INT' }, /the table sales has no key/, false],
  [
    'another changelog without a key',
    { before: OTHER, from: 'sales JOIN other USING (id)' },
    /the table other has no key/,
    false,
  ],
  ['a capture without whole rows', { wholeRows: false }, /fails at the first UPDATE/, true],
  [
    'skipped changes',
    { options: "'format' = 'debezium-json', 'debezium-json.ignore-parse-errors' = 'true'" },
    /skips the changes/,
    true,
  ],
  ['the setting switched off in config', { config: { [KEY]: 'false' } }, /counts a row twice/, false],
  ['the setting switched off by a statement', { before: `SET '${KEY}' = 'false';` }, /counts a row twice/, false],
])('%s is refused, unless the risk is accepted', (_, change, error, deduplicates) => {
  const { config } = expectAcceptableError((risks) => sums(change, risks), error);
  expect(config!.includes(DEDUPLICATES)).toBe(deduplicates);
});

describe.each<[string, (release: string) => Partial<StreamProcessorProps>]>([
  ['built-in objects', (release) => ({ release })],
  [
    'the operator',
    () => ({ release: undefined, operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }) }),
  ],
])('the upgrade of a job whose state was written without the settings, with %s', (_, propsOf) => {
  /** The lines of config.yaml, and the entries of flinkConfiguration. */
  const NEW_SETTINGS = /table\.exec\.source\.[\w-]+: [\w ]+\\n|,"table\.exec\.source\.[\w-]+":"[\w ]+"/g;

  /** Returns the findings that stop the upgrade. `both`: what the program has before and after it. */
  function stops(both: Sums, change: Sums = {}, risks: Risk[] = []) {
    const written = JSON.stringify(sums({ ...both, props: propsOf('1') }).objects);
    expect(written).toMatch(NEW_SETTINGS);
    const { objects } = sums({ ...both, ...change, props: { ...propsOf('2'), ...change.props } }, risks);
    const { findings, exitCode } = decideVerdict(
      compareManifests(JSON.parse(written.replace(NEW_SETTINGS, '')), objects),
      [],
    );
    const stopping = findings.filter(({ rule }) => rule === 'change/stream-state');
    if (stopping.length === 0 && !change.props) expect(exitCode).toBe(0);
    return stopping;
  }

  test('is stopped, with both ways to keep its results', () => {
    const findings = stops({});
    expect(findings).toMatchObject([{ is: 'true' }]);
    expect(JSON.stringify(findings)).toMatch(/config: \{ '[\w.-]+': 'false' \}.*#count-a-capture-again/);
  });

  test('passes if it keeps its plan', () => {
    const risk = Risk.accept(Rule.DATA_INTEGRITY, 'no snapshot is repeated').limitedTo(KEY);
    expect(stops({}, { config: { [KEY]: 'false' } }, [risk])).toEqual([]);
  });

  test('has no finding about the setting if it counts again', () => {
    const options = "'format' = 'debezium-json', 'scan.startup.mode' = 'latest-offset'";
    expect(JSON.stringify(stops({}, { options, props: { restoreFrom: Savepoint.none('again') } }))).not.toContain(KEY);
  });

  test.each<[string, Sums]>([
    ['has the setting in a statement', { before: `SET '${KEY}' = 'true';` }],
    ['reads no changelog, and only gets the idle timeout', { options: "'format' = 'json'" }],
  ])('passes if it %s', (__, both) => expect(stops(both)).toEqual([]));
});
