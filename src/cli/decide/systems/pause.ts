import { Answers } from '../questions';
import { Gap, itemsIf } from '../system';

/**
 * Returns a gap if the team needs service during maintenance, because a processor pauses when one of its pods restarts.
 */
export function pauseGaps({ servesDuringMaintenance }: Answers): Gap[] {
  const id = 'availability/pause';
  const text = 'the work pauses at each restart of a worker';
  return itemsIf(servesDuringMaintenance, {
    id,
    text,
    source: 'docs/reference/rules.md#availability-pause',
    acceptedBy: [id],
    alsoOnVms: true,
    inherent: true,
  });
}
