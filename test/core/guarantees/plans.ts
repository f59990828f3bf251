import {
  AcceptedRisk,
  Audience,
  ComponentKind,
  ComponentPlan,
  Credentials,
  Domain,
  EndpointRole,
  Failure,
  GroupPlan,
  LossEffect,
  GuaranteeFacts,
  MemberSelection,
  SitePlan,
  Takeover,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../src/core/plan';

const MEBI = 2 ** 20;

/**
 * Returns members that satisfy every rule. They have a readiness probe, serial updates and persistent volumes, and run
 * on different nodes.
 */
export function member(change: Partial<ComponentPlan> = {}): ComponentPlan {
  return {
    name: 'node',
    kind: ComponentKind.STATEFUL_SET,
    replicas: 3,
    image: 'example.com/system:1',
    runAsUser: 1000,
    resources: { memoryBytes: 4096 * MEBI, heapBytes: 1024 * MEBI, usesPageCache: true },
    ports: [{ name: 'client', containerPort: 7000, audience: Audience.CLIENTS }],
    volumes: [{ name: 'data', path: '/data', bytes: 1024 * MEBI, persistent: true }],
    readinessProbe: { command: ['ready'], periodSeconds: 10, timeoutSeconds: 5 },
    termination: { preStop: ['leave'], preStopSeconds: 60, stopSeconds: 60, gracePeriodSeconds: 120 },
    placement: [{ domain: Domain.HOST, maxPods: 1, required: true }],
    update: { strategy: UpdateStrategy.ROLLING_UPDATE },
    ...change,
  };
}

/** Returns interchangeable pods without state. */
export function stateless(change: Partial<ComponentPlan> = {}): ComponentPlan {
  return member({
    name: 'worker',
    kind: ComponentKind.DEPLOYMENT,
    volumes: [],
    termination: undefined,
    update: { strategy: UpdateStrategy.SURGE },
    ...change,
  });
}

/**
 * Returns a group with three copies of each piece of data. Two of them must acknowledge a write, and two are needed to
 * serve.
 */
export function copies(change: Partial<GroupPlan> = {}): GroupPlan {
  return {
    name: 'data',
    components: ['node'],
    copies: 3,
    servesWith: 2,
    acknowledgedBy: 2,
    takeover: Takeover.SYSTEM,
    lossOfOne: LossEffect.NOTHING,
    holdsState: true,
    ...change,
  };
}

/** Returns a quorum of n voters. */
export function voters(n: number, change: Partial<GroupPlan> = {}): GroupPlan {
  const majority = Math.floor(n / 2) + 1;
  return copies({ name: 'quorum', copies: n, servesWith: majority, acknowledgedBy: majority, votes: true, ...change });
}

interface Changes {
  guarantees?: Partial<GuaranteeFacts>;
  site?: Partial<SitePlan>;
  components?: ComponentPlan[];
  groups?: GroupPlan[];
  acceptedRisks?: AcceptedRisk[];
  rest?: Partial<WorkloadPlan>;
}

/**
 * Returns a plan of three members with three copies. It survives the loss of a node and satisfies every rule, except
 * for the changes of the test.
 */
export function plan(changes: Changes = {}): WorkloadPlan {
  const components = changes.components ?? [member()];
  return {
    name: 'store',
    namespaceName: 'shop',
    system: 'fixture',
    version: '1.0.0',
    guarantees: {
      survives: Failure.NODE,
      keepsAcknowledgedWrites: true,
      servesDuringMaintenance: true,
      ...changes.guarantees,
    },
    site: {
      platform: 'lab',
      kubernetesMinor: 34,
      zones: ['a', 'b', 'c'],
      zoneLabel: 'topology.kubernetes.io/zone',
      hostLabel: 'kubernetes.io/hostname',
      volumesFollowPods: true,
      ...changes.site,
    },
    components,
    groups: changes.groups ?? [copies()],
    pdbs: components.filter((c) => c.replicas > 1).map((c) => ({ components: [c.name], maxUnavailable: 1 })),
    endpoints: [
      {
        name: 'clients',
        component: components[0].name,
        port: 'client',
        role: EndpointRole.ANY,
        selectedBy: MemberSelection.ALL,
        encrypted: true,
        credentials: Credentials.CERTIFICATE,
      },
    ],
    certificates: [],
    tasks: [],
    acceptedRisks: changes.acceptedRisks ?? [],
    conflicts: [],
    ...changes.rest,
  };
}

/** Returns a placement with at most one member per node and `perZone` members per zone. */
export function capped(perZone: number) {
  return [
    { domain: Domain.HOST, maxPods: 1, required: true },
    { domain: Domain.ZONE, maxPods: perZone, required: true },
  ];
}

export const ZONE = { survives: Failure.ZONE };
/** The guarantees of a development system. */
export const NOTHING_MUCH = { survives: Failure.NONE, servesDuringMaintenance: false };

/** Plans of typical systems. Each of them satisfies every rule. */
export const SYSTEMS: Record<string, WorkloadPlan> = {
  'a log with brokers and controllers that survives a zone': plan({
    guarantees: ZONE,
    components: [
      member({ name: 'broker', replicas: 6, placement: capped(2) }),
      member({ name: 'controller', placement: capped(1) }),
    ],
    groups: [
      voters(3, { components: ['controller'] }),
      copies({ name: 'partitions', components: ['broker'], spreadOver: Domain.ZONE }),
    ],
  }),
  'a ring in three zones': plan({
    guarantees: ZONE,
    components: [member({ replicas: 9, placement: capped(3) })],
    groups: [copies({ name: 'ring', spreadOver: Domain.ZONE })],
  }),
  'a primary with standbys and an agent': plan({
    components: [member({ name: 'instance' })],
    groups: [copies({ name: 'instances', components: ['instance'], servesWith: 1, takeover: Takeover.AGENT })],
  }),
  'a quorum in three zones': plan({
    guarantees: ZONE,
    components: [member({ replicas: 5, placement: capped(2) })],
    groups: [voters(5)],
  }),
  'a system with separate voters for each piece of data': plan({
    guarantees: ZONE,
    components: [member({ replicas: 9, placement: capped(3) })],
    groups: [voters(3, { spreadOver: Domain.ZONE })],
  }),
  'a cache of independent members': plan({
    components: [member({ volumes: [] })],
    groups: [
      copies({ copies: 1, servesWith: 1, acknowledgedBy: undefined, takeover: Takeover.NOT_NEEDED, holdsState: false }),
    ],
  }),
  'a leader with standbys and workers that pause': plan({
    guarantees: { servesDuringMaintenance: false },
    components: [
      stateless({ name: 'leader', replicas: 2 }),
      stateless({ replicas: 4, placement: [], readinessProbe: undefined }),
    ],
    groups: [
      copies({
        name: 'leaders',
        components: ['leader'],
        copies: 2,
        servesWith: 1,
        acknowledgedBy: undefined,
        holdsState: false,
      }),
      copies({
        name: 'workers',
        components: ['worker'],
        copies: 1,
        servesWith: 1,
        acknowledgedBy: undefined,
        takeover: Takeover.NOT_NEEDED,
        lossOfOne: LossEffect.PAUSE,
        holdsState: false,
      }),
    ],
  }),
  'a gang that restarts together': plan({
    guarantees: { servesDuringMaintenance: false },
    components: [
      member({
        name: 'worker',
        kind: ComponentKind.JOB,
        volumes: [],
        placement: [],
        readinessProbe: undefined,
        update: { strategy: UpdateStrategy.REPLACE },
      }),
    ],
    groups: [
      copies({
        name: 'gang',
        gangScheduler: 'a queue',
        components: ['worker'],
        copies: 3,
        servesWith: 3,
        acknowledgedBy: undefined,
        takeover: Takeover.NOT_NEEDED,
        lossOfOne: LossEffect.START_OVER,
        holdsState: false,
      }),
    ],
  }),
  'a single member for development': plan({
    guarantees: NOTHING_MUCH,
    components: [member({ replicas: 1, placement: [] })],
    groups: [voters(1), copies({ copies: 1, servesWith: 1, acknowledgedBy: 1 })],
  }),
};
