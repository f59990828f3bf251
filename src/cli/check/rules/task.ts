import { ChangeRule } from './rule-definition';
import { ChangeClass } from '../risk/change-class';
import { deletesEarlierJobs, isReplacedTask } from '../workloads/tasks';

export const TASK: ChangeRule = {
  id: 'change/task',
  class: ChangeClass.IN_PLACE,
  proves:
    'A changed task of this library is a new Job, whose name ends with a hash of its content. It runs once, and can safely run again.',
  source: 'By definition of a task: one-shot work that is safe to repeat (DESIGN.md).',
  judge: ({ kind, before, after }, remaining) => {
    if (!before || !after || !isReplacedTask(before, after)) return [];
    const finishedJobNote = deletesEarlierJobs(before)
      ? ''
      : '; if a finished Job with that name still exists, because no tool prunes, delete it first';
    const remedy =
      kind === 'batch/Job'
        ? {
            remedy: `it runs with its new name${finishedJobNote}. Resources with data that it no longer declares stay in the system`,
          }
        : {};
    return remaining.map((field) => ({ ...field, ...remedy }));
  },
};
