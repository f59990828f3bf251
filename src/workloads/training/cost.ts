import { acceleratorsOf, workersOf } from './workers';
import { WorkloadPlan } from '../../core/plan';

/** The time until a replacement trains that the summary assumes: a new node, its image, and the checkpoint. */
const RESTART_MINUTES = 10;

function hours(accelerators: number, seconds: number): string {
  return String(Number(((accelerators * seconds) / 3600).toPrecision(3)));
}

/** Describes the cost of a lost node. All workers repeat the work since the last checkpoint, and wait for the replacement unless they are elastic. */
export function lostNodeCost({ components: [component], groups: [group] }: WorkloadPlan): string {
  const each = acceleratorsOf(component),
    workers = workersOf(component),
    every = group?.progress?.everySeconds;
  const [all, unit] = each > 0 ? [each * workers, 'accelerator hours'] : [workers, 'worker hours'];
  const repeated =
    every === undefined ? 'all work so far' : `up to ${hours(all, every)} ${unit} since the last checkpoint`;
  const waiting = component.ranks?.elastic ? 0 : all - all / workers;
  return `a lost node costs ${repeated}${waiting === 0 ? '' : `, and ${hours(waiting, RESTART_MINUTES * 60)} ${unit} for every ${RESTART_MINUTES} minutes until it is replaced`}`;
}
