// Manifests for the tests of the page.

interface Options {
  readonly name: string;
  readonly image?: string;
  readonly replicas?: number;
  readonly namespace?: string;
  readonly maxUnavailable?: number;
  readonly annotations?: Record<string, string>;
  /** Whether the pods must be on different nodes and spread over zones. */
  readonly spread?: boolean;
  /** Whether the data is in an emptyDir. */
  readonly volatile?: boolean;
}

/**
 * A StatefulSet with claims and a budget. By default it is an etcd with one member in each zone, which survives all
 * events.
 */
export function statefulSet(options: Options): string {
  const {
    name,
    image = 'quay.io/coreos/etcd:v3.6.4',
    replicas = 3,
    namespace = 'shop',
    maxUnavailable = 1,
    annotations,
    spread = true,
  } = options;
  const selector = { matchLabels: { app: name } };
  const placement = {
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: 'kubernetes.io/hostname', labelSelector: selector },
        ],
      },
    },
    topologySpreadConstraints: [
      {
        maxSkew: 1,
        topologyKey: 'topology.kubernetes.io/zone',
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: selector,
      },
    ],
  };
  const container = {
    name: 'server',
    image,
    env: [{ name: 'ETCD_DATA_DIR', value: '/var/lib/etcd' }],
    readinessProbe: { httpGet: { path: '/readyz', port: 2379 } },
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/etcd' }],
  };
  const claim = {
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  const volumes = options.volatile ? [{ name: 'data', emptyDir: {} }] : undefined;
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name, namespace, annotations },
      spec: {
        replicas,
        podManagementPolicy: 'Parallel',
        selector,
        template: {
          metadata: { labels: selector.matchLabels },
          spec: { containers: [container], volumes, ...(spread && placement) },
        },
        volumeClaimTemplates: options.volatile ? undefined : [claim],
      },
    },
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name, namespace },
      spec: { selector, maxUnavailable },
    },
  ]
    .map((object) => `---\n${JSON.stringify(object)}\n`)
    .join('');
}
