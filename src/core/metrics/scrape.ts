import { Duration } from 'cdk8s';
import { refuse } from '../guarantees/message';
import { ScrapePlan, ScrapeDiscovery } from '../plan';
import { nearestDurationCode } from '../props/hint-code';

/**
 * Options for scraping with the Prometheus operator.
 */
export interface PodMonitorOptions {
  /**
   * Labels of the PodMonitor and the PrometheusRule, by which Prometheus selects them (`podMonitorSelector`,
   * `ruleSelector`). For the chart `kube-prometheus-stack`, use its release name:
   * `{ release: 'kube-prometheus-stack' }`.
   * @default - none: the Prometheus server must select all objects
   */
  readonly labels?: Record<string, string>;
  /**
   * The scrape interval: whole seconds, at most 60, because the alerts need two scrapes in two minutes.
   * @default - the interval of the Prometheus server
   */
  readonly every?: Duration;
}

/** The alerts need two scrapes in two minutes. */
const MAX_INTERVAL_SECONDS = 60;

/**
 * How Prometheus finds the pods, and how it gets the alerts.
 */
export class Scrape {
  /**
   * With a PodMonitor and, for alerts, a PrometheusRule. The CRDs of the Prometheus operator must be installed
   * (`monitoring.coreos.com/v1`). If they are missing, the manifests can't be applied, so a missing monitoring setup is
   * noticed.
   * @throws if the interval is not a whole number of seconds from 1 to 60
   */
  public static podMonitor(options: PodMonitorOptions = {}): Scrape {
    const intervalSeconds = options.every?.toSeconds({ integral: false });
    if (
      intervalSeconds !== undefined &&
      (!Number.isInteger(intervalSeconds) || intervalSeconds < 1 || intervalSeconds > MAX_INTERVAL_SECONDS)
    ) {
      refuse({
        path: 'Scrape.podMonitor',
        what: 'every',
        got: `${intervalSeconds} s`,
        expected: `whole seconds from 1 to ${MAX_INTERVAL_SECONDS}, because the alerts need two scrapes in two minutes`,
        change: `write every: ${nearestDurationCode(intervalSeconds, 'Duration.seconds(30)', 1, MAX_INTERVAL_SECONDS)}`,
      });
    }
    return new Scrape({
      discovery: ScrapeDiscovery.POD_MONITOR,
      intervalSeconds,
      labels: options.labels,
    });
  }

  /**
   * With the pod annotations `prometheus.io/scrape`, `prometheus.io/port` and `prometheus.io/path`. Prometheus must be
   * configured to use this convention. The alerts are a rule file in the ConfigMap `<cluster>-alerts`, which must be
   * listed in the `rule_files` of Prometheus.
   */
  public static annotations(): Scrape {
    return new Scrape({ discovery: ScrapeDiscovery.ANNOTATIONS });
  }

  private constructor(private readonly plan: ScrapePlan) {}

  /** Returns the plan's part about scraping. @internal */
  public _toPlan(): ScrapePlan {
    return this.plan;
  }
}
