import { AlertOptions, checkAlertLabels, resolveAlertChanges } from './alert-options';
import { PUBLISHED_AGENT } from './published-agent';
import { Scrape } from './scrape';
import { refuse } from '../guarantees/message';
import { ScrapePlan } from '../plan';
import { suggestValidSpelling } from '../props/hint-code';
import { isNamespaceName } from '../props/namespace';

const URL_WITHOUT_FRAGMENT = /^https?:\/\/[^\s#]+$/;

const JAR_PATH = /^(\/[\w.+-]+)+$/;

/**
 * Options of all metrics exporters.
 */
export interface MetricsOptions {
  /**
   * How the metrics are scraped.
   * @default - Scrape.podMonitor()
   */
  readonly scrape?: Scrape;
  /**
   * The namespace of the Prometheus server. The network policies only accept connections from there, because the
   * metrics are served over plain HTTP and contain names of topics.
   * @default 'monitoring'
   */
  readonly collectorNamespace?: string;
  /**
   * Whether to create a Grafana dashboard: a ConfigMap with the label `grafana_dashboard: "1"`, which the sidecar of
   * Grafana's Helm chart imports. Flink, Spark, Kafka Streams and Cassandra on k8ssandra have no dashboard, and print a
   * warning.
   * @default false
   */
  readonly dashboard?: boolean;
  /**
   * The page of the runbooks that alerts link to (`runbook_url`). `#` and the alert's name in lower case are added. Set
   * it to use your own copy.
   * @default - the engine's page in this library's documentation
   */
  readonly runbooks?: string;
  /**
   * Further labels of all alerts, by which Alertmanager routes them: `{ team: 'payments' }`.
   * @default - only `namespace`, `workload`, `severity`, and the labels that name the pod or the volume
   */
  readonly alertLabels?: Record<string, string>;
  /**
   * Changes to alerts, by their names: `{ PostgresTransactionIdsOld: { enabled: false } }`. A construct ignores the
   * alerts that it lacks, so one value can serve all systems.
   * @default - none
   */
  readonly alerts?: Record<string, AlertOptions>;
}

/**
 * Options of the Prometheus JMX exporter.
 */
export interface JmxExporterOptions extends MetricsOptions {
  /**
   * An image, with tag or digest, that contains the exporter's Java agent (version 1.0.1 or later) and the program
   * `cp`. An init container copies the agent; nothing else of the image is used. docs/metrics.md shows how to build a
   * small image.
   * @default - Strimzi's Kafka image, which contains the agent, because the exporter's project publishes no image
   */
  readonly image?: string;
  /**
   * The absolute path of the agent in that image. Only with `image`.
   * @default '/jmx_prometheus_javaagent.jar' - the name of the exporter's release file without the version
   */
  readonly jarPath?: string;
}

/**
 * The validated metrics options that engines read. All defaults are filled in, except those of the engine.
 */
export interface MetricsRequest {
  /**
   * The image that contains the agent.
   * @default - none: the engine chooses the exporter
   */
  readonly image?: string;
  /**
   * The path of the agent in the image. Only with `image`.
   * @default - none: the engine chooses the exporter
   */
  readonly jarPath?: string;
  /** How the metrics are scraped. */
  readonly scrape: ScrapePlan;
  /** The namespace of the Prometheus server. */
  readonly collectorNamespace: string;
  /** Whether to create a dashboard. */
  readonly dashboard: boolean;
  /**
   * The page of the runbooks.
   * @default - the engine's page
   */
  readonly runbooks?: string;
}

/**
 * The exporter of a workload's metrics.
 */
export class Metrics {
  /**
   * The Prometheus JMX exporter as a Java agent in the server process, for Kafka, Kafka Streams and Cassandra:
   * https://github.com/prometheus/jmx_exporter.
   * The engine defines the exported metrics, the alerts and their thresholds. The exporter listens on port 9404, named
   * `metrics`. Without `image`, these systems get the same from `Metrics.ofSystem()`.
   *
   * @throws if the path is not absolute, or the namespace, a label or a change to an alert is not valid
   */
  public static jmxExporter(options: JmxExporterOptions = {}): Metrics {
    const path = 'Metrics.jmxExporter';
    if (options.image === undefined && options.jarPath === undefined) {
      return new Metrics({
        image: PUBLISHED_AGENT.image,
        jarPath: PUBLISHED_AGENT.jarPath,
        ...resolveMetricsOptions(path, options),
      });
    }
    const { image, jarPath = '/jmx_prometheus_javaagent.jar' } = options;
    if (!image) {
      refuse({
        path,
        what: 'image',
        got: image === '' ? 'an empty string' : 'none',
        expected: "an image with the exporter's agent",
        change: "write image: 'registry.example.com/jmx-exporter-agent:1.6.0', or remove jarPath",
      });
    }
    if (!JAR_PATH.test(jarPath)) {
      refuse({
        path,
        what: 'jarPath',
        got: `'${jarPath}'`,
        expected: 'an absolute path of letters, digits, dots and hyphens',
        change: `write jarPath: ${suggestValidSpelling(jarPath, JAR_PATH, '/jmx_prometheus_javaagent.jar')}`,
      });
    }
    return new Metrics({ image, jarPath, ...resolveMetricsOptions(path, options) });
  }

  /**
   * The usual exporter of each system. This value works on every construct, with and without an operator.
   *
   * Kafka, Kafka Streams and Cassandra get the JMX exporter, Valkey gets redis_exporter, and PostgreSQL gets
   * postgres_exporter. Flink, Spark, trainers and the pods of operators serve their metrics themselves.
   *
   * @throws if the namespace, a label or a change to an alert is not valid
   */
  public static ofSystem(options: MetricsOptions = {}): Metrics {
    return new Metrics(resolveMetricsOptions('Metrics.ofSystem', options));
  }

  private constructor(private readonly request: MetricsRequest) {}

  /** Returns the validated options, for engines. @internal */
  public _toRequest(): MetricsRequest {
    return this.request;
  }
}

/** Validates the options of all exporters. */
function resolveMetricsOptions(path: string, options: MetricsOptions): MetricsRequest {
  const { scrape = Scrape.podMonitor(), collectorNamespace = 'monitoring', dashboard = false, runbooks } = options;
  if (!isNamespaceName(collectorNamespace)) {
    refuse({
      path,
      what: 'collectorNamespace',
      got: `'${collectorNamespace}'`,
      expected: 'the name of a namespace',
      change: `write collectorNamespace: ${suggestValidSpelling(collectorNamespace, isNamespaceName, 'monitoring')}`,
    });
  }
  if (runbooks !== undefined && !URL_WITHOUT_FRAGMENT.test(runbooks)) {
    const page = String(runbooks)
      .replace(/^(?!\w+:\/\/)/, 'https://')
      .replace(/#.*/, '');
    refuse({
      path,
      what: 'runbooks',
      got: `'${runbooks}'`,
      expected: 'a URL without a fragment',
      change: `write runbooks: ${suggestValidSpelling(runbooks, URL_WITHOUT_FRAGMENT, 'https://wiki.example.com/kafka', page)}`,
    });
  }
  const alerting = {
    ...(options.alertLabels && { alertLabels: checkAlertLabels(path, options.alertLabels) }),
    ...(options.alerts && { alertChanges: resolveAlertChanges(path, options.alerts) }),
  };
  return { scrape: { ...scrape._toPlan(), ...alerting }, collectorNamespace, dashboard, runbooks };
}
