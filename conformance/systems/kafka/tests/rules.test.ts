// Tests the alerts without a cluster: the JMX exporter creates the metrics that they need, Prometheus can parse them,
// and each fires only when it should.
import * as fs from 'fs';
import * as os from 'os';
import * as path from 'path';
import { recorder } from '../../../harness/record';
import { alertsIn, checkRules, rulesIn, tryMoments } from '../../../harness/watching/promtool';
import { declare } from '../declaration';
import { exported } from '../exported';
import { MBEANS, SERIES } from '../mbeans';
import { MOMENTS } from '../moments';
import { WATCHED } from '../worlds';

const record = recorder('rules', false);
const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'conformance-rules-'));
const objects = declare(WATCHED);
const rules = rulesIn(objects);
const alerts = alertsIn(rules).map(({ alert }) => alert);

afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

test("the released JMX exporter creates exactly the expected series from Kafka's MBeans", async () => {
  const maps = objects.filter(({ kind }) => kind === 'ConfigMap').map(({ data }) => data as Record<string, string>);
  const rulesFile = maps.find((data) => data['jmx-exporter.yaml'])!['jmx-exporter.yaml'];
  await record('exporter', async () => {
    const series = await exported(scratch, rulesFile, MBEANS);
    expect(series.map((one) => one.replace(/kafka_cluster="watched\/events",?/, '').replace('{}', '')).sort()).toEqual(
      [...SERIES].sort(),
    );
    return { beans: MBEANS.length, series: SERIES.length };
  });
});

test('Prometheus can parse the alerts, and its linter reports nothing', async () => {
  await record('check', async () => {
    expect(await checkRules(scratch, rules)).toContain(`SUCCESS: ${alerts.length} rules found`);
    return { alerts: alerts.length };
  });
});

test("an expression that Prometheus can't parse is an error", async () => {
  const broken = structuredClone(rules);
  broken.groups[0].rules[0].expr += ' )';
  await expect(checkRules(scratch, broken)).rejects.toThrow(/could not parse expression/);
});

test('each alert fires with the right summary, and only when it should', async () => {
  expect(new Set(MOMENTS.flatMap(({ firing }) => firing.map(({ alert }) => alert)))).toEqual(new Set(alerts));
  await record('moments', async () => {
    expect(await tryMoments(scratch, rules, MOMENTS)).toContain('SUCCESS');
    return { moments: MOMENTS.length, alerts: alerts.length };
  });
});

test.each(alerts)('a threshold of %s that is never reached is an error', async (alert) => {
  const deaf = structuredClone(rules);
  for (const rule of deaf.groups[0].rules.filter((each) => each.alert === alert)) {
    rule.expr = `(${rule.expr}) > 1e18`;
  }
  await expect(
    tryMoments(
      scratch,
      deaf,
      MOMENTS.filter(({ firing }) => firing.some((each) => each.alert === alert)),
    ),
  ).rejects.toThrow(new RegExp(`alertname: ${alert}`));
});
