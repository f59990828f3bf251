import { ProbePlan, ComponentPlan } from '../../../core/plan';
import { plainScriptText } from '../script-text';

/**
 * The longest time between two probes. A probe has as long to respond, because a trainer can keep all cores of its node
 * busy.
 */
const PROBE_SECONDS = 20;

/** Returns the variables of progress.sh and stalled.sh. */
export function stallVariables({ job }: ComponentPlan): Record<string, string> {
  if (!job?.stall) return {};
  const { seconds, fromStart } = job.stall;
  return {
    PROGRESS_FILE: '/tmp/progress',
    RUN_STALLED_SECONDS: String(seconds),
    ...(fromStart && { RUN_STALLED_FROM_START: 'yes' }),
  };
}

/** Returns the liveness probe that fails if the command has made no progress for too long. */
export function stallProbe({ job }: ComponentPlan): ProbePlan | undefined {
  return (
    job?.stall && {
      command: ['sh', '-c', plainScriptText('progress.sh')],
      periodSeconds: Math.min(PROBE_SECONDS, Math.ceil(job.stall.seconds / 10)),
      timeoutSeconds: PROBE_SECONDS,
    }
  );
}
