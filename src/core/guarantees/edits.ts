import { CommonRequest, Declaration, Edit, GuaranteeName, PropEdits } from './declaration';
import { Fix, fix } from './fix';
import { durableCheckpointIntervals } from './groups';
import { Rule } from './rule';
import { Delivery, Failure, fastestRestoreSeconds, GuaranteeFacts, WorkloadPlan, SitePlan } from '../plan';

/* The edits of the props that several constructs have. */

/** With fewer zones, neither a majority nor two of three copies survive the loss of one zone. */
const MIN_ZONES = 3;

/** The call that declares the zones, for each platform. */
const ZONES_EXAMPLE_BY_PLATFORM: Readonly<Record<string, string>> = {
  'aks': "Platform.aks({ region: ..., zones: ['1', '2', '3'] })",
  'eks': "Platform.eks({ region: ..., zones: ['a', 'b', 'c'] })",
  'gke': "Platform.gke({ region: ..., zones: ['a', 'b', 'c'] })",
  'on-prem': "Platform.onPrem({ zones: ['zone-1', 'zone-2', 'zone-3'] })",
  'openshift': "Platform.openShift({ zones: ['zone-1', 'zone-2', 'zone-3'] })",
};

/** Returns a hint how to declare three zones. Without a platform the hint shows two examples. */
function suggestDeclaringZones({ platform, zones }: SitePlan): Fix {
  if (zones.length === MIN_ZONES - 1) return fix`add a third zone to the platform`;
  const { aks, 'on-prem': onPrem } = ZONES_EXAMPLE_BY_PLATFORM;
  return Object.hasOwn(ZONES_EXAMPLE_BY_PLATFORM, platform)
    ? fix`declare three zones: ${ZONES_EXAMPLE_BY_PLATFORM[platform]}`
    : fix`write ${aks}.applyTo(app) or ${onPrem}.applyTo(app) before the first chart`;
}

/** The rules that count pods, copies and zones. */
export const COUNTING_RULES = [
  Rule.AVAILABILITY_SINGLE_POINT,
  Rule.PLACEMENT_DOMAINS,
  Rule.PLACEMENT_EQUAL_ZONES,
  Rule.QUORUM_MAJORITY,
  Rule.QUORUM_ODD_VOTERS,
  Rule.REPLICATION_COPIES,
  Rule.REPLICATION_ACKNOWLEDGED_COPIES,
  Rule.DISRUPTION_BUDGET,
];

/** Returns the next numbers of pods. They reach 3 from 1, and the next multiple of the zones. */
export function largerCounts(count: number, zones: number): number[] {
  return Array.from({ length: Math.max(MIN_ZONES, zones) }, (_, index) => count + index + 1);
}

/** Returns the edits that raise `replicas`. None lowers it, because a running cluster must move its data first. */
export function replicasEdits<Request extends CommonRequest & { replicas: number }>(
  current: Request,
): PropEdits<Request> {
  return {
    rules: COUNTING_RULES,
    edits: largerCounts(current.replicas, current.site.zones.length).map((replicas) => ({
      fix: fix`write replicas: ${replicas}`,
      apply: (request) => ({ ...request, replicas }),
    })),
  };
}

/** Returns the edit that declares enough zones for `Failure.ZONE`. */
export function zonesEdits<Request extends CommonRequest>({ guarantees, site }: Request): PropEdits<Request> {
  const missing = guarantees.survives === Failure.ZONE ? MIN_ZONES - site.zones.length : 0;
  if (missing <= 0) return { rules: [], edits: [] };
  const zones = [...site.zones, ...Array.from({ length: missing }, (_, index) => `added-zone-${index}`)];
  return {
    rules: COUNTING_RULES,
    edits: [{ fix: suggestDeclaringZones(site), apply: (request) => ({ ...request, site: { ...site, zones } }) }],
  };
}

/** The recovery objectives, each with the value that a plan provides. */
const OBJECTIVES = [
  {
    name: 'recoveryPoint',
    field: 'recoveryPointSeconds',
    provided: (plan: WorkloadPlan) => plan.backup?.losesSeconds ?? Math.max(0, ...durableCheckpointIntervals(plan)),
  },
  {
    name: 'recoveryTime',
    field: 'recoveryTimeSeconds',
    provided: (plan: WorkloadPlan) => (plan.backup ? fastestRestoreSeconds(plan.backup) : 0),
  },
] as const;

/** Returns the edits that raise RPO and RTO to the values that the backups or checkpoints provide. */
export function objectiveEdits<Request extends CommonRequest>(declaration: Declaration<Request>): PropEdits<Request>[] {
  const { guarantees } = declaration.request;
  return OBJECTIVES.filter(({ field }) => guarantees[field] !== undefined).map(({ name, field, provided }) => ({
    rules: [Rule.RECOVERY_PROVIDED],
    edits: [
      {
        fix: (edited) => fix`write guarantees: { ${name}: Duration.seconds(${edited.guarantees[field]!}) }`,
        apply: (request) => {
          const seconds = Math.max(guarantees[field]!, provided(declaration.plan(request)));
          return { ...request, guarantees: { ...request.guarantees, [field]: seconds } };
        },
      },
    ],
  }));
}

/** The weaker values of each guarantee, the strongest first. */
const WEAKER_VALUES: Record<GuaranteeName, (guarantees: GuaranteeFacts) => [Fix, Partial<GuaranteeFacts>][]> = {
  survives: ({ survives }) => {
    const node: [Fix, Partial<GuaranteeFacts>] = [
      fix`write guarantees: { survives: Failure.NODE }`,
      { survives: Failure.NODE },
    ];
    return [
      ...(survives === Failure.ZONE ? [node] : []),
      [fix`write guarantees: { survives: Failure.NONE }`, { survives: Failure.NONE }],
    ];
  },
  keepsAcknowledgedWrites: () => [
    [fix`write guarantees: { keepsAcknowledgedWrites: false }`, { keepsAcknowledgedWrites: false }],
  ],
  servesDuringMaintenance: () => [
    [fix`write guarantees: { servesDuringMaintenance: false }`, { servesDuringMaintenance: false }],
  ],
  delivery: () => [
    [fix`write guarantees: { delivery: Delivery.AT_LEAST_ONCE }`, { delivery: Delivery.AT_LEAST_ONCE }],
    [fix`remove guarantees.delivery`, { delivery: undefined }],
  ],
  recoveryPoint: () => [[fix`remove guarantees.recoveryPoint`, { recoveryPointSeconds: undefined }]],
  recoveryTime: () => [[fix`remove guarantees.recoveryTime`, { recoveryTimeSeconds: undefined }]],
};

/** Returns the edits that weaken a guarantee, in one list for each guarantee of the construct. */
export function guaranteeEdits<Request extends CommonRequest>({
  request: { guarantees: declared },
  guarantees,
}: Declaration<Request>): Edit<Request>[][] {
  const isChange = (weaker: Partial<GuaranteeFacts>) =>
    Object.entries(weaker).some(([field, value]) => {
      const current = declared[field as keyof GuaranteeFacts];
      return current !== undefined && current !== value;
    });
  return guarantees.map((name) =>
    WEAKER_VALUES[name](declared)
      .filter(([, weaker]) => isChange(weaker))
      .map(([words, weaker]) => ({
        fix: words,
        apply: (request) => ({ ...request, guarantees: { ...request.guarantees, ...weaker } }),
      })),
  );
}
