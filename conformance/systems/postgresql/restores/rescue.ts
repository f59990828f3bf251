// The manual's rescue of a database that can't be restored.
import { documentedSteps } from '../../../harness/documented';

export function rescueCommands(): string {
  return documentedSteps('tasks/backup.md', "Rescue a database that can't be restored").join('');
}
