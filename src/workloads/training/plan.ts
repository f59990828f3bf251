import { describeLostNodeCost } from './cost';
import { checkScriptsCanRun, withEntryPoint } from './entry-point';
import { RunFolders } from './folders';
import { ITrainingFramework, TrainingRequest } from './framework';
import { withNetwork } from './network/with-network';
import { checkStartDeadline, withStallAndEvictionLimits } from './stall-limits';
import { hasStartStep, withStartStep } from './start-step';
import { withStoredResults } from './stored-results';
import { withSweep } from './sweep/with-sweep';
import { TrainingJobProps } from './training-props';
import { withTrainingMetrics } from './watching';
import { acceleratorsPerWorker } from './workers';
import { copiesInScriptImage, withWorkingFiles } from './working-files';
import { refuse, warn } from '../../core/guarantees/message';
import { ComponentPlan, SuccessPolicy, WorkingFilePlan, WorkloadPlan } from '../../core/plan';
import { isIntervalSchedule } from '../../core/props/cron';
import { resolveSchedule, cronIntervalsSeconds } from '../../core/props/schedule';
import { afterPlan, AwaitedJob, checkAfterIsAllowed } from '../../render/after';
import { resolveSetup } from '../files/setup';

/** On GKE, a TPU slice with several machines is one node pool: https://github.com/kubernetes-sigs/jobset/issues/280 */
const GKE_POOL_LABEL = 'cloud.google.com/gke-nodepool';

/** The parts of a job that frameworks don't see. */
interface PlanContext {
  /** The job's name without its run. */
  readonly workName: string;
  readonly files: WorkingFilePlan[];
  readonly folders: RunFolders;
  /** The job in `after`. */
  readonly earlier?: AwaitedJob;
}

/**
 * Returns the plan of the framework, with the parts that are the same for all frameworks: sweep, slice, network,
 * limits, start, files and metrics.
 */
export function trainingPlan(
  framework: ITrainingFramework,
  request: TrainingRequest,
  props: TrainingJobProps,
  { workName, files, folders, earlier }: PlanContext,
): WorkloadPlan {
  const { path, site } = request;
  const frameworkPlan = framework._plan(request);
  const [first, ...others] = frameworkPlan.components;
  checkStartDeadline(path, first, props);
  const trials = props.sweep === undefined ? first : withSweep(request, first, props.sweep);
  const placed = withNetwork(path, site, withSlicePlacement(request, trials), props.network);
  const limited = withStallAndEvictionLimits(request, placed, props);
  if (props.scriptImage !== undefined && !earlier && !copiesInScriptImage(props) && !hasStartStep(folders, props)) {
    const problem = 'it has no effect without after, continues or an object store';
    refuse({ path, what: 'scriptImage', problem, change: 'remove scriptImage' });
  }
  const started = withStartStep(request, workName, withStoredResults(request, limited, folders, props), folders, props);
  const components = [withScheduleOrAfter(request, started, props, earlier), ...others];
  const completePlan = {
    ...frameworkPlan,
    components: components.map((component) =>
      withWorkingFiles(path, withEntryPoint(request, withSetup(path, component, props), props), files, props),
    ),
  };
  const plan =
    acceleratorsPerWorker(first) > 0 ? { ...completePlan, summary: describeLostNodeCost(completePlan) } : completePlan;
  return props.metrics === undefined ? plan : withTrainingMetrics(path, plan, props.metrics);
}

/** Returns the component with the placement that keeps its workers in one slice. */
function withSlicePlacement({ slice }: TrainingRequest, component: ComponentPlan): ComponentPlan {
  return slice ? { ...component, exclusiveTopologyKey: GKE_POOL_LABEL } : component;
}

/** Returns the component with its schedule, or the job that it waits for. */
function withScheduleOrAfter(
  request: TrainingRequest,
  component: ComponentPlan,
  props: TrainingJobProps,
  earlier?: AwaitedJob,
): ComponentPlan {
  const { path, namespaceName, deadlineSeconds, startSeconds } = request;
  // Two starts at the same time would share the headless Service.
  const schedule = resolveSchedule(path, { schedule: props.schedule, timeZone: props.timeZone });
  const finish = { successPolicy: SuccessPolicy.ALL, ...component.job };
  if (!earlier) {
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
    const interval = Math.min(...cronIntervalsSeconds(path, 'schedule', schedule.cron));
    if (deadlineSeconds > interval) {
      warn('training/overlapping-starts', {
        path,
        what: 'deadline',
        problem: `a start can run for ${deadlineSeconds} s, but the next one is due after ${interval} s, and is skipped or late`,
        change: 'write a shorter deadline, or a schedule with fewer starts',
      });
    }
    // A CronJob counts an interval from its starting deadline on, so it would never reach the end of a longer one.
    const startingDeadlineSeconds = isIntervalSchedule(schedule.cron) ? undefined : startSeconds;
    return { ...component, job: { ...finish, schedule: { ...schedule, startingDeadlineSeconds } } };
  }
  checkAfterIsAllowed(path, schedule !== undefined, props.suspended);
  return { ...component, job: { ...finish, after: afterPlan(path, namespaceName, earlier, props) } };
}

/** Returns the component with the user's script. */
function withSetup(path: string, component: ComponentPlan, props: TrainingJobProps): ComponentPlan {
  const { setup } = props;
  if (setup === undefined) return component;
  checkScriptsCanRun(path, props, { what: 'setup', purpose: 'runs it', alternative: 'remove setup' });
  return { ...component, setup: resolveSetup(path, setup) };
}
