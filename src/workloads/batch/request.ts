import { BatchRequest } from './batch-application';
import { BatchJobProps } from './batch-job-props';
import { refuse } from '../../core/guarantees/message';
import { acceptedRisks } from '../../core/props/construct';
import { checkedPods } from '../../core/props/pod';
import { checkedSchedule } from '../../core/props/schedule';
import { required, wholeNumber, wholeSeconds, word } from '../../core/props/values';

const ATTEMPTS = 3;

/** The parts of a request that the construct finds out: names, platform, queue, operator and flows. */
type Found = Omit<BatchRequest, 'executors' | 'attempts' | 'suspended' | 'acceptedRisks'>;

/** Returns the job's name with its run. @throws unless exactly one of `run` and `schedule` is set */
export function nameOf(path: string, workName: string, { run, schedule }: BatchJobProps): string {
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
  return run === undefined ? workName : `${workName}-${word(path, 'run', run, 'r3')}`;
}

/** Returns the validated declaration with all defaults filled in. */
export function requestOf(found: Found, props: BatchJobProps): BatchRequest {
  const { path, queue } = found;
  const { run, maxExecutors, attempts = ATTEMPTS, deadline, suspended = false, metrics } = props;
  const { delivery, recoveryPoint } = props.guarantees ?? {};
  const schedule = checkedSchedule(path, props);
  const executors = wholeNumber(path, 'executors', props.executors, maxExecutors === undefined ? 1 : 0);
  if (suspended && !schedule && queue?.heldBackBy !== undefined) {
    refuse({
      path,
      what: 'suspended',
      problem: `${queue.keptBy} decides when work in its queues starts, and would start this job as soon as there is capacity`,
      change: `remove suspended, and hold the job back with ${queue.heldBackBy}; or remove queue`,
    });
  }
  return {
    ...found,
    ...(schedule ? { schedule } : { run }),
    executors,
    ...(maxExecutors !== undefined && { maxExecutors: wholeNumber(path, 'maxExecutors', maxExecutors, executors + 1) }),
    attempts: wholeNumber(path, 'attempts', attempts, 0),
    ...(deadline !== undefined && { deadlineSeconds: wholeSeconds(path, 'deadline', deadline, 'Duration.hours(2)') }),
    ...(recoveryPoint !== undefined && {
      recoveryPointSeconds: wholeSeconds(path, 'guarantees.recoveryPoint', recoveryPoint, 'Duration.hours(2)'),
    }),
    delivery,
    suspended,
    ...(metrics && { metrics: required(path, 'metrics', metrics, 'toRequest', 'Metrics.ofSystem()').toRequest() }),
    ...(props.pods && { pods: checkedPods(path, props.pods) }),
    acceptedRisks: acceptedRisks(path, props.acceptedRisks),
  };
}
