import { API_VERSION, findPooler, POOLER_LABEL, POOLER_METRICS_PORT } from './names';
import { poolSizes } from './pool-sizes';
import { clientTlsMode } from './pooler-settings';
import { poolerHostRules } from './roles';
import type * as k8s from '../../../../core/manifests/k8s';
import { lazy } from '../../../../core/manifests/write/lazy';
import { PrincipalPlan, WorkloadPlan } from '../../../../core/plan';
import { orNone } from '../../../../core/plan/absent';
import { helperPodOptions } from '../../../../core/platform/defaults';
import { podDisruptionBudget } from '../../../../render/builtin/controllers/pod-disruption-budget';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { scrapeAnnotationsForPort } from '../../../../render/builtin/monitoring/pod-monitor';
import { partName } from '../../../../render/builtin/names';
import { addedVariables } from '../../../../render/builtin/pods/environment';
import { withContainerLimits } from '../../../../render/builtin/pods/limits';
import { affinity, topologySpread } from '../../../../render/builtin/pods/placement';
import { resourceRequirements } from '../../../../render/builtin/pods/pod';
import { mergePodAnnotations, pullPolicy, podSpecAdditions } from '../../../../render/builtin/pods/pod-additions';
import { addedMounts, addedVolumes } from '../../../../render/builtin/volumes/pod-mounts';
import { POOLER } from '../../identity';

/** Settings of PgBouncer that the user can override: https://www.pgbouncer.org/config.html */
const DEFAULT_PARAMETERS = {
  // By default it waits 15 s after a failed login, which each fail-over causes.
  server_login_retry: '1',
  // By default the kernel keeps a connection to a lost node for a quarter of an hour or more. These settings end it
  // after 30 s.
  tcp_keepidle: '15',
  tcp_keepintvl: '5',
  tcp_user_timeout: '30000',
};

/**
 * A frozen PgBouncer passes the operator's readiness probe, which only connects. Its metrics page queries the admin
 * console, which does not depend on PostgreSQL. A patch that enables TLS for the metrics must change this probe too.
 */
const LIVENESS_PROBE: k8s.Probe = {
  failureThreshold: 4,
  httpGet: { path: '/metrics', port: POOLER_METRICS_PORT },
  initialDelaySeconds: 30,
  periodSeconds: 5,
  terminationGracePeriodSeconds: 2,
  timeoutSeconds: 5,
};

/**
 * Renders the Pooler, and the PDB that the operator does not create for it.
 * https://cloudnative-pg.io/docs/1.30/connection_pooling
 */
export function poolerObjects(path: string, plan: WorkloadPlan, principals: () => PrincipalPlan[]): Manifest[] {
  const pooler = findPooler(plan);
  if (!pooler) return [];
  const { pool_mode: poolMode, ...parameters } = pooler.settings!;
  const { pod } = pooler;
  const [endpoint] = plan.endpoints;
  const podAdditions = helperPodOptions(plan.site, pod);
  const name = partName(plan, POOLER);
  const labels = orNone(pod?.labels);
  const annotations = orNone(
    mergePodAnnotations(path, POOLER, scrapeAnnotationsForPort(plan, POOLER_METRICS_PORT), pod),
  );
  const matchLabels = { [POOLER_LABEL]: name };
  const containerResources = () => withContainerLimits(plan.site, resourceRequirements(pooler.resources));
  const pdbs = plan.pdbs
    .filter(({ components }) => components.includes(POOLER))
    .map((pdb) => podDisruptionBudget(plan, pdb));
  return [
    {
      apiVersion: API_VERSION,
      kind: 'Pooler',
      metadata: objectMetadata(plan, name, POOLER),
      spec: {
        cluster: { name: plan.name },
        // With hard placement, an additional pod might find no node.
        deploymentStrategy:
          pooler.replicas > 1
            ? ({
                rollingUpdate: { maxSurge: 0, maxUnavailable: 1 },
                type: 'RollingUpdate',
              } satisfies k8s.DeploymentStrategy)
            : undefined,
        instances: pooler.replicas,
        pgbouncer: {
          image: pooler.image,
          parameters: lazy(() => ({
            client_tls_sslmode: clientTlsMode(endpoint),
            ...DEFAULT_PARAMETERS,
            ...poolSizes({ server: plan.components[0], pooler, principals: principals() }),
            ...parameters,
          })),
          pg_hba: lazy(() => poolerHostRules(principals(), endpoint)),
          poolMode,
        },
        template: {
          metadata: (annotations ?? labels) && { annotations, labels },
          spec: {
            ...podSpecAdditions(pod),
            affinity: affinity(plan, pooler, matchLabels),
            containers: [
              {
                name: 'pgbouncer',
                env: orNone(addedVariables(podAdditions)),
                imagePullPolicy: pullPolicy(pod),
                livenessProbe: LIVENESS_PROBE,
                resources: containerResources(),
                volumeMounts: orNone(addedMounts(podAdditions)),
              },
            ],
            // The operator completes this container, and gives it no resources itself.
            initContainers: plan.site.admission?.limits && [
              { name: 'bootstrap-controller', resources: containerResources() },
            ],
            topologySpreadConstraints: topologySpread(plan, pooler, matchLabels),
            volumes: orNone(addedVolumes(podAdditions)),
          },
        } satisfies k8s.PodTemplateSpec,
        type: 'rw',
      },
    },
    ...pdbs.map((pdb): k8s.PodDisruptionBudget => ({
      ...pdb,
      spec: { ...pdb.spec, selector: { matchLabels } },
    })),
  ];
}
