import { Earlier } from './after';
import { lostNodeCost } from './cost';
import { withEntryPoint } from './entry-point';
import { ITrainingFramework, TrainingRequest } from './framework';
import { withNetwork } from './network/with-network';
import { withSlice } from './slice';
import { withSweep } from './sweep/with-sweep';
import { TrainingJobProps } from './training-props';
import { withWasteLimits } from './waste';
import { withMetrics } from './watching';
import { acceleratorsOf } from './workers';
import { refuse, warn } from '../../core/guarantees/message';
import { ComponentPlan, DoneWhen, WorkloadPlan } from '../../core/plan';
import { isInterval } from '../../core/props/cron';
import { checkedSchedule, intervalsOf } from '../../core/props/schedule';
import { afterPlan, checkWaiting } from '../../render/after';

/** Returns the plan of the framework, with the parts that are the same for all frameworks: sweep, slice, network, limits, start and metrics. */
export function planOf(
  framework: ITrainingFramework,
  request: TrainingRequest,
  props: TrainingJobProps,
  earlier?: Earlier,
): WorkloadPlan {
  const { path, site } = request;
  const planned = framework.plan(request);
  const [first, ...others] = planned.components;
  const trials = props.sweep === undefined ? first : withSweep(request, first, props.sweep);
  const placed = withNetwork(path, site, withSlice(path, trials, props), props.network);
  const limited = withWasteLimits(request, placed, props);
  const components = [withStart(request, limited, props, earlier), ...others];
  const whole = { ...planned, components: components.map((component) => withEntryPoint(request, component, props)) };
  const plan = acceleratorsOf(first) > 0 ? { ...whole, summary: lostNodeCost(whole) } : whole;
  return props.metrics === undefined ? plan : withMetrics(path, plan, props.metrics);
}

/** Returns the component with its schedule, or the job that it waits for. */
function withStart(
  request: TrainingRequest,
  component: ComponentPlan,
  props: TrainingJobProps,
  earlier?: Earlier,
): ComponentPlan {
  const { path, namespaceName, deadlineSeconds, startSeconds } = request;
  // Two starts at the same time would share the headless Service.
  const schedule = checkedSchedule(path, { schedule: props.schedule, timeZone: props.timeZone });
  const finish = { doneWhen: DoneWhen.ALL, ...component.finish };
  if (!earlier) {
    if (props.scriptImage !== undefined) {
      refuse({ path, what: 'scriptImage', problem: 'it has no effect without after', change: 'remove scriptImage' });
    }
    if (!schedule) return component;
    if (deadlineSeconds === undefined) {
      refuse({
        path,
        what: 'schedule',
        problem: 'without a deadline, a start that hangs would keep its nodes and block all later starts',
        change:
          'write a deadline that is shorter than the time between two starts, such as deadline: Duration.hours(20)',
      });
    }
    const interval = Math.min(...intervalsOf(path, 'schedule', schedule.cron));
    if (deadlineSeconds > interval) {
      warn({
        path,
        what: 'deadline',
        problem: `a start can run for ${deadlineSeconds} s, but the next one is due after ${interval} s, and is skipped or late`,
        change: 'write a shorter deadline, or a schedule with fewer starts',
      });
    }
    // A CronJob counts an interval from its starting deadline on, so it would never reach the end of a longer one.
    const lateSeconds = isInterval(schedule.cron) ? undefined : startSeconds;
    return { ...component, finish: { ...finish, schedule: { ...schedule, lateSeconds } } };
  }
  checkWaiting(path, schedule !== undefined, props.suspended);
  return { ...component, finish: { ...finish, after: afterPlan(path, namespaceName, earlier, props) } };
}
