import { refuse } from '../../core/guarantees/message';
import { BatchRequest } from '../../workloads/batch';

/** The ways to run Spark. */
export type Way = 'built-in objects' | 'spark-operator';

/** Something that a batch job can ask for, and that only one way supports. */
interface Ability {
  /** The prop that asks for it. */
  readonly prop: string;
  readonly isAsked: (request: BatchRequest) => boolean;
  /** The way that supports it. */
  readonly way: Way;
  /** Why the other way does not, as one sentence. */
  readonly otherwise: string;
}

/** docs/spark/README.md has the same table. */
export const ABILITIES: Ability[] = [
  {
    prop: 'queue',
    isAsked: ({ queue }) => queue !== undefined,
    way: 'spark-operator',
    otherwise: "a queue would only count the driver's Job, and not the executors that the driver creates",
  },
  {
    prop: 'deadline',
    isAsked: ({ deadlineSeconds }) => deadlineSeconds !== undefined,
    way: 'built-in objects',
    otherwise: 'a SparkApplication has no limit for the time of a run',
  },
  {
    prop: 'guarantees.recoveryPoint',
    isAsked: ({ recoveryPointSeconds }) => recoveryPointSeconds !== undefined,
    way: 'built-in objects',
    otherwise: 'it needs a deadline, which a SparkApplication lacks',
  },
  {
    prop: 'after',
    isAsked: ({ after }) => after !== undefined,
    way: 'built-in objects',
    otherwise: 'the operator starts a SparkApplication as soon as it exists',
  },
];

const TO_USE: Record<Way, string> = {
  'built-in objects': 'remove operator',
  'spark-operator': 'write operator: SparkOperator.existing({ ... })',
};

/** @throws if the job asks for something that its way does not support; the error names the way that does */
export function checkAbilities(request: BatchRequest): void {
  const own: Way = request.operatorName === undefined ? 'built-in objects' : 'spark-operator';
  for (const { prop, isAsked, way, otherwise } of ABILITIES) {
    if (way === own || !isAsked(request)) continue;
    refuse({
      path: request.path,
      what: prop,
      problem: `it is not supported with ${own}, because ${otherwise}`,
      change: `${TO_USE[way]}, or remove ${prop}`,
    });
  }
}
