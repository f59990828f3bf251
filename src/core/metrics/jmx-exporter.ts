import { MetricsRequest } from './metrics';
import { PUBLISHED_AGENT } from './published-agent';
import { Audience, BorrowedFilePlan, ComponentPlan, FilePlan, PortPlan } from '../plan';
import { withoutUndefined } from '../plan/absent';
import { checkImage } from '../props/image';
import { imageName, IMAGES } from '../props/known-images';

/** The port in the exporter's examples, which is commonly used. */
export const JMX_EXPORTER_PORT: PortPlan = { name: 'metrics', containerPort: 9404, audience: Audience.MONITORING };
/** The path of the copied agent. Its folder is a separate volume. */
export const AGENT_PATH = '/opt/jmx-exporter/agent.jar';

/** A metric, and the attribute of the MBeans that it is read from. */
export interface ExportedMetric {
  /** Its name. */
  readonly name: string;
  readonly type: 'GAUGE' | 'COUNTER';
  /**
   * The object name of the MBeans. `*` matches the value of a property, which becomes a label with the property's name
   * and `_` for `-`.
   */
  readonly bean: string;
  /** The attribute. */
  readonly attribute: string;
  /** The description of the metric. */
  readonly help: string;
  /** Additional labels. */
  readonly labels?: Record<string, string>;
}

export const gauge = (name: string, bean: string, help: string, attribute = 'Value'): ExportedMetric => ({
  name,
  type: 'GAUGE',
  bean,
  attribute,
  help,
});
/**
 * Describes a counter. By default it reads the attribute Count of a meter, which only grows. Prometheus calculates
 * rates from it.
 */
export const counter = (name: string, bean: string, help: string, attribute = 'Count'): ExportedMetric => ({
  name,
  type: 'COUNTER',
  bean,
  attribute,
  help,
});

/** A rule of the JMX exporter. */
export interface ExporterRule {
  readonly pattern: string;
  readonly name: string;
  readonly type: string;
  readonly help: string;
  readonly labels: Record<string, string>;
}

/** The configuration of the JMX exporter. */
export interface ExporterSettings {
  /**
   * The object names that the exporter queries. Querying all MBeans would take seconds on a server with many partitions
   * or tables.
   */
  readonly objectNames: string[];
  readonly rules: ExporterRule[];
}

/** The workload whose pods get the exporter. */
interface Workload {
  readonly path: string;
  readonly imageRegistry?: string;
}

/** How the JVM of a system loads the exporter's agent. */
export interface AgentSetup {
  /** The variables that are added or replaced. */
  readonly environment: Record<string, string>;
  /** The exporter's configuration, and scripts that the command needs. */
  readonly files: FilePlan[];
  /** The command, if the variables are not enough. */
  readonly command?: string[];
}

/** Adds the JMX exporter's agent to a component. The probes don't change. */
export function withJmxExporter(
  component: ComponentPlan,
  workload: Workload,
  metrics: MetricsRequest,
  setup: AgentSetup,
): ComponentPlan {
  const { ports, environment, files = [] } = component;
  return {
    ...component,
    ...withoutUndefined({ command: setup.command }),
    ports: [...ports, JMX_EXPORTER_PORT],
    environment: { ...environment, ...setup.environment },
    files: [...files, ...setup.files],
    borrowed: [jmxExporterAgent(workload, metrics)],
  };
}

/** Returns the option of the JVM that starts the agent with a configuration file. */
export function javaAgentOption(configurationPath: string): string {
  return `-javaagent:${AGENT_PATH}=${JMX_EXPORTER_PORT.containerPort}:${configurationPath}`;
}

/** Returns the exporter's agent, which an init container copies. */
function jmxExporterAgent({ path, imageRegistry }: Workload, metrics: MetricsRequest): BorrowedFilePlan {
  const { image = PUBLISHED_AGENT.image, jarPath = PUBLISHED_AGENT.jarPath } = metrics;
  const agentImage = image === PUBLISHED_AGENT.image ? imageName(IMAGES.jmxExporter, imageRegistry) : image;
  return {
    name: 'jmx-exporter',
    image: checkImage(path, 'metrics.image', agentImage),
    source: jarPath,
    path: AGENT_PATH,
  };
}

/**
 * Returns the exporter's configuration for a list of metrics.
 * @param labels the labels of all series
 * @param only the exported values of properties for which a metric has `*`; without an entry, all values are exported
 */
export function jmxExporterSettings(
  metrics: readonly ExportedMetric[],
  labels: Record<string, string>,
  only: Record<string, string[]> = {},
): ExporterSettings {
  const rules = metrics.map(({ name, type, help, bean, attribute, labels: metricLabels }) => {
    const [domain, list] = bean.split(':');
    const properties = list.split(',').map((property) => property.split('='));
    const propertyPatterns = properties.map(
      ([key, value]) => `${key}=${value === '*' ? `(${only[key]?.join('|') ?? '.+'})` : value}`,
    );
    const wildcardLabels = properties
      .filter(([, value]) => value === '*')
      .map(([key], i) => [key.replaceAll('-', '_'), `$${i + 1}`]);
    // such as `kafka.log<type=Log, name=Size, topic=(.+), partition=(.+)><>Value:`
    const pattern = `^${domain.replaceAll('.', '\\.')}<${propertyPatterns.join(', ')}><>${attribute}:`;
    return { pattern, name, type, help, labels: { ...labels, ...Object.fromEntries(wildcardLabels), ...metricLabels } };
  });
  return { objectNames: [...new Set(metrics.map(({ bean }) => bean))], rules };
}

/**
 * Returns the file for the JMX exporter, 1.0.1 or later: https://prometheus.github.io/jmx_exporter/configuration/rules.
 * Strings in double quotes are escaped as in JSON, which YAML supports.
 */
export function jmxExporterFile({ objectNames, rules }: ExporterSettings): FilePlan {
  const quote = JSON.stringify;
  return {
    name: 'jmx-exporter.yaml',
    content: [
      'includeObjectNames:',
      ...objectNames.map((name) => `- ${quote(name)}`),
      'rules:',
      ...rules.flatMap((rule) => [
        `- pattern: ${quote(rule.pattern)}`,
        '  cache: true',
        `  name: ${rule.name}`,
        `  type: ${rule.type}`,
        `  help: ${quote(rule.help)}`,
        '  labels:',
        ...Object.entries(rule.labels).map(([name, value]) => `    ${name}: ${quote(value)}`),
      ]),
      '',
    ].join('\n'),
  };
}
