import {
  Audience,
  ProbePlan,
  ComponentKind,
  ComponentPlan,
  PortPlan,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../core/plan';
import { MIB } from '../../../core/props/bytes';
import { checkImage } from '../../../core/props/image';
import { imageName, IMAGES } from '../../../core/props/known-images';
import { exporterPodOptions } from '../../../core/props/pod';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { serviceHostName, METRICS, METRICS_ROLE, metricsSecret, PORT, PRIMARY } from '../identity';

/*
 * postgres_exporter for the instance on built-in objects: https://github.com/prometheus-community/postgres_exporter. It
 * has its own pod. As a container beside the server it could log in as the superuser through the socket, and a failed
 * pull of its image would take the only instance out of its Service.
 *
 * It reads its password only at its start. For a new one, delete its Secret and the setup Job, apply, and restart it.
 */

/** `nobody`, as in the image. */
const USER_ID = 65534;
const TLS_PATH = '/etc/postgresql/tls';

export const METRICS_PORT: PortPlan = { name: 'metrics', containerPort: 9187, audience: Audience.MONITORING };

/** The page at the root does not depend on the server. */
const HTTP_PROBE: ProbePlan = {
  command: [],
  httpGet: { path: '/', port: METRICS_PORT.name },
  periodSeconds: 10,
  timeoutSeconds: 5,
};

/** Collectors that are on by default, but need more privileges, or only see the tables of the database `postgres`. */
const UNUSED_COLLECTORS = ['wal', 'stat_user_tables', 'statio_user_tables'];

/** Returns the server, which admits the exporter, and the exporter. */
export function withExporter(
  request: PlanRequest,
  plan: WorkloadPlan,
  server: ComponentPlan,
  image?: string,
): ComponentPlan[] {
  const ports = server.ports.map((port) =>
    port.name === PORT.name ? { ...port, peers: [...(port.peers ?? []), METRICS] } : port,
  );
  return [{ ...server, ports }, exporterComponent(request, plan, image)];
}

function exporterComponent(
  { path, imageRegistry, pods }: PlanRequest,
  plan: WorkloadPlan,
  image?: string,
): ComponentPlan {
  return {
    name: METRICS,
    kind: ComponentKind.DEPLOYMENT,
    replicas: 1,
    image: checkImage(path, 'exporterImage', image ?? imageName(IMAGES.postgresExporter, imageRegistry)),
    command: [
      '/bin/postgres_exporter',
      '--config.file=/dev/null',
      '--collection-timeout=8s',
      ...UNUSED_COLLECTORS.map((name) => `--no-collector.${name}`),
    ],
    runAsUser: USER_ID,
    resources: { cpuMillis: 20, memoryBytes: 64 * MIB },
    temporaryBytes: MIB,
    ports: [METRICS_PORT],
    environment: {
      DATA_SOURCE_URI: `${serviceHostName(plan, PRIMARY)}:${PORT.containerPort}/postgres?sslmode=verify-full&sslrootcert=${TLS_PATH}/ca.crt&connect_timeout=3`,
      DATA_SOURCE_USER: METRICS_ROLE,
    },
    secretVariables: [{ name: 'DATA_SOURCE_PASS', secretName: metricsSecret(plan.name), key: 'password' }],
    secrets: [{ name: 'tls', secretName: plan.certificates[0].secretName, path: TLS_PATH, key: 'ca.crt' }],
    readinessProbe: HTTP_PROBE,
    livenessProbe: HTTP_PROBE,
    // two exporters would count everything twice
    update: { strategy: UpdateStrategy.RECREATE },
    ...(pods && { pod: exporterPodOptions(pods) }),
  };
}

/**
 * Returns the PromQL selector for a metric of the exporter, such as `pg_up`. If a Deployment has a long name, the names
 * of its pods lack the last hyphen.
 */
export function exporterSeries({ name, namespaceName }: WorkloadPlan, metric: string, ...matchers: string[]): string {
  return `${metric}{${[`namespace="${namespaceName}"`, `pod=~"${name}-${METRICS}-[a-z0-9]*-?[a-z0-9]{5}"`, ...matchers].join(', ')}}`;
}
