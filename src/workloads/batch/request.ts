import { BatchRequest } from './batch-application';
import { BatchJobProps } from './batch-job-props';
import { refuse } from '../../core/guarantees/message';
import { resolveAcceptedRisks } from '../../core/props/construct';
import { checkPodsProp } from '../../core/props/pod';
import { resolveSchedule } from '../../core/props/schedule';
import { checkWholeNumber, checkWholeSeconds, checkNamePart } from '../../core/props/values';

const DEFAULT_ATTEMPTS = 3;

/** The parts of a request that the construct resolves: names, platform, queue, operator and flows. */
type RequestContext = Omit<BatchRequest, 'executors' | 'attempts' | 'suspended' | 'acceptedRisks'>;

/** Returns the job's name with its run. @throws unless exactly one of `run` and `schedule` is set */
export function resolveBatchJobName(path: string, workName: string, { run, schedule }: BatchJobProps): string {
  if (run === undefined && schedule === undefined) {
    refuse({
      path,
      what: 'run',
      problem: 'the job has neither a run nor a schedule',
      change: "write run: 'r1' to run it once, or schedule: '0 3 * * *'",
    });
  }
  if (run !== undefined && schedule !== undefined) {
    refuse({ path, what: 'run', problem: 'a job runs either once or on a schedule', change: 'remove run or schedule' });
  }
  return run === undefined ? workName : `${workName}-${checkNamePart(path, 'run', run, 'r3')}`;
}

/** Returns the validated declaration with all defaults filled in. */
export function resolveBatchRequest(context: RequestContext, props: BatchJobProps): BatchRequest {
  const { path, queue } = context;
  const { run, maxExecutors, attempts = DEFAULT_ATTEMPTS, deadline, suspended = false, metrics } = props;
  const { delivery, recoveryPoint } = props.guarantees ?? {};
  const schedule = resolveSchedule(path, props);
  const executors = checkWholeNumber(path, 'executors', props.executors, maxExecutors === undefined ? 1 : 0);
  if (suspended && !schedule && queue?.heldBackBy !== undefined) {
    refuse({
      path,
      what: 'suspended',
      problem: `${queue.controller} decides when work in its queues starts, and would start this job as soon as there is capacity`,
      change: `remove suspended, and hold the job back with ${queue.heldBackBy}; or remove queue`,
    });
  }
  return {
    ...context,
    ...(schedule ? { schedule } : { run }),
    executors,
    ...(maxExecutors !== undefined && {
      maxExecutors: checkWholeNumber(path, 'maxExecutors', maxExecutors, executors + 1),
    }),
    attempts: checkWholeNumber(path, 'attempts', attempts, 0),
    ...(deadline !== undefined && {
      deadlineSeconds: checkWholeSeconds(path, 'deadline', deadline, 'Duration.hours(2)'),
    }),
    ...(recoveryPoint !== undefined && {
      recoveryPointSeconds: checkWholeSeconds(path, 'guarantees.recoveryPoint', recoveryPoint, 'Duration.hours(2)'),
    }),
    delivery,
    suspended,
    ...(metrics && { metrics: metrics._toRequest() }),
    ...(props.pods && { pods: checkPodsProp(path, props.pods) }),
    acceptedRisks: resolveAcceptedRisks(props.acceptedRisks),
  };
}
