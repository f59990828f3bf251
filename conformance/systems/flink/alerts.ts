// Tests the alerts with the metrics of real Flink processes. The metrics are repeated over hours of simulated time.
import { declare } from './declaration';
import { FlinkWorld } from './world';
import { Broken } from '../../harness/guarantees/broken';
import { alertsIn, checkRules, Moment, rulesIn, tryMoments } from '../../harness/watching/promtool';
import { Sample, scrape, valuesOf } from '../../harness/watching/scraped';

const PORT = 9249;
const AT = '100m';
const CHECKPOINTS = 'flink_jobmanager_job_numberOfCompletedCheckpoints',
  RUNNING = 'flink_jobmanager_job_runningTime',
  RESTARTS = 'flink_jobmanager_job_numRestarts',
  FAILED = 'flink_jobmanager_job_numberOfFailedCheckpoints',
  WORKERS = 'flink_jobmanager_numRegisteredTaskManagers';

/**
 * In a healthy processor, all metrics that the alerts need exist, and no alert fires. Each alert fires when its metric
 * has a wrong value.
 */
export async function alerts(
  world: FlinkWorld,
  folder: string,
): Promise<{ series: number; alerts: number; moments: number }> {
  const rules = rulesIn(declare(world.declaration));
  await checkRules(folder, rules);
  const seen = await scraped(world);
  const all = alertsIn(rules);
  // This job has no windows. The suite `stream-alerts` has the series of one that has.
  const withoutWatermarks = all.filter(({ alert }) => alert !== 'FlinkWatermarkStalled');
  const asked = new Set(withoutWatermarks.flatMap(({ expr }) => expr.match(/\bflink_\w+(?=\{)/g) ?? []));
  const missing = [...asked].filter((metric) => valuesOf(seen, metric).length === 0);
  if (asked.size === 0 || missing.length > 0) {
    throw new Broken(`the alerts need metrics that Flink does not report: ${missing}`);
  }
  const standby = (await world.members('leader'))
    .map(({ metadata: { name } }) => `pod="${name}"`)
    .find((pod) => !seen.some((sample) => sample.metric === RUNNING && sample.labels.includes(pod)))!;
  const fires = (alert: string, value = '') => [
    { alert, summary: all.find((rule) => rule.alert === alert)!.annotations.summary.replace('{{ $value }}', value) },
  ];
  const moments: Moment[] = [
    { what: 'a healthy processor', series: played(seen), at: AT, firing: [] },
    {
      what: 'no checkpoint is completed',
      series: played(seen, { metric: CHECKPOINTS, values: '7x240' }),
      at: AT,
      firing: fires('FlinkCheckpointsMissing'),
    },
    {
      what: 'the job does not run',
      series: played(seen, { metric: RUNNING, values: '0x240' }),
      at: AT,
      firing: fires('FlinkJobNotRunning'),
    },
    {
      what: 'the job fails every three minutes',
      series: played(seen, { metric: RESTARTS, values: '0+0.1667x240' }),
      at: AT,
      firing: fires('FlinkJobRestarting'),
    },
    {
      what: 'checkpoints fail',
      series: played(seen, { metric: FAILED, values: '0+1x240' }),
      at: AT,
      firing: fires('FlinkCheckpointsFailing'),
    },
    {
      what: 'a worker is missing',
      series: played(seen, { metric: WORKERS, values: '1x240' }),
      at: AT,
      firing: fires('FlinkWorkersMissing', '1'),
    },
    {
      what: 'the standby is missing',
      series: played(seen.filter(({ labels }) => !labels.includes(standby))),
      at: AT,
      firing: fires('FlinkStandbyMissing', '1'),
    },
  ];
  await tryMoments(folder, rules, moments);
  return { series: seen.length, alerts: all.length, moments: moments.length };
}

/**
 * Repeats the metrics for two hours, with a value every 30 s. The number of checkpoints grows, and the other values are
 * constant. `other` replaces one metric.
 */
function played(
  seen: readonly Sample[],
  other?: { readonly metric: string; readonly values: string },
): Record<string, string> {
  const series = ({ metric, value }: Sample) => {
    if (metric === other?.metric) return other.values;
    return metric === CHECKPOINTS ? `${value}+6x240` : `${value}x240`;
  };
  return Object.fromEntries(seen.map((sample) => [`${sample.metric}{${sample.labels}}`, series(sample)]));
}

/** Returns the metrics of all leaders and workers. */
async function scraped(world: FlinkWorld): Promise<Sample[]> {
  const members = await Promise.all(
    (['leader', 'worker'] as const).map(async (container) =>
      (await world.members(container)).map(({ metadata: { name } }) => ({ pod: name, container })),
    ),
  );
  return scrape(world.api, world.namespace, 'flink', PORT, members.flat());
}
