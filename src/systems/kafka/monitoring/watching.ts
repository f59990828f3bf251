import { alerts, clusterLabelValue, MonitoredCluster } from './alerts';
import { exporterRules } from './metrics';
import { dashboard } from './panels';
import { AGENT_PATH, AgentSetup, METRICS_PORT } from '../../../core/metrics/jmx-exporter';
import { MetricsRequest } from '../../../core/metrics/metrics';
import { ComponentPlan, MonitoringPlan } from '../../../core/plan';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { script } from '../scripts';
import { MemberGroup } from '../server/members';

/**
 * Monitoring of a Kafka cluster: the JMX exporter's agent in each server, the alerts and the dashboard.
 */

/** The members load the JMX exporter's agent through a script that wraps their command. */
export function agentSetup({ runPath, command = [] }: ComponentPlan, request: PlanRequest): AgentSetup {
  return {
    command: ['bash', `${runPath}/files/start-watched.sh`, ...command],
    environment: { METRICS_AGENT: AGENT_PATH, METRICS_PORT: String(METRICS_PORT.number) },
    files: [script('start-watched.sh'), exporterRules(clusterLabelValue(request))],
  };
}

export function monitoring(members: MemberGroup[], request: PlanRequest, metrics: MetricsRequest): MonitoringPlan {
  const cluster: MonitoredCluster = {
    name: request.name,
    namespaceName: request.namespaceName,
    claimPrefix: request.claimPrefix ?? `data-${request.name}-`,
    members: members.map(({ name, replicas, storage }) => ({ component: name, replicas, durable: storage.durable })),
  };
  return {
    port: METRICS_PORT.name,
    collectorNamespace: metrics.collectorNamespace,
    scrape: metrics.scrape,
    exporterRules: exporterRules(clusterLabelValue(request)).content,
    alerts: alerts(cluster, metrics.runbooks),
    ...(metrics.dashboard && { dashboard: dashboard(cluster) }),
  };
}
