import { Domain, Failure, IDataEngine, PlanRequest, WorkloadPlan } from '../../../../src';
import { LogEngine } from '../../../fixtures/log-engine';

/** Fields that replace those of a sound plan. Null removes a field. */
interface Overrides {
  readonly member?: any;
  readonly group?: any;
  readonly endpoint?: any;
  /** The limits of pods, by domain. */
  readonly placement?: Partial<Record<Domain, object | null>>;
  readonly pdbs?: WorkloadPlan['pdbs'];
  /** A second component in the group, with one pod. */
  readonly hasSpare?: boolean;
  /** A second group on the same pods. */
  readonly secondGroup?: any;
  /** Whether the voters have a component to themselves, and the second group has another. */
  readonly separatesVoters?: boolean;
}

function override<Value extends object>(value: Value, fields: object = {}): Value {
  return Object.fromEntries(Object.entries({ ...value, ...fields }).filter(([, field]) => field !== null)) as Value;
}

/** A user's engine with the mistakes that its author can make in a plan. */
export class OwnEngine implements IDataEngine {
  constructor(private readonly overrides: Overrides) {}

  public plan(request: PlanRequest): WorkloadPlan {
    const { hasSpare, secondGroup, separatesVoters, ...overrides } = this.overrides;
    const replicas = overrides.member?.replicas ?? request.replicas;
    const plan = new LogEngine().plan({ ...request, replicas });
    const member = override({ ...plan.components[0], placement: this.placement(request, replicas) }, overrides.member);
    const components = [
      member,
      ...(hasSpare ? [{ ...member, name: 'spare', replicas: 1 }] : []),
      ...(separatesVoters ? [{ ...member, name: 'data' }] : []),
    ];
    const group = override(
      { ...plan.groups[0], components: hasSpare ? ['member', 'spare'] : ['member'] },
      overrides.group,
    );
    const second =
      secondGroup && override({ ...group, components: [separatesVoters ? 'data' : 'member'] }, secondGroup);
    const pdbs = overrides.pdbs ?? [{ components: group.components, maxUnavailable: 1 }];
    return {
      ...plan,
      components,
      groups: [group, ...(second ? [second] : [])],
      pdbs: [...pdbs, ...(separatesVoters ? [{ components: ['data'], maxUnavailable: 1 }] : [])],
      endpoints: [override(plan.endpoints[0], overrides.endpoint)],
    };
  }

  private placement({ guarantees, site }: PlanRequest, replicas: number) {
    const overZones = guarantees.survives === Failure.ZONE && site.zones.length > 1;
    const limits = override(
      {
        [Domain.HOST]: { maxPods: 1, required: true },
        [Domain.ZONE]: overZones ? { maxPods: Math.ceil(replicas / site.zones.length), required: true } : null,
      },
      this.overrides.placement,
    );
    return Object.entries(limits).map(([over, limit]) => ({ domain: over as Domain, ...limit! }));
  }
}
