import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, MonitoringPlan, ScrapePlan, ScrapeDiscovery, WorkloadPlan } from '../../../core/plan';
import { Manifest, objectMetadata } from '../manifest';
import { componentsSelector } from '../names';

/** Returns the metrics port of a component, if it has one. */
function findMetricsPort(plan: WorkloadPlan, component: ComponentPlan) {
  return component.ports.find((port) => port.name === plan.monitoring?.port);
}

/** The API version of the Prometheus operator. */
export const PROMETHEUS_OPERATOR_API = 'monitoring.coreos.com/v1';

/** The metadata, with the labels by which a Prometheus server selects the object. */
export function prometheusMetadata(plan: WorkloadPlan, { labels }: ScrapePlan): k8s.ObjectMeta {
  const baseMetadata = objectMetadata(plan, plan.name);
  return { ...baseMetadata, labels: { ...labels, ...baseMetadata.labels } };
}

/** Renders a PodMonitor. The workload's Jobs have no metrics port and are omitted. */
export function podMonitor(plan: WorkloadPlan, { port, scrape }: MonitoringPlan): Manifest {
  const scrapedComponents = plan.components
    .filter((component) => findMetricsPort(plan, component))
    .map(({ name }) => name);
  return podMonitorForSelector(plan, scrape, port, componentsSelector(plan, scrapedComponents));
}

/** Renders a PodMonitor for a named port, with a selector for pods that may be labelled by an operator. */
export function podMonitorForSelector(
  plan: WorkloadPlan,
  scrape: ScrapePlan,
  port: string,
  podSelector: k8s.LabelSelector,
): Manifest {
  return {
    apiVersion: PROMETHEUS_OPERATOR_API,
    kind: 'PodMonitor',
    metadata: prometheusMetadata(plan, scrape),
    spec: {
      podMetricsEndpoints: [
        {
          interval: scrape.intervalSeconds === undefined ? undefined : `${scrape.intervalSeconds}s`,
          path: plan.monitoring?.path,
          port,
        },
      ],
      selector: podSelector,
    },
  };
}

/** Returns the annotations that a Prometheus server without the operator can be configured to use. */
export function scrapeAnnotations(plan: WorkloadPlan, component: ComponentPlan): Record<string, string> {
  const port = findMetricsPort(plan, component);
  return port ? scrapeAnnotationsForPort(plan, port.containerPort) : {};
}

/** Returns the annotations for a port number. */
export function scrapeAnnotationsForPort({ monitoring }: WorkloadPlan, port: number): Record<string, string> {
  return monitoring?.scrape.discovery !== ScrapeDiscovery.ANNOTATIONS
    ? {}
    : {
        'prometheus.io/path': monitoring.path ?? '/metrics',
        'prometheus.io/port': String(port),
        'prometheus.io/scrape': 'true',
      };
}
