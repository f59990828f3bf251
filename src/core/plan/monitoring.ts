/**
 * How Prometheus finds the pods.
 */
export enum ScrapeDiscovery {
  /** By a PodMonitor, which the Prometheus operator reads. Alerts are rendered as a PrometheusRule. */
  POD_MONITOR = 'pod-monitor',
  /**
   * By pod annotations, which a Prometheus without the operator can be configured to use. Alerts are written to a file.
   */
  ANNOTATIONS = 'annotations',
}

/** How Prometheus collects the metrics, and evaluates the alerts. */
export interface ScrapePlan {
  /** How the pods are found. */
  readonly discovery: ScrapeDiscovery;
  /**
   * Seconds between two scrapes.
   * @default - the interval of the Prometheus server
   */
  readonly intervalSeconds?: number;
  /** Labels of the PodMonitor and the PrometheusRule, by which a Prometheus server selects them. */
  readonly labels?: Record<string, string>;
  /** Further labels of all alerts. */
  readonly alertLabels?: Record<string, string>;
  /** The program's changes to alerts, by their names. */
  readonly alertChanges?: Record<string, AlertChange>;
}

/** The fields of an alert that the program replaces, and whether the alert exists. */
export interface AlertChange extends Partial<Pick<AlertPlan, 'threshold' | 'forSeconds' | 'severity'>> {
  readonly enabled?: boolean;
}

/**
 * How urgent an alert is.
 */
export enum AlertSeverity {
  /** A guarantee is broken. Act immediately. */
  CRITICAL = 'critical',
  /** A guarantee still holds, but the next failure would break it. Act within hours. */
  WARNING = 'warning',
  /** No action is needed. No alert has this severity by default. */
  INFO = 'info',
}

/** An alert for a condition under which a guarantee is broken or at risk. */
export interface AlertPlan {
  /** Its name in PascalCase, such as `KafkaOfflinePartitions`. */
  readonly name: string;
  /**
   * The id of the rule that describes the same condition, which the alert monitors on the running system:
   * `replication/copies`.
   */
  readonly rule: string;
  /** How urgent it is. */
  readonly severity: AlertSeverity;
  /** Fixed labels that tell it from other alerts of the same name. */
  readonly labels?: Record<string, string>;
  /** The condition, in PromQL. `THRESHOLD` stands for `threshold`. */
  readonly expression: string;
  /**
   * A share from 0 to 1, seconds, or a count, as `THRESHOLD_UNITS` says.
   * @default - the condition has no value that programs can change
   */
  readonly threshold?: number;
  /**
   * The component whose number of pods is part of the condition. The alert is omitted if that number is set outside of
   * the program.
   * @default - the condition does not depend on a number of pods
   */
  readonly numberOf?: string;
  /** How long the condition must hold, in seconds. */
  readonly forSeconds: number;
  /**
   * A one-line summary. Prometheus fills in `{{ $value }}` and `{{ $labels.x }}`. `THRESHOLD` and `WAIT` stand for
   * `threshold` and `forSeconds` with their units.
   */
  readonly summary: string;
  /** The URL of the runbook. */
  readonly runbook: string;
}

/**
 * The type of a panel.
 */
export enum PanelKind {
  /** The current value. */
  STAT = 'stat',
  /** Values over time. */
  TIME_SERIES = 'time-series',
}

/** A query of a panel. */
export interface PanelQueryPlan {
  /** The query, in PromQL. */
  readonly expression: string;
  /**
   * The legend of its series. Labels are written as `{{pod}}`.
   * @default - all labels
   */
  readonly legend?: string;
}

/** A panel of a dashboard. */
export interface PanelPlan {
  /** Its title. */
  readonly title: string;
  /** One sentence about what the panel shows and which values are normal. */
  readonly description: string;
  /** The type of the panel. */
  readonly kind: PanelKind;
  /** The unit, by its name in Grafana: `short`, `percentunit`, `bytes`, `Bps`, `ms`. */
  readonly unit: string;
  /** Its queries. */
  readonly queries: PanelQueryPlan[];
  /**
   * The lower limit: the panel is red below it.
   * @default - no lower limit
   */
  readonly goodFrom?: number;
  /**
   * The upper limit: the panel is red at this value and above.
   * @default - no upper limit
   */
  readonly badFrom?: number;
}

/** A dashboard. Its panels are listed in display order. */
export interface DashboardPlan {
  /** Its title. */
  readonly title: string;
  /** Its panels. */
  readonly panels: PanelPlan[];
}

/** How a workload is monitored. */
export interface MonitoringPlan {
  /** The name of the ports that serve metrics over HTTP. */
  readonly port: string;
  /**
   * The path of the metrics.
   * @default '/metrics'
   */
  readonly path?: string;
  /** The namespace of the Prometheus pods, which may connect to the metrics ports. */
  readonly collectorNamespace: string;
  /** How metrics are scraped. */
  readonly scrape: ScrapePlan;
  /**
   * The configuration of the JMX exporter, which selects the exported metrics.
   * @default - the engine configures the exporter itself
   */
  readonly exporterRules?: string;
  /** The alerts. */
  readonly alerts: AlertPlan[];
  /**
   * The page of the runbooks, for alerts that an operator's renderer adds.
   * @default - the operator's page in this library's documentation
   */
  readonly runbooks?: string;
  /** The dashboard. */
  readonly dashboard?: DashboardPlan;
}
