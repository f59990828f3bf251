import { managementSecret } from './certificates';
import type * as k8s from '../../../../core/manifests/k8s';
import { WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { helperPodOptions } from '../../../../core/platform/defaults';
import { scrapeAnnotationsForPort } from '../../../../render/builtin/monitoring/pod-monitor';
import { serviceAccountName } from '../../../../render/builtin/names';
import { addedVariables } from '../../../../render/builtin/pods/environment';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { withNodeRequirements } from '../../../../render/builtin/pods/node-affinity';
import { podSpecAdditions } from '../../../../render/builtin/pods/pod-additions';
import { containerSecurity, podSecurity } from '../../../../render/builtin/pods/pod-security';
import { DATACENTER } from '../../identity';

export const REAPER = 'reaper';
/** The ports of its API and of its metrics. */
export const REAPER_PORTS = { app: 8080, admin: 8081 };
export const REAPER_METRICS_PATH = '/prometheusMetrics';
/** The user that the operator chooses by default: pkg/reaper/deployment.go. */
const USER_ID = 1000;

/**
 * Whether the cluster needs Reaper, which runs its repairs. A single member has no other copies to compare its data
 * with.
 */
export function needsReaper({ components: [{ replicas }] }: WorkloadPlan): boolean {
  return replicas > 1;
}

/** Returns the name of the Reaper that the operator creates, and of its StatefulSet. */
export function reaperName({ name }: WorkloadPlan): string {
  return `${name}-${DATACENTER}-reaper`;
}

/** Selects the pod of Reaper. */
export function reaperLabels(plan: WorkloadPlan): Record<string, string> {
  return { 'k8ssandra.io/reaper': reaperName(plan) };
}

function podMetadata(plan: WorkloadPlan): object | undefined {
  const [{ pod }] = plan.components;
  const scrapeAnnotations = orNone(scrapeAnnotationsForPort(plan, REAPER_PORTS.admin));
  const annotations = orNone({
    ...pod?.annotations,
    ...(scrapeAnnotations && { ...scrapeAnnotations, 'prometheus.io/path': REAPER_METRICS_PATH }),
  });
  const labels = orNone({ ...pod?.labels });
  return annotations || labels ? { pods: { annotations, labels } } : undefined;
}

/** Renders the field `reaper` of the K8ssandraCluster. Source: apis/reaper/v1alpha1/reaper_types.go. */
export function reaperSpec(plan: WorkloadPlan): object | undefined {
  if (!needsReaper(plan)) return undefined;
  const [{ pod, volumes = [] }] = plan.components;
  const { affinity, nodeSelector = {}, tolerations } = podSpecAdditions(pod);
  const selected = Object.entries(nodeSelector).map(([key, value]) => ({ key, operator: 'In', values: [value] }));
  const resources = () =>
    withContainerLimits(plan.site, { limits: { memory: '1Gi' }, requests: { cpu: '100m', memory: '1Gi' } });
  return {
    ServiceAccountName: serviceAccountName(plan, REAPER),
    additionalEnvVars: orNone(addedVariables(helperPodOptions(plan.site, pod))),
    affinity: withNodeRequirements(affinity, selected),
    // Full repairs. The default, incremental repairs, marks the data files, which can only be undone while a member is
    // stopped.
    autoScheduling: { enabled: true, repairType: 'ADAPTIVE' },
    deploymentMode: 'SINGLE',
    heapSize: '512Mi',
    httpManagement: { enabled: true, keystores: { name: managementSecret(plan) } },
    initContainerResources: plan.site.admission?.limits && resources(),
    initContainerSecurityContext: containerSecurity(),
    metadata: podMetadata(plan),
    podSecurityContext: podSecurity(plan.site, USER_ID),
    resources: resources(),
    securityContext: containerSecurity(),
    // With its own volume, Reaper needs no keyspace and no connection for CQL.
    storageConfig: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      storageClassName: volumes.find(({ persistent }) => persistent)?.storageClass ?? plan.site.storageClass,
    } satisfies k8s.PersistentVolumeClaimSpec,
    storageType: 'local',
    tolerations,
  };
}
