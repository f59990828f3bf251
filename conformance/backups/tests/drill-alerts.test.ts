// The alerts of drills, with simulated series of kube-state-metrics. It needs no cluster.
import { recorder } from '../../harness/record';
import { alertsIn, Moment, onlyAlerts, Rules, rulesIn, tryAlerts } from '../../harness/watching/promtool';
import { ARCHIVE, CLUSTER, Declaration, declare, DUMPS, VALKEY } from '../declaration';

const JOB = `${CLUSTER}-drill-29000000`;
const DAY = 24 * 3600;
/** Each series lasts for ten minutes, and the times in it are relative to its start. */
const lasting = (value: number) => `${value}x20`;

function trial(declaration: Declaration, prefix: string): [Rules, Moment[]] {
  const rules = rulesIn(declare({ ...declaration, metrics: true }));
  const namespace = `namespace="${declaration.namespace}"`;
  const cronJob = (metric: string, value: number) => ({
    [`kube_cronjob_${metric}{${namespace}, cronjob="${CLUSTER}-drill"}`]: lasting(value),
  });
  const passed = (secondsAgo: number) => ({
    ...cronJob('created', -30 * DAY),
    ...cronJob('status_last_successful_time', -secondsAgo),
  });
  const scheduled = (secondsAgo: number, active = 0) => ({
    ...cronJob('status_last_schedule_time', -secondsAgo),
    ...cronJob('status_active', active),
  });
  const job = (metric: string, value: number, labels = '') => ({
    [`kube_job_${metric}{${namespace}, job_name="${JOB}"${labels}}`]: lasting(value),
  });
  const failed = (reason: string, pods = 1) => ({
    ...scheduled(600),
    ...job('created', -600),
    ...job('failed', 1, ', condition="true"'),
    ...job('status_failed', pods, `, reason="${reason}"`),
  });
  const labels = { job_name: JOB };
  const failure = {
    alert: `${prefix}DrillFailed`,
    labels,
    summary: `The drill ${JOB} could not restore the newest backup, or the data failed its check.`,
  };
  const miss = {
    alert: `${prefix}DrillMissedGuarantee`,
    labels,
    summary: `The drill ${JOB} has restored the newest backup, but the data is too old, or the restore was too slow.`,
  };
  const overdue = {
    alert: `${prefix}DrillOverdue`,
    summary: 'No drill has passed for 173 hours, or since the last failed one.',
  };
  const moments = [
    { what: 'a drill passed six days ago', series: passed(6 * DAY), firing: [] },
    { what: 'a drill failed', series: { ...passed(7 * DAY), ...failed('BackoffLimitExceeded') }, firing: [failure] },
    {
      what: 'a drill got no pod before its deadline',
      series: { ...passed(7 * DAY), ...failed('', 0) },
      firing: [failure],
    },
    { what: 'a drill missed a guarantee', series: { ...passed(7 * DAY), ...failed('') }, firing: [miss] },
    { what: 'a later drill passed', series: { ...passed(60), ...failed('BackoffLimitExceeded') }, firing: [] },
    { what: 'a failed Job was deleted', series: { ...passed(3 * DAY), ...scheduled(DAY) }, firing: [overdue] },
    { what: 'a drill still runs', series: { ...passed(3 * DAY), ...scheduled(DAY, 1) }, firing: [] },
    {
      what: 'drills were suspended after a failure',
      series: { ...passed(3 * DAY), ...scheduled(DAY), ...cronJob('spec_suspend', 1) },
      firing: [],
    },
    { what: 'the last drill passed eight days ago', series: passed(8 * DAY), firing: [overdue] },
    { what: 'no drill has ever passed', series: cronJob('created', -8 * DAY), firing: [overdue] },
  ];
  return [onlyAlerts(rules, (name) => name.includes('Drill')), moments.map((moment) => ({ ...moment, at: '5m' }))];
}

test('each outcome of a drill raises its alert, and no other', () =>
  recorder('drill-alerts', false)('moments', async () => {
    const trials = [trial(VALKEY, 'Valkey'), trial(DUMPS, 'Postgres'), trial(ARCHIVE, 'Postgres')];
    expect(trials.map(([rules]) => alertsIn(rules).length)).toEqual([3, 3, 3]);
    return tryAlerts(...trials);
  }));
