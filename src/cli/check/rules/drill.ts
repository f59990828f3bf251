import { ChangeRule } from './rule-definition';
import { DRILL_CRON_JOB, readSchedule } from '../../../render/backup-schedules';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { differencesUnder } from '../diff/change';
import { ChangeClass } from '../risk/change-class';

export const DRILL: ChangeRule = {
  id: 'change/drill',
  class: ChangeClass.IN_PLACE,
  proves: 'A suspended or removed restore drill changes no backup, but the backups are then not tested.',
  source:
    'By definition of a drill: the regular trial restore of the newest backup (docs/tasks/backup.md#test-backups-with-restore-drills).',
  judge: ({ before, after }, remaining) => {
    if (!before || !isLibraryObject(before) || !DRILL_CRON_JOB.matches(before)) return [];
    const remedy = 'the backups are no longer tested, so one that cannot be restored goes unnoticed';
    if (!after) return remaining.map((field) => ({ ...field, remedy }));
    const schedule = readSchedule(DRILL_CRON_JOB, after);
    const stopping =
      'stoppedBy' in schedule ? differencesUnder(remaining, ['spec', ...schedule.stoppedBy.split('.')]) : [];
    return stopping.map((field) => ({ ...field, remedy }));
  },
};
