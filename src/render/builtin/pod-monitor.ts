import { Manifest, metadata } from './manifest';
import { selectorOf } from './names';
import type * as k8s from '../../core/manifests/k8s';
import { ComponentPlan, MonitoringPlan, ScrapePlan, ScrapeWay, WorkloadPlan } from '../../core/plan';

/** Returns the metrics port of a component, if it has one. */
function metricsPort(plan: WorkloadPlan, component: ComponentPlan) {
  return component.ports.find((port) => port.name === plan.monitoring?.port);
}

/** The API version of the Prometheus operator. */
export const OPERATOR_API = 'monitoring.coreos.com/v1';

/** The metadata, with the labels by which a Prometheus server selects the object. */
export function operatorMetadata(plan: WorkloadPlan, { labels }: ScrapePlan): k8s.ObjectMeta {
  const own = metadata(plan, plan.name);
  return { ...own, labels: { ...labels, ...own.labels } };
}

/** Renders a PodMonitor. The workload's Jobs have no metrics port and are omitted. */
export function podMonitor(plan: WorkloadPlan, { port, scrape }: MonitoringPlan): Manifest {
  const watched = plan.components.filter((component) => metricsPort(plan, component)).map(({ name }) => name);
  return podMonitorOf(plan, scrape, port, selectorOf(plan, watched));
}

/** Renders a PodMonitor for a named port, with a selector for pods that may be labelled by an operator. */
export function podMonitorOf(
  plan: WorkloadPlan,
  scrape: ScrapePlan,
  port: string,
  podSelector: k8s.LabelSelector,
): Manifest {
  return {
    apiVersion: OPERATOR_API,
    kind: 'PodMonitor',
    metadata: operatorMetadata(plan, scrape),
    spec: {
      podMetricsEndpoints: [
        {
          interval: scrape.everySeconds === undefined ? undefined : `${scrape.everySeconds}s`,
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
  const port = metricsPort(plan, component);
  return port ? scrapeAnnotationsOf(plan, port.number) : {};
}

/** Returns the annotations for a port number. */
export function scrapeAnnotationsOf({ monitoring }: WorkloadPlan, port: number): Record<string, string> {
  return monitoring?.scrape.way !== ScrapeWay.ANNOTATIONS
    ? {}
    : {
        'prometheus.io/path': monitoring.path ?? '/metrics',
        'prometheus.io/port': String(port),
        'prometheus.io/scrape': 'true',
      };
}
