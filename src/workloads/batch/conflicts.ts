import { BatchRequest } from './batch-application';
import { CommonRequest, Declaration } from '../../core/guarantees/declaration';
import { ConflictPlan, Delivery, FlowDirection, FlowEnd, WorkloadPlan } from '../../core/plan';

/** Returns the guarantees of a job as the part that its user can change, for the errors of rules. */
export function batchDeclaration(request: BatchRequest, plan: WorkloadPlan): Declaration<CommonRequest> {
  const { site, delivery, recoveryPointSeconds } = request;
  return {
    request: { site, guarantees: { ...plan.guarantees, delivery, recoveryPointSeconds } },
    plan: ({ guarantees }) => {
      const edited = {
        ...request,
        delivery: guarantees.delivery,
        recoveryPointSeconds: guarantees.recoveryPointSeconds,
      };
      return { ...plan, conflicts: [...plan.conflicts, ...batchConflicts(edited)] };
    },
    guarantees: ['delivery', 'recoveryPoint'],
  };
}

/**
 * Returns the declarations that contradict the guarantees. A batch job has no checkpoints: each attempt repeats all of
 * its work.
 */
function batchConflicts(request: BatchRequest): ConflictPlan[] {
  const { delivery, deadlineSeconds, recoveryPointSeconds: maxSeconds } = request;
  const deadlineConflicts =
    maxSeconds === undefined || (deadlineSeconds ?? Infinity) <= maxSeconds
      ? []
      : [
          {
            setting: 'deadline',
            got: deadlineSeconds === undefined ? 'no limit' : `${deadlineSeconds} s`,
            expected: `at most ${maxSeconds} s, because a lost driver repeats the whole run`,
            guarantee: 'recoveryPoint',
          },
        ];
  return [...deadlineConflicts, ...(delivery === undefined ? [] : deliveryConflicts(request, delivery))];
}

function deliveryConflicts({ flows }: BatchRequest, delivery: Delivery): ConflictPlan[] {
  const conflict = (setting: string, got: string, expected: string) => ({
    setting,
    got,
    expected,
    guarantee: 'delivery',
  });
  const sourceConflicts = flows
    .filter(({ direction, end }) => direction === FlowDirection.IN && end !== FlowEnd.REPLAYABLE)
    .map(({ name }) =>
      conflict(
        'reads',
        `${name}, which can't be read again`,
        'replayable sources, because each attempt reads all records',
      ),
    );
  const sinks = flows.filter(({ direction }) => direction === FlowDirection.OUT);
  const lossySinkConflicts = sinks
    .filter(({ losesWrites }) => losesWrites)
    .map(({ name }) =>
      conflict(
        'writes',
        `${name}, which can lose acknowledged writes`,
        'in a cluster with keepsAcknowledgedWrites: true',
      ),
    );
  if (delivery !== Delivery.EXACTLY_ONCE) return [...sourceConflicts, ...lossySinkConflicts];
  return [
    ...sourceConflicts,
    ...lossySinkConflicts,
    ...(sinks.length === 0 ? [conflict('writes', 'no sinks', 'a list of all sinks')] : []),
    ...sinks
      .filter(({ end }) => end !== FlowEnd.IDEMPOTENT)
      .map(({ name }) =>
        conflict(
          'writes',
          name,
          'Sink.idempotent(...) and a program that overwrites, because each attempt writes all records',
        ),
      ),
  ];
}
