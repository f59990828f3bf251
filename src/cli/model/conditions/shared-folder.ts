import { ServingCondition } from '../../../support/model/system';
import { RecognizedServer } from '../read/recognize';
import { describeSharingEffect, FolderSharing } from '../read/sharing';

/**
 * Returns the condition for a server that shares its data folder with another one, although it needs exclusive access.
 */
export function sharedFolderCondition(
  server: RecognizedServer,
  { onlyDuringRestart, reason, change, fields }: FolderSharing,
): ServingCondition {
  const verdict = server.system.data.lacksFolderLock ? 'loses-data' : 'stops-until-repaired';
  return {
    pools: [server.pool],
    fields,
    judge: ({ cause }) =>
      onlyDuringRestart && cause !== 'restart'
        ? { verdict: 'serves', reason: 'one pod uses the volume' }
        : { verdict, reason: `${reason}, and ${describeSharingEffect(server)}`, change },
  };
}
