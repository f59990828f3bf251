import { alerts, clusterOf, Watched } from './alerts';
import { Member } from './members';
import { exporterRules } from './metrics';
import { dashboard } from './panels';
import { script } from './scripts';
import { AGENT_PATH, jmxExporterAgent, METRICS_PORT } from '../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../core/metrics/metrics';
import { ComponentPlan, MonitoringPlan } from '../../core/plan';
import { PlanRequest } from '../../workloads/cluster/engine';

/**
 * Monitoring of a Kafka cluster: the JMX exporter's agent in each server, the alerts and the dashboard.
 */

/** Adds the metrics exporter to a member. The probes don't change. */
export function watchedComponent(component: ComponentPlan, request: PlanRequest, metrics: MetricsRequest): ComponentPlan {
  const { runPath, command = [], ports, environment, files = [] } = component;
  return {
    ...component,
    command: ['bash', `${runPath}/files/start-watched.sh`, ...command],
    ports: [...ports, METRICS_PORT],
    environment: { ...environment, METRICS_AGENT: AGENT_PATH, METRICS_PORT: String(METRICS_PORT.number) },
    files: [...files, script('start-watched.sh'), exporterRules(clusterOf(request))],
    borrowed: [jmxExporterAgent(request, metrics, 'Kafka')],
  };
}

export function monitoring(members: Member[], request: PlanRequest, metrics: MetricsRequest): MonitoringPlan {
  const watched: Watched = {
    name: request.name,
    namespaceName: request.namespaceName,
    claimPrefix: request.claimPrefix ?? `data-${request.name}-`,
    members: members.map(({ name, replicas, storage }) => ({ component: name, replicas, durable: storage.durable })),
  };
  return {
    port: METRICS_PORT.name,
    collectorNamespace: metrics.collectorNamespace,
    scrape: metrics.scrape,
    exporterRules: exporterRules(clusterOf(request)).content,
    alerts: alerts(watched, metrics.runbooks),
    ...(metrics.dashboard ? { dashboard: dashboard(watched) } : {}),
  };
}
