// Tests the alerts with the metrics of real members. The metrics are repeated over hours of simulated time.
import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures } from '../../../harness/record';
import { alertsIn, Firing, Rules, rulesIn, summaryOf, tryMoments } from '../../../harness/watching/promtool';
import { lasting, Sample, scrape, valuesOf } from '../../../harness/watching/scraped';
import { declare, MEMBER, MEMBERS } from '../declaration';
import { CassandraWorld } from '../world';

const ACTIVE_WRITES = 'cassandra_active_writes';
const APPLIED_WRITES = 'cassandra_applied_writes_total';
const PORT = 9404,
  UP = 'cassandra_up_members';

export const rulesOf = (world: CassandraWorld) => rulesIn(declare(world.declaration));

export function scrapeMembers({ api, namespace }: CassandraWorld, pods: readonly string[]): Promise<Sample[]> {
  return scrape(
    api,
    namespace,
    'cassandra',
    PORT,
    pods.map((pod) => ({ pod, container: MEMBER })),
  );
}

/** Waits until each of these members counts exactly these as up, and returns their metrics. */
function scraped(world: CassandraWorld, pods: readonly KubeObject[]): Promise<Sample[]> {
  return world.eventually(`the metrics show ${pods.length} members up`, async () => {
    const seen = await scrapeMembers(
      world,
      pods.map(({ metadata }) => metadata.name),
    );
    return valuesOf(seen, UP).every((value) => value === pods.length) && seen;
  });
}

/** Repeats the samples. A repeated counter of writes would look like a stall, so it grows unless that is meant. */
function seriesOf(seen: readonly Sample[], stalledPod?: string): Record<string, string> {
  const series = lasting(seen);
  for (const { metric, labels, value } of seen) {
    const isStalled = labels.endsWith(`pod="${stalledPod}"`);
    if (metric === APPLIED_WRITES && !isStalled) series[`${metric}{${labels}}`] = `${value}+10x240`;
    if (metric === ACTIVE_WRITES) series[`${metric}{${labels}}`] = '1x240';
  }
  return series;
}

async function onlyFiring(rules: Rules, what: string, series: Record<string, string>, firing: Firing[]): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-alerts-'));
  await tryMoments(folder, rules, [{ what, series, at: '100m', firing }]).finally(() =>
    rmSync(folder, { recursive: true }),
  );
}

/** A healthy ring serves all metrics that the alerts and the dashboard need, and no alert fires. */
export async function silent(world: CassandraWorld): Promise<Figures> {
  const seen = await scraped(world, await world.settled()),
    rules = rulesOf(world);
  const needed = new Set(JSON.stringify(declare(world.declaration)).match(/\bcassandra_\w+(?=\{)/g));
  const missing = [...needed].filter((metric) => valuesOf(seen, metric).length === 0);
  expected(
    needed.size > 0 && missing.length === 0,
    `the alerts or the dashboard need metrics that are not exported: ${missing}`,
  );
  await onlyFiring(rules, 'a healthy ring', seriesOf(seen), []);
  const alert = 'CassandraMemberStalled';
  const pod = `${MEMBERS}-0`;
  const summary = summaryOf(rules, alert).replace('{{ $labels.pod }}', pod);
  await onlyFiring(rules, 'a member completes no writes', seriesOf(seen, pod), [{ alert, labels: { pod }, summary }]);
  return { series: seen.length, alerts: alertsIn(rules).length };
}

/** While one member is down, the metrics of the others must fire exactly the alert for it. */
export async function warnsOfOne(world: CassandraWorld, others: readonly KubeObject[]): Promise<void> {
  const rules = rulesOf(world),
    alert = 'CassandraMemberDown';
  await onlyFiring(rules, 'one member is down', seriesOf(await scraped(world, others)), [
    { alert, summary: summaryOf(rules, alert).replace('{{ $value }}', `${others.length}`) },
  ]);
}
