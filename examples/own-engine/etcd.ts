import {
  Audience,
  CertificatePlan,
  ComponentKind,
  ComponentPlan,
  Credentials,
  Domain,
  EndpointRole,
  Failure,
  GroupPlan,
  IDataEngine,
  LossEffect,
  PlacementPlan,
  PlanRequest,
  MemberSelection,
  Takeover,
  UpdateStrategy,
  WorkloadPlan,
} from 'cdk8s-data';

const MEMBER = 'member';
const PORTS = { client: 2379, peer: 2380, health: 2381 };
/** The library replaces it with the name of each pod. */
const POD = '{pod}';

/** etcd with a fixed number of members. Each client with a certificate of the cluster may read and write all keys. */
export class Etcd implements IDataEngine {
  constructor(private readonly version: string) {}

  public plan(request: PlanRequest): WorkloadPlan {
    const { name, namespaceName, guarantees, site, acceptedRisks, replicas } = request;
    return {
      name,
      namespaceName,
      guarantees,
      site,
      acceptedRisks,
      system: 'etcd',
      version: this.version,
      components: [members(request, `gcr.io/etcd-development/etcd:v${this.version}`)],
      groups: [raft(replicas)],
      pdbs: replicas > 1 ? [{ components: [MEMBER], maxUnavailable: 1 }] : [],
      endpoints: [
        {
          name: 'client',
          component: MEMBER,
          port: 'client',
          role: EndpointRole.ANY,
          selectedBy: MemberSelection.ALL,
          encrypted: true,
          credentials: Credentials.CERTIFICATE,
        },
      ],
      certificates: [certificate(request)],
      tasks: [],
      conflicts: [],
    };
  }
}

/** Step 1: the pods. They become the StatefulSet and the headless Service `<name>-member`. */
function members(request: PlanRequest, image: string): ComponentPlan {
  const { replicas, resources, storage } = request;
  return {
    name: MEMBER,
    kind: ComponentKind.STATEFUL_SET,
    replicas,
    image,
    withoutShell: true,
    runAsUser: 1000,
    command: command(request),
    namePlaceholder: POD,
    // Without a CPU request, a member on a busy node misses heartbeats, and the others elect a new leader.
    resources: {
      ...resources,
      cpuMillis: resources.cpuMillis ?? resources.cpuLimitMillis ?? 250,
      memoryBytes: resources.memoryBytes ?? 1024 ** 3,
    },
    ports: [
      { name: 'client', containerPort: PORTS.client, audience: Audience.CLIENTS },
      { name: 'peer', containerPort: PORTS.peer, audience: Audience.PEERS, peers: [MEMBER] },
      { name: 'health', containerPort: PORTS.health, audience: Audience.MONITORING },
    ],
    volumes: [{ name: 'data', path: '/data', ...storage }],
    secrets: [{ name: 'tls', secretName: certificate(request).secretName, path: '/tls' }],
    // The readiness probe needs a quorum, so a rolling restart waits until the member has rejoined.
    readinessProbe: { command: [], httpGet: { port: 'health', path: '/readyz' }, periodSeconds: 5, timeoutSeconds: 5 },
    termination: { preStopSeconds: 0, stopSeconds: 30, gracePeriodSeconds: 30 },
    update: { strategy: UpdateStrategy.ROLLING_UPDATE, minReadySeconds: 5 },
    placement: placement(request),
    fullCopies: true,
    // etcd reads the list of members only with an empty volume, so `cdk8s-data check` must stop a change.
    fixedOnDisk: { members: initialCluster(request) },
  };
}

function command(request: PlanRequest): string[] {
  const tls = (prefix: string) => [
    `--${prefix}cert-file=/tls/tls.crt`,
    `--${prefix}key-file=/tls/tls.key`,
    `--${prefix}trusted-ca-file=/tls/ca.crt`,
    `--${prefix}client-cert-auth`,
  ];
  return [
    'etcd',
    `--name=${POD}`,
    '--data-dir=/data/etcd',
    '--auto-compaction-retention=1h',
    `--initial-cluster=${initialCluster(request)}`,
    `--initial-advertise-peer-urls=${urlOf(request, POD, PORTS.peer)}`,
    `--advertise-client-urls=${urlOf(request, POD, PORTS.client)}`,
    `--listen-client-urls=https://0.0.0.0:${PORTS.client}`,
    `--listen-peer-urls=https://0.0.0.0:${PORTS.peer}`,
    `--listen-metrics-urls=http://0.0.0.0:${PORTS.health}`,
    ...tls(''),
    ...tls('peer-'),
    // Peers are recognized by their common name, because the reverse DNS record of a new pod comes late.
    `--peer-cert-allowed-cn=${certificate(request).commonName}`,
    '--peer-skip-client-san-verification',
  ];
}

function initialCluster(request: PlanRequest): string {
  const pods = Array.from({ length: request.replicas }, (_, ordinal) => `${request.name}-${MEMBER}-${ordinal}`);
  return pods.map((pod) => `${pod}=${urlOf(request, pod, PORTS.peer)}`).join(',');
}

function urlOf(request: PlanRequest, pod: string, port: number): string {
  return `https://${pod}.${request.name}-${MEMBER}.${domainOf(request)}:${port}`;
}

function domainOf({ namespaceName, site }: PlanRequest): string {
  return `${namespaceName}.svc.${site.clusterDomain ?? 'cluster.local'}`;
}

/** Step 2: one member on each node, and an equal share in each zone. Both are required only if the guarantees need them. */
function placement({ guarantees, replicas, site }: PlanRequest): PlacementPlan[] {
  const overNodes = { domain: Domain.HOST, maxPods: 1, required: guarantees.survives !== Failure.NONE };
  if (site.zones.length < 2) return [overNodes];
  const share = Math.ceil(replicas / site.zones.length);
  return [overNodes, { domain: Domain.ZONE, maxPods: share, required: guarantees.survives === Failure.ZONE }];
}

/** Step 3: how the data is replicated. The rules, `survives` and `check` rely on it. */
function raft(replicas: number): GroupPlan {
  const majority = Math.floor(replicas / 2) + 1;
  return {
    name: 'raft',
    components: [MEMBER],
    holdsState: true,
    copies: replicas,
    votes: true,
    servesWith: majority,
    acknowledgedBy: majority,
    takeover: Takeover.SYSTEM,
    lossOfOne: LossEffect.NOTHING,
  };
}

/** Step 4: the members' certificate, with the names of the pods and of the Service for clients. */
function certificate(request: PlanRequest): CertificatePlan {
  const { name, namespaceName, secretNames } = request;
  const domain = domainOf(request);
  return {
    name: MEMBER,
    secretName: secretNames?.[MEMBER] ?? `${name}-${MEMBER}-tls`,
    // the names of clients have no dot
    commonName: `${name}.${MEMBER}`,
    organization: namespaceName,
    dnsNames: [`*.${name}-${MEMBER}.${domain}`, `${name}.${domain}`, `${name}.${namespaceName}.svc`],
    logsInAs: 'a client with access to all keys',
    acceptsAnySubject: true,
  };
}
