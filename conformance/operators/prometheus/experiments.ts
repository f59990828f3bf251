// The experiments with the Prometheus operator.
import { ALL_SYSTEMS, declareAllSystems, declareServers, SERVERS } from './declaration';
import { InstalledPrometheus, PATIENCE_SECONDS } from './installation';
import { Broken, expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { poll } from '../../harness/poll';
import { Figures, seconds } from '../../harness/record';
import { ActiveAlert, PrometheusApi, ScrapeTarget } from '../../harness/watching/prometheus-api';
import { alertsIn, rulesIn } from '../../harness/watching/promtool';

/** The pods with an exporter: one beside PostgreSQL, and the server of Valkey. */
const EXPORTERS = 2;
const NO_PRIMARY = ['PostgresNoPrimary', 'ValkeyNoPrimary'];

/** The control for the webhook. */
export async function invalidRuleIsRefused({ cluster: { api } }: InstalledPrometheus): Promise<void> {
  const { status, body } = await api.tryApply({
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: { name: 'invalid', namespace: ALL_SYSTEMS },
    spec: { groups: [{ name: 'invalid', rules: [{ alert: 'Invalid', expr: 'rate(up)' }] }] },
  });
  expected(/Rules are not valid/.test(body.message), `the answer to an invalid rule is ${status}: ${body.message}`);
}

/** The operator omits a PodMonitor or a PrometheusRule that it rejects, so each must arrive in Prometheus. */
export async function loadAllSystems({ cluster: { api }, prometheus }: InstalledPrometheus): Promise<Figures> {
  const objects = declareAllSystems();
  await api.applyAll(objects);
  const monitors = objects.filter(({ kind }) => kind === 'PodMonitor');
  const alerts = objects.filter(({ kind }) => kind === 'PrometheusRule').flatMap(alertNames);
  await eventually(prometheus, `Prometheus has a job for each of ${monitors.length} PodMonitors`, async () => {
    const jobs = await prometheus.jobs();
    return monitors.every(({ metadata }) => jobs.includes(`podMonitor/${ALL_SYSTEMS}/${metadata.name}/0`));
  });
  await eventually(prometheus, `Prometheus has evaluated ${alerts.length} rules`, async () => {
    const evaluated = (await prometheus.rules()).filter(({ health }) => health === 'ok');
    return evaluated.length === alerts.length;
  });
  return { objects: objects.length, alerts: new Set(alerts).size };
}

/**
 * The control for the NetworkPolicies. The test's process reaches the exporters, because connections from nodes are
 * always admitted.
 */
export async function admitOtherCollector(installed: InstalledPrometheus): Promise<Figures> {
  const { cluster, prometheus } = installed;
  await cluster.api.applyAll(declareServers('elsewhere'));
  await eventually(prometheus, 'Prometheus finds the exporters', async () => {
    return (await prometheus.targets()).length === EXPORTERS;
  });
  for (const { scrapeUrl } of await prometheus.targets()) {
    await eventually(prometheus, `${scrapeUrl} answers the test`, async () => (await fetch(scrapeUrl)).ok);
  }
  const answering = Date.now();
  const isScraped = ({ lastScrape }: ScrapeTarget) => Date.parse(lastScrape) > answering;
  await eventually(prometheus, 'Prometheus tries again', async () => (await prometheus.targets()).every(isScraped));
  for (const { labels, health } of await prometheus.targets()) {
    expected(health === 'down', `Prometheus scrapes ${labels.pod}, whose policy admits another namespace`);
  }
  return { refusedConnections: EXPORTERS };
}

/** The alerts for a missing primary are active until Prometheus has series with the labels that they select. */
export async function scrapeServers({ cluster: { api }, prometheus }: InstalledPrometheus): Promise<Figures> {
  await alertsAre(prometheus, 'pending or firing', (alerts) => NO_PRIMARY.every((name) => alerts.some(named(name))));
  await api.applyAll(declareServers());
  await alertsAre(prometheus, 'all inactive', (alerts) => alerts.length === 0);
  return { series: (await prometheus.query(`{namespace="${SERVERS}", __name__=~"(pg|redis)_.+"}`)).length };
}

export async function stopServers({ cluster: { api }, prometheus }: InstalledPrometheus): Promise<Figures> {
  const objects = declareServers();
  for (const servers of objects.filter(({ kind }) => kind === 'StatefulSet')) {
    await api.patch(servers, { spec: { replicas: 0 } });
  }
  const alertAfter = await seconds(() =>
    alertsAre(prometheus, 'firing', (alerts) => {
      const firing = alerts.filter(({ state }) => state === 'firing');
      return NO_PRIMARY.every((name) => firing.some(named(name)));
    }),
  );
  await api.applyAll(objects);
  await alertsAre(prometheus, 'all inactive', (alerts) => alerts.length === 0);
  return { alertAfter };
}

function alertNames(rule: KubeObject): string[] {
  return alertsIn(rulesIn([rule])).map(({ alert }) => alert);
}

function named(name: string): (alert: ActiveAlert) => boolean {
  return ({ labels }) => labels.alertname === name;
}

/** Waits until the active alerts of the servers satisfy a condition. */
function alertsAre(prometheus: PrometheusApi, what: string, holds: (alerts: ActiveAlert[]) => boolean): Promise<true> {
  return eventually(prometheus, `the alerts of the servers are ${what}`, async () =>
    holds(await serverAlerts(prometheus)),
  );
}

async function serverAlerts(prometheus: PrometheusApi): Promise<ActiveAlert[]> {
  return (await prometheus.alerts()).filter(({ labels }) => labels.namespace === SERVERS);
}

function eventually(prometheus: PrometheusApi, what: string, attempt: () => Promise<boolean>): Promise<true> {
  return poll<true>(what, attempt, {
    seconds: PATIENCE_SECONDS,
    isFatal: (error) => error instanceof Broken,
    explain: async (message) => {
      const targets = (await prometheus.targets()).map(
        ({ labels, health, lastError }) => `${labels.pod} is ${health} ${lastError}`,
      );
      const alerts = (await serverAlerts(prometheus)).map(({ labels, state }) => `${labels.alertname} is ${state}`);
      return new Error([message, ...targets, ...alerts].join('\n'));
    },
  });
}
