import { readFileSync } from 'fs';
import { join } from 'path';
import { parse } from 'yaml';
import { users } from './users';
import { Metrics } from '../../../src';

const { cluster, file, environment } = users({ metrics: Metrics.jmxExporter({ dashboard: true }) });
const { alerts, dashboard } = cluster._plan.monitoring!;
const { rules } = parse(file('jmx-exporter.yaml'));

test('only the server loads the agent, with its rules', () => {
  expect(environment.SERVER_OPTIONS).toMatch(
    / -javaagent:\/opt\/jmx-exporter\/agent.jar=9404:\/etc\/member\/jmx-exporter.yaml$/,
  );
});

test('alerts and panels use exactly the exported metrics', () => {
  const used = JSON.stringify([alerts.map(({ expression }) => expression), dashboard]).match(/cassandra_\w+(?={)/g);
  expect(new Set(used)).toEqual(new Set(rules.map(({ name }: any) => name)));
});

test('a request is counted once, and not again for its consistency level', () => {
  const pattern = new RegExp(rules.find(({ name }: any) => name === 'cassandra_unavailable_requests_total').pattern);
  const matches = (scope: string) =>
    pattern.test(`org.apache.cassandra.metrics<type=ClientRequest, scope=${scope}, name=Unavailables><>Count: 1`);
  expect(['Write', 'Write-QUORUM'].map(matches)).toEqual([true, false]);
});

test('the manual has a runbook for each alert, and no other', () => {
  const manual = readFileSync(join(__dirname, '../../../docs/runbooks/cassandra.md'), 'utf8');
  const onlyWithOperator = 'CassandraBackupOld';
  expect(manual.match(/(?<=^### )Cassandra\w+$/gm)!.sort()).toEqual(
    [...alerts.map(({ name }) => name), onlyWithOperator].sort(),
  );
});
