import { App, Chart } from 'cdk8s';
import { events, OPERATOR, report, sessions, shop } from '../systems/spark/declare';

/** Returns the warnings about the namespace from two syntheses. */
function warningsOf(chart: Chart): string[] {
  const written = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  App.of(chart).synthYaml();
  App.of(chart).synthYaml();
  const warnings = written.mock.calls
    .map(([text]) => String(text))
    .filter((text) => text.includes('may delete any pod'));
  written.mockRestore();
  return warnings;
}

test.each<[string, (chart: Chart) => unknown]>([
  ['a batch job', (chart) => report({}, chart)],
  ['a batch job on the operator', (chart) => report({ operator: OPERATOR }, chart)],
  ['a stream', (chart) => sessions({}, chart)],
])('%s of Spark gets one warning about a cluster that is declared later in its namespace', (_, declare) => {
  const chart = shop();
  declare(chart);
  events(chart);
  expect(warningsOf(chart)).toEqual([
    expect.stringMatching(
      /^warning: shop\/\w+: namespace: its driver may delete any pod in shop, including those of shop\/events/,
    ),
  ]);
});

test('a cluster in another namespace or another app gives no warning', () => {
  const chart = shop();
  events(shop());
  events(new Chart(App.of(chart), 'data', { namespace: 'data' }));
  report({}, chart);
  expect(warningsOf(chart)).toEqual([]);
});
