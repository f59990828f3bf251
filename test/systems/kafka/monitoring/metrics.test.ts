import { parse } from 'yaml';
import { MBEANS, SERIES } from '../../../../conformance/systems/kafka/mbeans';
import { CLUSTER_LABEL, EXPORTED_METRICS, exporterRules } from '../../../../src/systems/kafka/monitoring/metrics';

interface Rules {
  readonly includeObjectNames: string[];
  readonly rules: { pattern: string; name: string; type: string; labels: Record<string, string> }[];
}

const rules: Rules = parse(exporterRules('orders/events').content);

/** Whether a JMX pattern selects a bean. A pattern names all properties, and `*` stands for any value. */
function chosen(name: string, pattern: string): boolean {
  return new RegExp(`^${pattern.replace(/[.]/g, '\\.').replace(/\*/g, '[^,]*')}$`).test(name);
}

/**
 * Returns the series that the exporter yields for the beans, with a short version of its algorithm:
 * https://prometheus.github.io/jmx_exporter/configuration/rules. The conformance tests run the real exporter.
 */
function exported(): string[] {
  return MBEANS.filter(({ name }) => rules.includeObjectNames.some((pattern) => chosen(name, pattern)))
    .flatMap(({ name, attributes }) => {
      const [domain, properties] = name.split(':');
      return Object.entries(attributes).flatMap(([attribute, value]) => {
        const text = `${domain}<${properties.split(',').join(', ')}><>${attribute}: ${value}`;
        const rule = rules.rules.find(({ pattern }) => new RegExp(pattern).test(text));
        if (!rule) return [];
        const found = new RegExp(rule.pattern).exec(text)!;
        const labels = Object.entries(rule.labels)
          .map(([key, label]) => `${key}="${label.replace(/\$(\d)/g, (_, n) => found[Number(n)])}"`)
          .sort();
        return [`${rule.name}{${labels.join()}} ${value}`];
      });
    })
    .sort();
}

test("the exporter yields exactly the expected series from Kafka's beans", () => {
  expect(
    exported().map((series) =>
      series.replace(`${CLUSTER_LABEL}="orders/events"`, '').replace('{,', '{').replace('{}', ''),
    ),
  ).toEqual([...SERIES].sort());
});

test('every rule matches a bean of a real Kafka', () => {
  const found = new Set(exported().map((series) => /^\w+/.exec(series)![0]));
  expect(EXPORTED_METRICS.map(({ name }) => name).filter((name) => !found.has(name))).toEqual([]);
});

test('every series has the label of its cluster', () => {
  expect(rules.rules.map(({ labels }) => labels[CLUSTER_LABEL])).toEqual(EXPORTED_METRICS.map(() => 'orders/events'));
});

test('names are lower case, counters end in _total, and no name has an ending that the exporter would remove', () => {
  for (const { name, type } of EXPORTED_METRICS) {
    expect(name).toMatch(/^[a-z][a-z0-9_]*$/);
    expect([name, name.endsWith('_total')]).toEqual([name, type === 'COUNTER']);
    expect(name).not.toMatch(/_(created|bucket|info)$/);
  }
});
