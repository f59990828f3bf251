import { exclusiveTask, TaskHome } from './tasks';
import { Duty, TaskPlan } from '../../core/plan';

/** The Job that raises the metadata version and the features of a release, when all members support them. */
export function featuresTask(home: TaskHome, metadataVersion: string): TaskPlan {
  return exclusiveTask(home, 'features', Duty.STATE_VERSION, { METADATA_VERSION: metadataVersion });
}
