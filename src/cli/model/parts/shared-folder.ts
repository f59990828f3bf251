import { RecognizedServer } from '../read/recognize';
import { describeSharingEffect, FolderSharing } from '../read/sharing';
import { Part } from '../system';

/** Returns the part for a server that shares its data folder with another one, although it needs exclusive access. */
export function sharedFolderPart(server: RecognizedServer, { inRestart, reason, change, fields }: FolderSharing): Part {
  const verdict = server.system.data.unlocked ? 'loses-data' : 'stops-until-repaired';
  return {
    pools: [server.pool],
    fields,
    judge: ({ cause }) =>
      inRestart && cause !== 'restart'
        ? { verdict: 'serves', reason: 'one pod uses the volume' }
        : { verdict, reason: `${reason}, and ${describeSharingEffect(server)}`, change },
  };
}
