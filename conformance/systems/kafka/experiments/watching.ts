// Tests the alerts with the metrics of real servers. The metrics are repeated over hours of simulated time.
import { Broken } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { alertsIn, Firing, Rules, rulesIn, summaryOf, tryMoments } from '../../../harness/watching/promtool';
import { forPrometheusOperator, lasting, Sample, scrape, valuesOf } from '../../../harness/watching/scraped';
import { declare } from '../declaration';
import { FENCED, LEADER, UNDER_MIN_ISR, UNDER_REPLICATED } from '../moments';
import { KafkaWorld, PATIENCE_SECONDS } from '../world';

const PORT = 9404;
const AT = '100m';

/** Returns the manifests without objects that need the CRDs of the Prometheus operator. */
export function withoutOperator(object: KubeObject): KubeObject | undefined {
  return forPrometheusOperator(object) ? undefined : object;
}

/** In a healthy cluster, all metrics that the alerts need exist, and no alert fires. */
export async function silent(world: KafkaWorld, folder: string): Promise<{ series: number; alerts: number }> {
  const rules = rulesOf(world),
    seen = await scraped(world);
  const expressions = alertsIn(rules).map(({ expr }) => expr);
  const asked = new Set(expressions.flatMap((expr) => expr.match(/\bkafka_\w+(?=\{)/g) ?? []));
  const missing = [...asked].filter((metric) => valuesOf(seen, metric).length === 0);
  if (missing.length > 0) {
    throw new Broken(`the alerts need metrics that are not exported: ${missing}`);
  }
  await tryMoments(folder, rules, [{ what: 'a healthy cluster', series: lasting(seen), at: AT, firing: [] }]);
  return { series: seen.length, alerts: expressions.length };
}

/**
 * Stops two of three brokers. Exactly the alerts for this case must fire, with the right numbers. Restarts the brokers
 * at the end.
 */
export async function twoGone(world: KafkaWorld, folder: string): Promise<{ underMinIsr: number; alerts: number }> {
  const rules = rulesOf(world);
  const brokers = world.objects.find((o) => o.kind === 'StatefulSet' && o.metadata.name.endsWith('-broker'))!;
  await world.api.patch(brokers, { spec: { replicas: 1 } });
  // The preStop hook of the second broker would wait, because the others need it.
  for (const pod of (await world.members('broker')).slice(1)) {
    await world.api.delete(pod, { gracePeriodSeconds: 0 });
  }
  const seen = await scrapedUntil(
    world,
    (all) => Math.max(...valuesOf(all, FENCED)) === 2 && sum(all, UNDER_MIN_ISR) > 0,
  );
  const firing = [
    ['KafkaUnderMinIsr', sum(seen, UNDER_MIN_ISR)],
    ['KafkaUnderReplicated', sum(seen, UNDER_REPLICATED)],
    ['KafkaBrokersFenced', 2],
    ['KafkaMembersSilent', valuesOf(seen, LEADER).length],
  ].map(([alert, value]): Firing => ({
    alert: `${alert}`,
    summary: summaryOf(rules, `${alert}`).replace('{{ $value }}', `${value}`),
  }));
  await tryMoments(folder, rules, [
    { what: 'two of three brokers are missing', series: lasting(seen), at: AT, firing },
  ]);
  await world.api.patch(brokers, { spec: { replicas: 3 } });
  await world.allReady();
  return { underMinIsr: sum(seen, UNDER_MIN_ISR), alerts: firing.length };
}

export function rulesOf(world: KafkaWorld): Rules {
  return rulesIn(declare(world.declaration));
}

function sum(seen: readonly Sample[], metric: string): number {
  return valuesOf(seen, metric).reduce((total, value) => total + value, 0);
}

/** Returns the metrics of members, by default of those that are Ready. */
export async function scraped(world: KafkaWorld, select: (pod: KubeObject) => boolean = isReady): Promise<Sample[]> {
  const members = (await world.members()).filter(select);
  return scrape(
    world.api,
    world.namespace,
    'kafka',
    PORT,
    members.map(({ metadata: { name, labels } }) => ({ pod: name, container: labels!['app.kubernetes.io/component'] })),
  );
}

/** Polls the metrics until a condition holds, because they can't be watched. */
async function scrapedUntil(world: KafkaWorld, enough: (seen: readonly Sample[]) => boolean): Promise<Sample[]> {
  for (const end = Date.now() + PATIENCE_SECONDS * 1000; ;) {
    const seen = await scraped(world);
    if (enough(seen)) {
      return seen;
    }
    if (Date.now() > end) {
      throw new Broken(
        `metrics: other values after ${PATIENCE_SECONDS} s: ${JSON.stringify(lasting(seen)).slice(0, 3000)}`,
      );
    }
  }
}
