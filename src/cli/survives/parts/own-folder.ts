import { Part } from '../model';
import { Recognized } from '../read/recognize';
import { effectOfSharing, Sharing } from '../read/sharing';

/** A server needs its folder for itself. */
export function ownFolder(server: Recognized, { inRestart, reason, change, fields }: Sharing): Part {
  const verdict = server.system.data.unlocked ? 'loses-data' : 'stops-until-repaired';
  return {
    pools: [server.pool],
    fields,
    judge: ({ cause }) =>
      inRestart && cause !== 'restart'
        ? { verdict: 'serves', reason: 'one pod uses the volume' }
        : { verdict, reason: `${reason}, and ${effectOfSharing(server)}`, change },
  };
}
