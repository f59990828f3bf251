import { alerts, clusterOf, Watched } from './alerts';
import { Member } from './members';
import { exporterRules } from './metrics';
import { dashboard } from './panels';
import { script } from './scripts';
import { AGENT_PATH, AgentSetup, METRICS_PORT } from '../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../core/metrics/metrics';
import { ComponentPlan, MonitoringPlan } from '../../core/plan';
import { PlanRequest } from '../../workloads/cluster/engine';

/**
 * Monitoring of a Kafka cluster: the JMX exporter's agent in each server, the alerts and the dashboard.
 */

/** The members load the JMX exporter's agent through a script that wraps their command. */
export function agentSetup({ runPath, command = [] }: ComponentPlan, request: PlanRequest): AgentSetup {
  return {
    command: ['bash', `${runPath}/files/start-watched.sh`, ...command],
    environment: { METRICS_AGENT: AGENT_PATH, METRICS_PORT: String(METRICS_PORT.number) },
    files: [script('start-watched.sh'), exporterRules(clusterOf(request))],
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
    ...(metrics.dashboard && { dashboard: dashboard(watched) }),
  };
}
