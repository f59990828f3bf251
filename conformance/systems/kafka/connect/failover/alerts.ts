// Evaluates the alerts on slots and standbys with the real metrics of the instances.
import { FailoverWorld } from './world';
import { Firing, Rules, tryAlerts } from '../../../../harness/watching/promtool';
import { lasting, Sample } from '../../../../harness/watching/scraped';
import { CLUSTER } from '../../../postgresql/cloudnative-pg/declaration';

const METRICS_PORT = 9187;
/** The instances cache their metrics for 30 s. */
const PATIENCE_SECONDS = 60;

/** Returns the alerts for a missing standby. The capture must not count as a standby. */
export function standbyMissing(slot: string): Firing[] {
  const summary = `Only 2 of 3 instances have the slot ${slot}. Changes wait for a missing standby, and a failover may lose the slot.`;
  return [
    { alert: 'PostgresStandbyMissing', summary: 'Only 1 of 2 standbys are connected.' },
    { alert: 'PostgresCaptureNotCopied', labels: { slot_name: slot }, summary },
  ];
}

/** Returns the series on replication of the instances that run. */
async function scraped(world: FailoverWorld): Promise<Sample[]> {
  const running = (await world.db.instances()).filter(({ status }) => status.phase === 'Running');
  return (
    await Promise.all(
      running.map(async ({ metadata, status }) => {
        const text = await (
          await fetch(`http://${status.podIP}:${METRICS_PORT}/metrics`, { signal: AbortSignal.timeout(30_000) })
        ).text();
        return [...text.matchAll(/^(cnpg_pg_replication_\w+)(?:\{(.*)\})? (\S+)$/gm)].map(
          ([, metric, labels, value]) => ({
            metric,
            labels: [labels, `namespace="${metadata.namespace}",pod="${metadata.name}"`].filter(Boolean).join(),
            value: Number(value),
          }),
        );
      }),
    )
  ).flat();
}

/** Waits until exactly these alerts would fire if the present series lasted. */
export function firing(world: FailoverWorld, alerts: Firing[]): Promise<void> {
  const rules: Rules = {
    groups: [CLUSTER, `${CLUSTER}-captures`]
      .flatMap((name) => world.rules(name).groups)
      .map((group, at) => ({ ...group, name: `group-${at}` })),
  };
  return world.until(
    `only these alerts fire: ${alerts.map(({ alert }) => alert)}`,
    async () => {
      const seen = await scraped(world);
      await tryAlerts([rules, [{ what: 'the real series', series: lasting(seen), at: '30m', firing: alerts }]]);
      return seen.some(
        ({ metric, labels }) => metric.endsWith('slots_pg_wal_lsn_diff') && labels.includes(world.table.slotName),
      );
    },
    PATIENCE_SECONDS,
  );
}
