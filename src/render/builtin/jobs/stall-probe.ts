import { CheckPlan, ComponentPlan } from '../../../core/plan';
import { plainScriptText } from '../script-text';

/**
 * The longest time between two probes. A probe has as long to respond, because a trainer can keep all cores of its node
 * busy.
 */
const PROBE_SECONDS = 20;

/** Returns the variables of progress.sh and stalled.sh. */
export function stallVariables({ finish }: ComponentPlan): Record<string, string> {
  if (!finish?.stall) return {};
  const { seconds, fromStart } = finish.stall;
  return {
    PROGRESS_FILE: '/tmp/progress',
    RUN_STALLED_SECONDS: String(seconds),
    ...(fromStart && { RUN_STALLED_FROM_START: 'yes' }),
  };
}

/** Returns the liveness probe that fails if the command has made no progress for too long. */
export function stallProbe({ finish }: ComponentPlan): CheckPlan | undefined {
  return (
    finish?.stall && {
      command: ['sh', '-c', plainScriptText('progress.sh')],
      everySeconds: Math.min(PROBE_SECONDS, Math.ceil(finish.stall.seconds / 10)),
      timeoutSeconds: PROBE_SECONDS,
    }
  );
}
