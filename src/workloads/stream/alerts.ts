import { Rule } from '../../core/guarantees/rule';
import { MIN_RANGE_SECONDS, MINUTE, WAIT } from '../../core/metrics/alerts';
import { AlertPlan, AlertSeverity } from '../../core/plan';

/*
 * The alerts that have the same name and meaning for all stream systems. Each system supplies the expressions for its
 * metrics, and has the runbooks in its manual.
 */

/** An alert to which the system adds the address of its runbook. */
export type StreamAlert = Omit<AlertPlan, 'runbook'>;

/**
 * Returns the alert for `maxLag`.
 * @param conditions expressions without labels, each of which shows that the processor is further behind
 */
export function laggingAlert(maxLagSeconds: number, conditions: string[]): StreamAlert {
  return {
    name: 'StreamLagging',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: AlertSeverity.CRITICAL,
    expression: conditions.join(' or '),
    // a processor needs some time to catch up after a restart
    forSeconds: 10 * MINUTE,
    summary: `the processor is more than ${maxLagSeconds} s behind its sources`,
  };
}

/**
 * Returns the condition that a pod has had work for so many seconds, and has finished none of it. The age of processed
 * records does not show that.
 * @param waiting the selector of a gauge that is positive while work waits
 * @param finished the selector of a counter of finished work
 */
export function stuckPodsQuery(seconds: number, waiting: string, finished: string): string {
  const range = `${Math.max(seconds, MIN_RANGE_SECONDS)}s`;
  return `count(min_over_time(${waiting}[${range}]) > 0 and ${waiting} offset ${range} unless on (pod) changes(${finished}[${range}]) > 0)`;
}

/**
 * Returns the alert for a program that keeps crashing. One restart keeps the first condition true for 15 minutes, so
 * the alert needs at least three. The second condition finds a program that takes longer than that until it crashes.
 * @param restarts returns an expression without labels for the number of restarts in a range, such as `15m`
 * @param withoutProgress an expression without labels that has a result while the program makes no progress
 */
export function crashLoopingAlert(restarts: (range: string) => string, withoutProgress: string): StreamAlert {
  return {
    name: 'StreamCrashLooping',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: AlertSeverity.CRITICAL,
    expression: `${restarts('15m')} > 0 or (${restarts('3h')} >= 2 and ${withoutProgress})`,
    forSeconds: 32 * MINUTE,
    summary: `the program has kept restarting, or has made no progress after restarts, for ${WAIT}`,
  };
}

/**
 * Returns the only alert of a suspended processor. By default, Kafka deletes records and the offsets of an empty group
 * after seven days.
 */
export function suspendedAlert(runbooks: string): AlertPlan {
  return {
    name: 'StreamSuspended',
    rule: Rule.AVAILABILITY_PAUSE.id,
    severity: AlertSeverity.WARNING,
    expression: 'vector(1)',
    forSeconds: 24 * 60 * MINUTE,
    summary: `the processor has been suspended for ${WAIT}: resume it before its sources delete unread records`,
    runbook: `${runbooks}#streamsuspended`,
  };
}
