import { EngineRequest, EngineSpec, EngineStatefulSet, IClusterEngine } from '../../../../src';
import { LogEngine } from '../../../fixtures/log-engine';

/** Fields that replace those of a sound spec. Null removes a field. */
interface Overrides {
  readonly spec?: object;
  readonly member?: object;
  readonly container?: object;
}

function override<Value extends object>(value: Value, fields: object = {}): Value {
  return Object.fromEntries(Object.entries({ ...value, ...fields }).filter(([, field]) => field !== null)) as Value;
}

/** A user's engine with the mistakes that its author can make. */
export class OwnEngine implements IClusterEngine {
  constructor(private readonly overrides: Overrides) {}

  public describe(request: EngineRequest): EngineSpec {
    const spec = new LogEngine().describe(request);
    const [set] = spec.statefulSets;
    const container = override(set.container, this.overrides.container);
    const member = override<EngineStatefulSet>({ ...set, container }, this.overrides.member);
    return override({ ...spec, statefulSets: [member] }, this.overrides.spec);
  }
}
