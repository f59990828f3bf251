import { alerts, clusterLabelValue, MonitoredCluster } from './alerts';
import { exporterRules } from './metrics';
import { dashboard } from './panels';
import { AGENT_PATH, AgentSetup, JMX_EXPORTER_PORT } from '../../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../../core/metrics/metrics';
import { ComponentPlan, MonitoringPlan } from '../../../core/plan';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { script } from '../scripts';
import { MemberGroup } from '../server/members';

/**
 * Monitoring of a Kafka cluster: the JMX exporter's agent in each server, the alerts and the dashboard.
 */

/** Wraps the command of a member in a script that loads the JMX exporter's agent. */
export function agentSetup({ runPath, command = [] }: ComponentPlan, request: PlanRequest): AgentSetup {
  return {
    command: ['bash', `${runPath}/files/start-watched.sh`, ...command],
    environment: { METRICS_AGENT: AGENT_PATH, METRICS_PORT: String(JMX_EXPORTER_PORT.containerPort) },
    files: [script('start-watched.sh'), exporterRules(clusterLabelValue(request))],
  };
}

/** Returns how the members are scraped, the alerts and the dashboard. */
export function monitoring(members: MemberGroup[], request: PlanRequest, metrics: MetricsRequest): MonitoringPlan {
  const cluster: MonitoredCluster = {
    name: request.name,
    namespaceName: request.namespaceName,
    claimPrefix: request.claimPrefix ?? `data-${request.name}-`,
    components: members.map(({ name, replicas, storage }) => ({
      component: name,
      replicas,
      persistent: storage.persistent,
    })),
  };
  return {
    port: JMX_EXPORTER_PORT.name,
    collectorNamespace: metrics.collectorNamespace,
    scrape: metrics.scrape,
    exporterRules: exporterRules(clusterLabelValue(request)).content,
    alerts: alerts(cluster, metrics.runbooks),
    ...(metrics.dashboard && { dashboard: dashboard(cluster) }),
  };
}
