// Evaluates the alerts of the workers with their real metrics.
import { MISTAKEN_MIRROR, SINK } from './declaration';
import { ConnectWorld, WORKER, WORKERS } from './world';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { Firing, onlyAlerts, tryAlerts } from '../../../harness/watching/promtool';
import { lasting, Sample, scrape, valuesOf } from '../../../harness/watching/scraped';

const METRICS_PORT = 9404;
const FETCHES = 'kafka_connect_mirror_fetches_total';

async function scraped(world: ConnectWorld): Promise<Sample[]> {
  const workers = (await world.pods(WORKERS, 2)).map(({ metadata }) => ({ pod: metadata.name, container: WORKER }));
  return scrape(world.api, world.namespace, 'kafka_connect', METRICS_PORT, workers);
}

/** Evaluates some alerts as if the workers went on for 90 minutes as between two scrapes. */
async function mustFire(world: ConnectWorld, names: RegExp, firing: (seen: Sample[]) => Firing[]): Promise<Figures> {
  const before = await scraped(world);
  await new Promise((go) => setTimeout(go, 3000));
  const seen = await scraped(world),
    series = lasting(seen);
  for (const { labels, value } of seen.filter(({ metric }) => metric === FETCHES)) {
    const earlier = before.find((sample) => sample.metric === FETCHES && sample.labels === labels)?.value ?? 0;
    series[`${FETCHES}{${labels}}`] = `${value}+${value - earlier}x240`;
  }
  const rules = onlyAlerts(world.rules('connect'), (name) => names.test(name));
  await tryAlerts([rules, [{ what: 'the real series', series, at: '90m', firing: firing(seen) }]]);
  return { series: seen.length, alerts: firing(seen).length };
}

const WITHOUT_TASKS = {
  alert: 'KafkaMirrorWithoutTasks',
  labels: { connector: MISTAKEN_MIRROR },
  summary: `The mirror ${MISTAKEN_MIRROR} copies nothing, because it has found none of its topics at the source.`,
};

/** Alerts must fire for the failed sink and for the mirror of a missing topic, and none for the other connectors. */
export async function alerts(world: ConnectWorld): Promise<Figures> {
  await world.until('a worker reports a failed task', async () =>
    valuesOf(await scraped(world), 'kafka_connect_failed_tasks').includes(1),
  );
  const failed = {
    alert: 'KafkaConnectorFailed',
    labels: { connector: SINK },
    summary: `The connector ${SINK} or one of its tasks fails, and restarts do not help.`,
  };
  return mustFire(world, /./, () => [failed, WITHOUT_TASKS]);
}

/** After the source is lost, an alert must fire for each task of its mirror. */
export function stalled(world: ConnectWorld): Promise<Figures> {
  return mustFire(world, /Stalled/, (seen) => {
    // The name of a client contains quotes.
    const clients: string[] = seen
      .filter(({ metric }) => metric === FETCHES)
      .map(({ labels }) => JSON.parse(/client_id=(".*?[^\\]")/.exec(labels)![1]));
    expected(clients.length > 0, 'no worker has a series of the mirror');
    const summary = (client: string) =>
      `The mirror ${client} gets no answer from its source, or can not write to its target.`;
    return clients.map((client) => ({
      alert: 'KafkaMirrorStalled',
      labels: { client_id: client },
      summary: summary(client),
    }));
  });
}
