import { capped, copies, member, NOTHING_MUCH, plan, stateless, voters, ZONE } from './plans';
import {
  Audience,
  ClaimAccess,
  ComponentKind,
  Credentials,
  Delivery,
  Domain,
  Failure,
  FlowDirection,
  FlowEnd,
  FlowPlan,
  GroupPlan,
  LossEffect,
  ProgressPlan,
  SitePlan,
  Takeover,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../src/core/plan';

const MEBI = 2 ** 20;

interface Case {
  /** The situation. It is the name of the test. */
  readonly when: string;
  readonly plan: WorkloadPlan;
  /** Parts of the expected error. @default - the plan satisfies the rule */
  readonly says?: string[];
}

const soft = [{ domain: Domain.HOST, maxPods: 1, required: false }];
const anyWillDo = copies({
  copies: 1,
  servesWith: 1,
  acknowledgedBy: undefined,
  takeover: Takeover.NOT_NEEDED,
  holdsState: false,
});
const pausing = { ...anyWillDo, lossOfOne: LossEffect.PAUSE };
/** Returns a group that continues its work from a checkpoint. */
const resuming = (change: Partial<GroupPlan> = {}): GroupPlan => ({
  ...pausing,
  name: 'work',
  progress: { keptOutside: true, everySeconds: 60 },
  ...change,
});
const slow = (change: Partial<ProgressPlan> = {}) =>
  resuming({
    progress: {
      keptOutside: true,
      everySeconds: 60,
      takesSeconds: 600,
      takesSetting: 'checkpoint.timeout',
      resumesSeconds: 110,
      ...change,
    },
  });
const gang = (change: Partial<GroupPlan> = {}): GroupPlan =>
  resuming({ name: 'gang', copies: 3, servesWith: 3, lossOfOne: LossEffect.START_OVER, ...change });
const sized = (resources: { cpuMillis: number; memoryBytes: number }) =>
  plan({
    components: [member({ resources })],
    site: {
      nodeSizes: [
        { cpuMillis: 4000, memoryBytes: 4096 * MEBI },
        { cpuMillis: 2000, memoryBytes: 8192 * MEBI },
      ],
    },
  });
const AT_REST = { servesDuringMaintenance: false };
/** Returns a plan of work that makes a last checkpoint before it stops. */
const learning = (change: { site?: Partial<SitePlan>; interruptible?: boolean } = {}) =>
  plan({
    guarantees: AT_REST,
    components: [
      member({
        interruptible: change.interruptible,
        termination: { preStopSeconds: 0, stopSeconds: 40, gracePeriodSeconds: 70 },
      }),
    ],
    groups: [gang({ gangScheduler: 'kueue' })],
    site: change.site,
  });
const spot = (noticeSeconds?: number) => learning({ interruptible: true, site: { interruptible: { noticeSeconds } } });
const orders: FlowPlan = { name: 'events/orders', direction: FlowDirection.IN, end: FlowEnd.REPLAYABLE };
const alerts: FlowPlan = {
  name: 'events/alerts',
  direction: FlowDirection.OUT,
  end: FlowEnd.TRANSACTIONAL,
  transactionSeconds: 900,
  longestTransactionSeconds: 900,
};
/** Returns a plan of a processor with a delivery guarantee. */
const processor = (flows: FlowPlan[], group = resuming(), delivery = Delivery.EXACTLY_ONCE) =>
  plan({ guarantees: { ...AT_REST, delivery }, groups: [group], rest: { flows } });
/** Returns a plan in which all pods of a component mount the same claim. */
const sharing = (access: ClaimAccess, readOnly: boolean, replicas = 3) =>
  plan({
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
    components: [
      member({
        replicas,
        shared: [{ name: 'checkpoints', claimName: 'store-checkpoints', path: '/checkpoints', readOnly }],
      }),
    ],
    groups: [],
    rest: { claims: [{ name: 'store-checkpoints', access, bytes: 2 ** 30 }] },
  });
/** Returns a plan with a claim that has a storage class, on a platform with known storage classes. */
const classed = (storageClass?: string, access = ClaimAccess.MANY_NODES, platforms?: string) =>
  plan({
    guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
    components: [
      member({ replicas: 1, shared: [{ name: 'checkpoints', claimName: 'store-checkpoints', path: '/checkpoints' }] }),
    ],
    groups: [],
    site: { platform: 'any', storageClass: platforms, storage: { oneNode: ['disks'], manyNodes: "'files'" } },
    rest: {
      claims: [
        { name: 'store-checkpoints', access, bytes: 2 ** 30, ...(storageClass !== undefined && { storageClass }) },
      ],
    },
  });
const onePod = plan({
  components: [member({ replicas: 1 })],
  groups: [copies({ copies: 1, servesWith: 1, acknowledgedBy: 1 })],
});
const zones = (n: number) => ({ zones: ['a', 'b', 'c', 'd', 'e'].slice(0, n) });
const split = [member({ name: 'left', replicas: 1 }), member({ name: 'right', replicas: 2 })];

/** For each rule, situations that satisfy it and situations that violate it. */
export const CASES: Record<string, Case[]> = {
  'guarantees/contradiction': [
    { when: 'no setting contradicts a guarantee', plan: plan() },
    {
      when: 'a setting contradicts a guarantee',
      plan: plan({
        rest: {
          conflicts: [
            { setting: "config['quorum.size']", got: '1', expected: '2 or more', guarantee: 'keepsAcknowledgedWrites' },
          ],
        },
      }),
      says: [
        "config['quorum.size'] is 1, but for keepsAcknowledgedWrites it must be 2 or more",
        'fix: correct the setting\n  or:  remove the setting\n  or:  guarantees: { keepsAcknowledgedWrites: false }',
      ],
    },
  ],
  'recovery/provided': [
    { when: 'there is no guarantee for disasters', plan: plan() },
    {
      when: 'a recovery point is guaranteed',
      plan: plan({ guarantees: { recoveryPointSeconds: 300 } }),
      says: [
        'recoveryPoint (RPO) is 300 s, but that needs a backup or a mirror, which this workload does not have',
        'fix: remove guarantees.recoveryPoint',
      ],
    },
    {
      when: 'checkpoints are made as often as the recovery point needs',
      plan: plan({ guarantees: { ...AT_REST, recoveryPointSeconds: 60 }, groups: [resuming()] }),
    },
    {
      when: 'checkpoints are made less often',
      plan: plan({ guarantees: { ...AT_REST, recoveryPointSeconds: 30 }, groups: [resuming()] }),
      says: [
        'recoveryPoint (RPO) is 30 s, but checkpoints are made every 60 s',
        'or:  guarantees: { recoveryPoint: Duration.seconds(60) }\n  or:  remove guarantees.recoveryPoint',
      ],
    },
    {
      when: 'a recovery point is guaranteed, but checkpoints are stored in the pods',
      plan: plan({
        guarantees: { ...AT_REST, recoveryPointSeconds: 60 },
        groups: [resuming({ progress: { keptOutside: false, everySeconds: 60 } })],
      }),
      says: [
        'recoveryPoint (RPO) is 60 s, but no checkpoints are stored outside of the pods',
        'remove guarantees.recoveryPoint',
      ],
    },
    {
      when: 'a recovery time is guaranteed',
      plan: plan({ guarantees: { recoveryTimeSeconds: 60 } }),
      says: ['recoveryTime (RTO) is 60 s'],
    },
  ],
  'delivery/end-to-end': [
    { when: 'there is no delivery guarantee', plan: plan({ rest: { flows: [{ ...alerts, end: FlowEnd.PLAIN }] } }) },
    { when: 'a replayable source, and transactions that outlast a checkpoint', plan: processor([orders, alerts]) },
    {
      when: 'idempotent writes',
      plan: processor([orders, { name: 'table', direction: FlowDirection.OUT, end: FlowEnd.IDEMPOTENT }]),
    },
    {
      when: 'records may be repeated',
      plan: processor([orders, { ...alerts, end: FlowEnd.PLAIN }], resuming(), Delivery.AT_LEAST_ONCE),
    },
    {
      when: "a source that can't be replayed",
      plan: processor([{ ...orders, end: FlowEnd.PLAIN }], resuming(), Delivery.AT_LEAST_ONCE),
      says: [
        "the source events/orders can't be read again, so a failure loses the records since the last checkpoint",
        'fix: read from a topic\n  or:  Source.external(..., { replayable: true }) if the source can repeat its records',
      ],
    },
    {
      when: 'checkpoints that are stored in the pods',
      plan: processor([orders, alerts], resuming({ progress: { keptOutside: false, everySeconds: 60 } })),
      says: [
        'Delivery.EXACTLY_ONCE needs checkpoints in an object store or on a shared volume, but none are stored there',
        "fix: state: ObjectStore.s3Compatible({ bucket: '<bucket>', endpoint: '<https://host:port>', secretName: '<Secret>' }), and release: '1' unless it has an operator\n  or:  remove guarantees.delivery",
      ],
    },
    {
      when: 'no sink is declared',
      plan: processor([orders]),
      says: ['Delivery.EXACTLY_ONCE depends on the sinks, but none are declared', 'fix: list all sinks in writes'],
    },
    {
      when: 'a timeout below a limit that is too short as well',
      plan: processor([orders, { ...alerts, transactionSeconds: 300 }], slow({ takesSeconds: 900 })),
      says: [
        "fix: config: { 'checkpoint.timeout': '729 s' }",
        "fix: config: { 'checkpoint.timeout': '729 s' }, and write timeout: Duration.seconds(900) in Sink.transactional()\n  or:  raise the limit of the sink to 1080 s, and write timeout: Duration.seconds(1080) in Sink.transactional()\n  or:  guarantees: { delivery: Delivery.AT_LEAST_ONCE }",
      ],
    },
    {
      when: 'a sink that stores repeated records',
      plan: processor([orders, { ...alerts, end: FlowEnd.PLAIN }]),
      says: [
        'the sink events/alerts is neither transactional nor idempotent, so records can appear twice after a failure',
        'fix: wrap it in Sink.idempotent() if repeated writes have no further effect\n  or:  guarantees: { delivery: Delivery.AT_LEAST_ONCE }',
      ],
    },
    {
      when: 'transactions that are longer than the sink allows',
      plan: processor([orders, { ...alerts, transactionSeconds: 3600 }]),
      says: [
        'the sink events/alerts has a transaction timeout of 3600 s, but allows at most 900 s',
        'fix: timeout: Duration.seconds(900) in Sink.transactional()\n  or:  raise the limit of the sink to 3600 s\n  or:  guarantees: { delivery: Delivery.AT_LEAST_ONCE }',
      ],
    },
    {
      when: 'transactions that end before the next checkpoint',
      plan: processor([orders, { ...alerts, transactionSeconds: 60 }]),
      says: [
        'the sink events/alerts can lose records, because its transactions time out after 60 s but may be open for 60 s (60 s between checkpoints)',
        'fix: timeout: Duration.seconds(120) in Sink.transactional()',
      ],
    },
    {
      when: 'transactions that may end before a slow checkpoint is complete and the work has restarted',
      plan: processor([orders, { ...alerts, transactionSeconds: 770 }], slow()),
      says: [
        'the sink events/alerts can lose records, because its transactions time out after 770 s but may be open for 770 s (60 s between checkpoints, 600 s for a checkpoint, 110 s for a restart)',
        'fix: timeout: Duration.seconds(780) in Sink.transactional()',
      ],
    },
    {
      when: 'transactions that are longer than the interval, the checkpoint and the restart together',
      plan: processor([orders, { ...alerts, transactionSeconds: 771 }], slow()),
    },
    {
      when: 'checkpoints that may take longer than the sink allows',
      plan: processor([orders, alerts], slow({ takesSeconds: 900 })),
      says: [
        'the sink events/alerts can lose records, because its transactions time out after 900 s but may be open for 1070 s (60 s between checkpoints, 900 s for a checkpoint, 110 s for a restart)',
        "fix: config: { 'checkpoint.timeout': '729 s' }\n  or:  raise the limit of the sink to 1080 s, and write timeout: Duration.seconds(1080) in Sink.transactional()\n  or:  guarantees: { delivery: Delivery.AT_LEAST_ONCE }",
      ],
    },
    {
      when: 'checkpoints that are further apart than the sink allows',
      plan: processor([orders, alerts], slow({ everySeconds: 900 })),
      says: [
        'fix: checkpointEvery: Duration.seconds(189)\n  or:  raise the limit of the sink to 1620 s, and write timeout: Duration.seconds(1620) in Sink.transactional()\n  or:  guarantees: { delivery: Delivery.AT_LEAST_ONCE }',
      ],
    },
  ],
  'checkpoint/durable': [
    { when: 'checkpoints in an object store', plan: plan({ guarantees: AT_REST, groups: [resuming()] }) },
    { when: 'work without state', plan: plan({ guarantees: AT_REST, groups: [pausing] }) },
    {
      when: 'no checkpoints',
      plan: plan({ guarantees: AT_REST, groups: [resuming({ progress: { keptOutside: false } })] }),
      says: ['the pods make no checkpoints, so the loss of one pod discards all work'],
    },
    {
      when: 'checkpoints on the disks of the pods',
      plan: plan({ guarantees: AT_REST, groups: [resuming({ progress: { keptOutside: false, everySeconds: 60 } })] }),
      says: ['the pods make a checkpoint every 60 s, but store it locally, so it is lost with them'],
    },
  ],
  'checkpoint/interruptible': [
    {
      when: 'spot nodes, and checkpoints',
      plan: plan({ guarantees: AT_REST, components: [member({ interruptible: true })], groups: [resuming()] }),
    },
    {
      when: 'spot nodes, and work without state',
      plan: plan({ guarantees: AT_REST, components: [member({ interruptible: true })], groups: [pausing] }),
    },
    {
      when: 'spot nodes, and no checkpoints',
      plan: plan({
        guarantees: AT_REST,
        components: [member({ interruptible: true })],
        groups: [resuming({ progress: { keptOutside: false } })],
      }),
      says: [
        'the node pods run on interruptible nodes, but store no checkpoint in an object store or on a shared volume',
      ],
    },
    { when: 'spot nodes with an unknown notice period', plan: spot(undefined) },
    { when: 'spot nodes with a notice period that is long enough for the last checkpoint', plan: spot(40) },
    {
      when: 'spot nodes with a notice period that is too short for the last checkpoint',
      plan: spot(30),
      says: [
        'the node pods need 40 s for their last checkpoint, but lab removes the node after 30 s, so up to 60 s of work are lost each time',
      ],
    },
    {
      when: 'spot nodes, and members that hold state',
      plan: plan({ components: [member({ interruptible: true })] }),
      says: [
        'the node pods run on interruptible nodes, but store no checkpoint in an object store or on a shared volume',
      ],
    },
  ],
  'gang/all-or-nothing': [
    {
      when: 'a queue starts all members together',
      plan: plan({ guarantees: AT_REST, groups: [gang({ gangScheduler: 'kueue' })] }),
    },
    {
      when: 'a gang has a single member',
      plan: plan({
        guarantees: { ...NOTHING_MUCH },
        components: [member({ replicas: 1 })],
        groups: [gang({ copies: 1, servesWith: 1 })],
      }),
    },
    { when: 'the workers are interchangeable', plan: plan({ guarantees: AT_REST, groups: [gang({ servesWith: 1 })] }) },
    {
      when: 'the members are not started together',
      plan: plan({ guarantees: AT_REST, groups: [gang()] }),
      says: ['the 3 pods can only work together, but no queue or scheduler starts all of them or none'],
    },
  ],
  'availability/single-point': [
    { when: 'three members can take over from each other', plan: plan() },
    { when: 'a single pod has no guarantees', plan: plan({ ...onePod, guarantees: NOTHING_MUCH }) },
    {
      when: 'a single stateless worker only pauses',
      plan: plan({ components: [member({ replicas: 1 })], groups: [pausing] }),
    },
    {
      when: 'a single pod must survive the loss of a node',
      plan: onePod,
      says: [
        'there is only 1 pod, so no other can take over while it is down',
        'fix: guarantees: { survives: Failure.NONE, servesDuringMaintenance: false }',
      ],
    },
    {
      when: 'a single stateless pod must survive the loss of a node',
      plan: plan({ components: [member({ replicas: 1 })], groups: [anyWillDo] }),
      says: [
        'there is only 1 pod, so no other can take over while it is down',
        'fix: guarantees: { survives: Failure.NONE, servesDuringMaintenance: false }',
      ],
    },
    {
      when: 'standbys exist, but none takes over',
      plan: plan({ groups: [copies({ servesWith: 1, takeover: Takeover.SAME_POD })] }),
      says: [
        'none of the 3 pods takes over when another is lost, so the same pod must come back',
        'fix: guarantees: { survives: Failure.NONE, servesDuringMaintenance: false }',
      ],
    },
    {
      when: 'every copy is needed during maintenance',
      plan: plan({ guarantees: { survives: Failure.NONE }, groups: [copies({ copies: 2 })] }),
      says: [
        'the pods keep 2 copies of the data and need 2 to serve, so none of them can restart',
        'fix: guarantees: { servesDuringMaintenance: false }',
      ],
    },
  ],
  'availability/pause': [
    { when: 'work continues while one pod restarts', plan: plan() },
    {
      when: 'work pauses, and maintenance may interrupt clients',
      plan: plan({ guarantees: { servesDuringMaintenance: false }, groups: [pausing] }),
    },
    {
      when: 'work pauses, and maintenance must not interrupt clients',
      plan: plan({ groups: [pausing] }),
      says: [
        'the work of the pods pauses whenever one pod restarts',
        'fix: guarantees: { servesDuringMaintenance: false }',
      ],
    },
    {
      when: 'work restarts, and maintenance must not interrupt clients',
      plan: plan({ groups: [{ ...pausing, lossOfOne: LossEffect.START_OVER }] }),
      says: ['restarts from its last checkpoint whenever'],
    },
  ],
  'replication/copies': [
    { when: 'a node takes one of three copies', plan: plan() },
    {
      when: 'a zone takes one of three copies that are spread over zones',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 6, placement: capped(2) })],
        groups: [copies({ spreadOver: Domain.ZONE })],
      }),
    },
    {
      when: 'all copies are needed and no failure must be survived',
      plan: plan({ guarantees: NOTHING_MUCH, groups: [copies({ copies: 2 })] }),
    },
    {
      when: 'a node takes one of two copies that are both needed',
      plan: plan({ groups: [copies({ copies: 2 })] }),
      says: ['the loss of a node may leave 1 of 2 copies of the data, but the pods need 2 to serve'],
    },
    {
      when: 'copies are not spread over zones',
      plan: plan({ guarantees: ZONE, components: [member({ replicas: 6, placement: capped(2) })] }),
      says: [
        'the loss of a zone may leave 1 of 3 copies of the data, but the pods need 2 to serve',
        'fix: guarantees: { survives: Failure.NODE }',
      ],
    },
    {
      when: 'three copies are in two zones',
      plan: plan({
        guarantees: ZONE,
        site: zones(2),
        components: [member({ replicas: 4, placement: capped(2) })],
        groups: [copies({ spreadOver: Domain.ZONE })],
      }),
      says: [
        'the loss of a zone may leave 1 of 3 copies of the data, but the pods need 2 to serve',
        'fix: guarantees: { survives: Failure.NODE }',
      ],
    },
    {
      when: 'one of three zones may have three of five copies',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 9, placement: capped(3) })],
        groups: [copies({ copies: 5, servesWith: 3, acknowledgedBy: 3, spreadOver: Domain.ZONE })],
      }),
      says: ['the loss of a zone may leave 2 of 5 copies of the data, but the pods need 3 to serve'],
    },
    {
      when: 'there are more copies than members',
      plan: plan({ groups: [copies({ copies: 5 })] }),
      says: ['5 copies of the data need 5 pods, not 3'],
    },
  ],
  'replication/acknowledged-copies': [
    { when: 'two copies acknowledge and a node takes one', plan: plan() },
    {
      when: 'writes may be lost',
      plan: plan({ guarantees: { keepsAcknowledgedWrites: false }, groups: [copies({ acknowledgedBy: 1 })] }),
    },
    { when: 'the group holds no state', plan: plan({ groups: [copies({ acknowledgedBy: 1, holdsState: false })] }) },
    {
      when: 'one copy acknowledges and a node may destroy it',
      plan: plan({ groups: [copies({ servesWith: 1, acknowledgedBy: 1 })] }),
      says: [
        'a lost node can destroy acknowledged writes, because only 1 pod has them',
        'fix: guarantees: { survives: Failure.NONE }\n  or:  guarantees: { keepsAcknowledgedWrites: false }',
      ],
    },
    {
      when: 'more copies must acknowledge than exist',
      plan: plan({ groups: [copies({ acknowledgedBy: 4 })] }),
      says: [
        'a write waits for 4 copies, but the pods keep only 3',
        'fix: guarantees: { keepsAcknowledgedWrites: false }',
      ],
    },
  ],
  'quorum/majority': [
    { when: 'a node takes one of three voters', plan: plan({ groups: [voters(3)] }) },
    {
      when: 'a zone takes two of five voters',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 5, placement: capped(2) })],
        groups: [voters(5)],
      }),
    },
    {
      when: 'one of three voters decides',
      plan: plan({ groups: [voters(3, { servesWith: 1 })] }),
      says: ['the pods decide with 1 of 3 votes, so two halves can decide differently'],
    },
    {
      when: 'a node takes one of two voters',
      plan: plan({ components: [member({ replicas: 2 })], groups: [voters(2)] }),
      says: [
        'the loss of a node may leave 1 of 2 voting pods, but a majority needs 2',
        'fix: guarantees: { survives: Failure.NONE }',
      ],
    },
    {
      when: 'three voters are in two zones',
      plan: plan({
        guarantees: ZONE,
        site: zones(2),
        components: [member({ placement: capped(2) })],
        groups: [voters(3)],
      }),
      says: [
        'the loss of a zone may leave 1 of 3 voting pods, but a majority needs 2',
        'one of two zones always holds half of the voters or more [quorum/majority]\n  fix: guarantees: { survives: Failure.NODE }',
      ],
    },
    {
      when: 'one of three zones has two of four voters',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 4, placement: capped(2) })],
        groups: [voters(4)],
      }),
      says: [
        'the loss of a zone may leave 2 of 4 voting pods, but a majority needs 3',
        'fix: guarantees: { survives: Failure.NODE }',
      ],
    },
    {
      when: 'a zone may hold two of three voters',
      plan: plan({ guarantees: ZONE, components: [member({ placement: capped(2) })], groups: [voters(3)] }),
      says: [
        'the loss of a zone may leave 1 of 3 voting pods, but a majority needs 2',
        'fix: guarantees: { survives: Failure.NODE }',
      ],
    },
    {
      when: 'voters of two components may be in the same zone',
      plan: plan({
        guarantees: ZONE,
        components: split.map((c) => ({ ...c, placement: capped(1) })),
        groups: [voters(3, { components: ['left', 'right'] })],
      }),
      says: [
        'the loss of a zone may leave 1 of 3 voting left and right pods, but a majority needs 2',
        'fix: guarantees: { survives: Failure.NONE }',
      ],
    },
    {
      when: 'the voters of each piece are not spread over zones',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 9, placement: capped(3) })],
        groups: [voters(3)],
      }),
      says: [
        'the loss of a zone may leave 0 of 3 voting pods, but a majority needs 2',
        'fix: guarantees: { survives: Failure.NODE }',
      ],
    },
  ],
  'quorum/odd-voters': [
    { when: 'there are three voters', plan: plan({ groups: [voters(3)] }) },
    {
      when: 'there are two voters and no guarantees',
      plan: plan({ guarantees: NOTHING_MUCH, components: [member({ replicas: 2 })], groups: [voters(2)] }),
    },
    {
      when: 'there are four voters',
      plan: plan({ components: [member({ replicas: 4 })], groups: [voters(4)] }),
      says: [
        '4 voting pods tolerate no more failures than 3, so their number must be odd',
        'fix: guarantees: { survives: Failure.NONE, servesDuringMaintenance: false }',
      ],
    },
    {
      when: 'there are two voters',
      plan: plan({ components: [member({ replicas: 2 })], groups: [voters(2)] }),
      says: ['fix: guarantees: { survives: Failure.NONE, servesDuringMaintenance: false }'],
    },
  ],
  'quorum/dedicated': [
    { when: 'voters hold all data', plan: plan({ groups: [voters(3)] }) },
    {
      when: 'each piece of data has its own voters',
      plan: plan({ groups: [voters(3), voters(3, { name: 'pieces' })] }),
    },
    {
      when: 'voters hold data and no failure must be survived',
      plan: plan({ guarantees: { survives: Failure.NONE }, groups: [voters(3), copies()] }),
    },
    {
      when: 'voters hold data of a group that does not vote',
      plan: plan({ groups: [voters(3), copies()] }),
      says: [
        'the node pods vote in the quorum and also store data, so their load or a full disk can cost the quorum a voter',
        'fix: guarantees: { survives: Failure.NONE }',
      ],
    },
  ],
  'placement/domains': [
    { when: 'one member may run on a node', plan: plan() },
    {
      when: 'no failure must be survived',
      plan: plan({ guarantees: NOTHING_MUCH, components: [member({ placement: [] })] }),
    },
    {
      when: 'workers that only pause run anywhere',
      plan: plan({ components: [member({ placement: [] })], groups: [pausing] }),
    },
    {
      when: 'a soft placement may be ignored',
      plan: plan({ components: [member({ placement: soft })] }),
      says: ['the limit per node is only a preference, so all 3 node pods may run on one node and fail together'],
    },
    {
      when: 'there is no placement',
      plan: plan({ components: [member({ placement: undefined })] }),
      says: ['no limit per node'],
    },
    {
      when: 'two members may run on a node',
      plan: plan({ components: [member({ placement: [{ domain: Domain.HOST, maxPods: 2, required: true }] })] }),
      says: ['up to 2 node pods may run on one node and fail together'],
    },
    {
      when: 'all interchangeable pods may run on one node',
      plan: plan({
        components: [member({ placement: [{ domain: Domain.HOST, maxPods: 3, required: true }] })],
        groups: [anyWillDo],
      }),
      says: ['up to 3 node pods may run on one node and fail together'],
    },
    {
      when: 'all interchangeable pods may run in one zone',
      plan: plan({ guarantees: ZONE, components: [member({ placement: capped(3) })], groups: [anyWillDo] }),
      says: ['up to 3 node pods may run in one zone and fail together'],
    },
    {
      when: 'no placement limits a zone',
      plan: plan({ guarantees: ZONE, groups: [copies({ spreadOver: Domain.ZONE })] }),
      says: ['there is no limit per zone, so all 3 node pods may run in one zone and fail together'],
    },
    {
      when: 'the limit per zone is too low for all members',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 6, placement: capped(1) })],
        groups: [copies({ spreadOver: Domain.ZONE })],
      }),
      says: [
        'only 3 of the 6 node pods can be scheduled (1 in each of 3 zones)',
        'fix: guarantees: { survives: Failure.NODE }',
      ],
    },
    {
      when: 'the zones are unknown',
      plan: plan({ guarantees: ZONE, site: zones(0), components: [member({ placement: capped(1) })] }),
      says: ['the zones of the platform are not declared'],
    },
    {
      when: 'there is only one zone',
      plan: plan({ guarantees: ZONE, site: zones(1), components: [member({ placement: capped(3) })] }),
      says: ['only one zone, a'],
    },
  ],
  'placement/equal-zones': [
    {
      when: 'six members are in three zones',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 6, placement: capped(2) })],
        groups: [copies({ spreadOver: Domain.ZONE })],
      }),
    },
    {
      when: 'three members are in five zones',
      plan: plan({
        guarantees: ZONE,
        site: zones(5),
        components: [member({ placement: capped(1) })],
        groups: [copies({ spreadOver: Domain.ZONE })],
      }),
    },
    {
      when: 'five voters are in three zones',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 5, placement: capped(2) })],
        groups: [voters(5)],
      }),
    },
    {
      when: 'four members with copies are in three zones',
      plan: plan({
        guarantees: ZONE,
        components: [member({ replicas: 4, placement: capped(2) })],
        groups: [copies({ spreadOver: Domain.ZONE })],
      }),
      says: [
        "4 node pods can't be spread evenly over 3 zones, so the disks of the smallest zone fill up first",
        'fix: guarantees: { survives: Failure.NODE }',
      ],
    },
  ],
  'disruption/budget': [
    { when: 'one of three members may be evicted at a time', plan: plan() },
    {
      when: 'two of five voters may be evicted at a time',
      plan: plan({
        components: [member({ replicas: 5 })],
        groups: [voters(5)],
        rest: { pdbs: [{ components: ['node'], maxUnavailable: 2 }] },
      }),
    },
    { when: 'a single pod has no budget', plan: { ...onePod, pdbs: [] } },
    {
      when: 'maintenance may interrupt clients, and there is no budget',
      plan: plan({ guarantees: { servesDuringMaintenance: false }, rest: { pdbs: [] } }),
    },
    {
      when: 'two of three may be evicted at a time',
      plan: plan({ rest: { pdbs: [{ components: ['node'], maxUnavailable: 2 }] } }),
      says: ['drains may evict 2 pods at once (2 of node), which leaves 1 of 3 copies, but serving needs 2'],
    },
    {
      when: 'there is no disruption budget',
      plan: plan({ rest: { pdbs: [] } }),
      says: ['the node pods have no PodDisruptionBudget (PDB), so drains may evict all 3 pods at once'],
    },
    {
      when: 'a PDB allows no evictions',
      plan: plan({ guarantees: NOTHING_MUCH, rest: { pdbs: [{ components: ['node'], maxUnavailable: 0 }] } }),
      says: ['the PodDisruptionBudget (PDB) of the node pods allows 0 evictions, so node drains never complete'],
    },
    {
      when: 'a component is in two budgets',
      plan: plan({
        rest: {
          pdbs: [
            { components: ['node'], maxUnavailable: 1 },
            { components: ['node'], maxUnavailable: 1 },
          ],
        },
      }),
      says: ["the node pods are in 2 PodDisruptionBudgets (PDBs), so they can't be evicted", 'fix: acceptedRisks: '],
    },
    {
      when: 'two PDBs each allow the eviction of one voter of the same quorum',
      plan: plan({
        components: split,
        groups: [voters(3, { components: ['left', 'right'] })],
        rest: { pdbs: split.map((c) => ({ components: [c.name], maxUnavailable: 1 })) },
      }),
      says: [
        'drains may evict 2 pods at once (1 of left + 1 of right), which leaves 1 of 3 copies, but serving needs 2',
      ],
    },
    {
      when: 'all interchangeable pods may be evicted',
      plan: plan({ groups: [anyWillDo], rest: { pdbs: [{ components: ['node'], maxUnavailable: 3 }] } }),
      says: ['drains may evict 3 pods at once (3 of node), which leaves 0 of 3 pods, but serving needs 1'],
    },
    {
      when: 'every copy is needed to serve',
      plan: plan({ groups: [copies({ copies: 2 })] }),
      says: ['which leaves 1 of 2'],
    },
  ],
  'update/serial': [
    { when: 'members restart one after the other', plan: plan() },
    {
      when: 'stateless pods are replaced by new ones first',
      plan: plan({ components: [stateless({ name: 'node' })], groups: [anyWillDo] }),
    },
    {
      when: 'maintenance may interrupt clients',
      plan: plan({
        guarantees: { servesDuringMaintenance: false },
        components: [member({ update: { strategy: UpdateStrategy.RECREATE } })],
      }),
    },
    {
      when: 'a changed run-to-completion component starts a new run',
      plan: plan({
        components: [member({ kind: ComponentKind.JOB, update: { strategy: UpdateStrategy.REPLACE } })],
      }),
    },
    {
      when: 'all members stop at once',
      plan: plan({ components: [member({ update: { strategy: UpdateStrategy.RECREATE } })] }),
      says: [
        "with UpdateStrategy.RECREATE, the node pods don't restart one at a time",
        'fix: guarantees: { servesDuringMaintenance: false }',
      ],
    },
    {
      when: 'members with state are replaced by new ones first',
      plan: plan({ components: [member({ update: { strategy: UpdateStrategy.SURGE } })] }),
      says: [
        "with UpdateStrategy.SURGE, the node pods don't restart one at a time",
        'fix: guarantees: { servesDuringMaintenance: false }',
      ],
    },
    {
      when: 'there is no readiness probe',
      plan: plan({ components: [member({ readinessProbe: undefined })] }),
      says: ['the node pods have no readiness probe, so the next pod restarts before the previous one is ready'],
    },
    {
      when: 'there is no preStop hook and no grace period',
      plan: plan({ components: [member({ termination: undefined })] }),
      says: ['the node pods have no preStop hook and grace period, so they are killed after 30 seconds'],
    },
    {
      when: 'two components of one quorum are updated at the same time',
      plan: plan({ components: split, groups: [voters(3, { components: ['left', 'right'] })] }),
      says: ['the left and right pods restart at the same time, which leaves 1 of 3 copies, but serving needs 2'],
    },
  ],
  'shutdown/grace': [
    { when: 'the grace period covers the shutdown', plan: plan() },
    {
      when: 'the grace period ends before the shutdown',
      plan: plan({
        components: [member({ termination: { preStopSeconds: 60, stopSeconds: 300, gracePeriodSeconds: 300 } })],
      }),
      says: [
        'the node pods have a grace period of 300 s, but need 60 s for the preStop hook and 300 s for the shutdown',
      ],
    },
  ],
  'shutdown/drain-limit': [
    { when: 'a drain has no limit', plan: plan() },
    { when: 'a drain waits long enough', plan: plan({ site: { drainSeconds: 120 } }) },
    {
      when: 'maintenance may interrupt clients',
      plan: plan({ guarantees: { servesDuringMaintenance: false }, site: { drainSeconds: 60 } }),
    },
    { when: 'a drain waits for the last checkpoint', plan: learning({ site: { drainSeconds: 70 } }) },
    {
      when: 'a drain ends before the last checkpoint',
      plan: learning({ site: { drainSeconds: 60 } }),
      says: [
        'the node pods have a grace period of 70 s (40 s for their last checkpoint), but a node drain on lab waits only 60 s',
        'raise the limit in the cluster, and write drainLimit: Duration.seconds(70) in the platform',
      ],
    },
    {
      when: 'a drain ends before the shutdown',
      plan: plan({ site: { drainSeconds: 60 } }),
      says: [
        'the node pods have a grace period of 120 s, but a node drain on lab waits only 60 s',
        'fix: raise the limit in the cluster, and write drainLimit: Duration.seconds(120) in the platform\n  or:  guarantees: { servesDuringMaintenance: false }',
      ],
    },
  ],
  'storage/durable': [
    { when: 'members store data on persistent volumes', plan: plan() },
    { when: 'members have no state', plan: plan({ components: [member({ volumes: [] })], groups: [anyWillDo] }) },
    {
      when: 'writes may be lost',
      plan: plan({ guarantees: { keepsAcknowledgedWrites: false }, components: [member({ volumes: [] })] }),
    },
    {
      when: 'data is deleted with the pod',
      plan: plan({ components: [member({ volumes: [{ name: 'data', path: '/data', persistent: false }] })] }),
      says: [
        'the node pods have no persistent volume, so their data is lost with them',
        'fix: guarantees: { keepsAcknowledgedWrites: false }',
      ],
    },
    {
      when: 'volumes are deleted with the workload',
      plan: plan({
        components: [
          member({ volumes: [{ name: 'data', path: '/data', bytes: MEBI, persistent: true, retain: false }] }),
        ],
      }),
      says: [
        "the volume 'data' of the node pods is deleted when they are removed",
        'fix: guarantees: { keepsAcknowledgedWrites: false }',
      ],
    },
    {
      when: 'stateless pods store data',
      plan: plan({ components: [stateless({ name: 'node' })] }),
      says: ['the node pods have no persistent volume', 'fix: guarantees: { keepsAcknowledgedWrites: false }'],
    },
  ],
  'storage/topology': [
    { when: 'volumes follow pods', plan: plan({ guarantees: ZONE }) },
    { when: "zones don't matter", plan: plan({ site: { volumesFollowPods: false } }) },
    {
      when: 'volumes are created before pods are placed by zone',
      plan: plan({ site: { volumesFollowPods: false }, components: [member({ placement: capped(1) })] }),
      says: [
        'the volumes of the node pods are created before the pods are scheduled, so they may be in the wrong zone',
        'fix: use a storage class with volumeBindingMode: WaitForFirstConsumer, and write volumesFollowPods: true on the platform',
      ],
    },
  ],
  'election/clean': [
    { when: 'only complete copies are elected', plan: plan() },
    {
      when: 'a cache elects any copy',
      plan: plan({ groups: [copies({ holdsState: false, acknowledgedBy: undefined, electsStale: true })] }),
    },
    {
      when: 'an incomplete copy may be elected',
      plan: plan({ groups: [copies({ electsStale: true })] }),
      says: [
        'the pods may elect a leader that lacks acknowledged writes, which are then lost',
        'fix: guarantees: { keepsAcknowledgedWrites: false }',
      ],
    },
  ],
  'placement/node-size': [
    {
      when: 'the sizes of the nodes are unknown',
      plan: plan({ components: [member({ resources: { memoryBytes: 2 ** 20 * MEBI } })] }),
    },
    { when: 'a pod fills the larger node', plan: sized({ cpuMillis: 2000, memoryBytes: 8192 * MEBI }) },
    {
      when: 'one node has enough CPU, and the other enough memory',
      plan: sized({ cpuMillis: 3000, memoryBytes: 6144 * MEBI }),
      says: [
        'each node pod requests 3 cores and 6 GiB, so it stays pending: the nodes have 4 cores and 4 GiB, or 2 cores and 8 GiB',
      ],
    },
  ],
  'memory/heap': [
    {
      when: 'the heap leaves half of the memory to the page cache',
      plan: plan({
        components: [member({ resources: { memoryBytes: 2048 * MEBI, heapBytes: 1024 * MEBI, usesPageCache: true } })],
      }),
    },
    {
      when: 'the heap leaves a quarter of the memory',
      plan: plan({ components: [member({ resources: { memoryBytes: 2048 * MEBI, heapBytes: 1536 * MEBI } })] }),
    },
    {
      when: 'there is no heap',
      plan: plan({ components: [member({ resources: { memoryBytes: MEBI, usesPageCache: true } })] }),
    },
    {
      when: 'the heap leaves too little memory to the page cache',
      plan: plan({
        components: [member({ resources: { memoryBytes: 2048 * MEBI, heapBytes: 1536 * MEBI, usesPageCache: true } })],
      }),
      says: [
        'each node pod uses 1.5 GiB of its 2 GiB for the heap, but more than 1 GiB leaves too little for the page cache',
        'fix: heap: Size.mebibytes(1024)\n  or:  memory: { limit: Size.mebibytes(3072) } in the resources',
      ],
    },
    {
      when: 'the heap uses all of the memory',
      plan: plan({ components: [member({ resources: { memoryBytes: 1024 * MEBI, heapBytes: 1024 * MEBI } })] }),
      says: [
        'each node pod uses 1 GiB of its 1 GiB for the heap, but more than 768 MiB leaves too little for the rest of the process',
        'fix: heap: Size.mebibytes(768)\n  or:  memory: { limit: Size.mebibytes(1366) } in the resources',
      ],
    },
    {
      when: 'in-memory volumes use the memory that the heap leaves',
      plan: plan({
        components: [
          member({
            resources: { memoryBytes: 2048 * MEBI, heapBytes: 1536 * MEBI },
            volumes: [
              ...member().volumes!,
              { name: 'tmp', path: '/tmp', persistent: false, inMemory: true, bytes: 64 * MEBI },
            ],
          }),
        ],
      }),
      says: [
        '64 MiB for in-memory volumes',
        'fix: heap: Size.mebibytes(1472)\n  or:  memory: { limit: Size.mebibytes(2134) } in the resources',
      ],
    },
  ],
  'storage/shared': [
    { when: 'a claim for many nodes has a storage class for many nodes', plan: classed('files') },
    { when: 'a claim has an unknown storage class', plan: classed(undefined) },
    { when: 'a claim for one node has a storage class for one node', plan: classed('disks', ClaimAccess.ONE_NODE) },
    {
      when: 'a claim for many nodes has a storage class for one node',
      plan: classed('disks'),
      says: [
        'the PVC store-checkpoints would stay pending, because the storage class disks does not support ReadWriteMany',
        "fix: storageClass: 'files'",
      ],
    },
    {
      when: 'a claim for many nodes would get the default storage class of the platform, which is for one node',
      plan: classed(undefined, ClaimAccess.MANY_NODES, 'disks'),
      says: ['the storage class disks (the default on any) does not support'],
    },
    { when: 'many nodes write', plan: sharing(ClaimAccess.MANY_NODES, false) },
    { when: 'many nodes read', plan: sharing(ClaimAccess.MANY_READERS, true) },
    { when: 'one pod writes', plan: sharing(ClaimAccess.ONE_NODE, false, 1) },
    {
      when: 'several pods share a claim for one node',
      plan: sharing(ClaimAccess.ONE_NODE, false),
      says: [
        'only one node can mount the PVC store-checkpoints (ClaimAccess.ONE_NODE), but 3 pods share it',
        'fix: use a PVC with ClaimAccess.MANY_NODES (NFS, Azure Files, EFS, Filestore)\n  or:  use an object store',
      ],
    },
    {
      when: 'several readers share a claim for one node',
      plan: sharing(ClaimAccess.ONE_NODE, true),
      says: [
        'only one node can mount the PVC store-checkpoints (ClaimAccess.ONE_NODE), but 3 pods share it',
        'fix: use a PVC with ClaimAccess.MANY_READERS\n  or:  use a PVC with ClaimAccess.MANY_NODES (NFS, Azure Files, EFS, Filestore)\n  or:  use an object store',
      ],
    },
    {
      when: 'a pod writes to a claim for readers',
      plan: sharing(ClaimAccess.MANY_READERS, false, 1),
      says: [
        'the PVC store-checkpoints is read-only (ClaimAccess.MANY_READERS), but the node pods write to it',
        'fix: use a PVC with ClaimAccess.MANY_NODES (NFS, Azure Files, EFS, Filestore)',
      ],
    },
  ],
  'security/encrypted': [
    {
      when: 'only the pods of the workload connect in plaintext',
      plan: plan({
        guarantees: NOTHING_MUCH,
        components: [member({ ports: [{ name: 'client', containerPort: 7000, audience: Audience.PEERS }] })],
        rest: { endpoints: [{ ...plan().endpoints[0], encrypted: false, credentials: Credentials.NONE }] },
      }),
    },
    { when: 'clients connect over TLS', plan: plan() },
    {
      when: 'clients connect in plaintext',
      plan: plan({ guarantees: NOTHING_MUCH, rest: { endpoints: [{ ...plan().endpoints[0], encrypted: false }] } }),
      says: ["connections to the endpoint 'clients' are not encrypted"],
    },
  ],
  'security/authenticated': [
    { when: 'clients have certificates', plan: plan() },
    {
      when: 'clients do not authenticate',
      plan: plan({
        guarantees: NOTHING_MUCH,
        rest: { endpoints: [{ ...plan().endpoints[0], credentials: Credentials.NONE }] },
      }),
      says: ["the endpoint 'clients' accepts clients without credentials"],
    },
  ],
};
