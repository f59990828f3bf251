/*
 * Traffic between zones, in GB a month. Clients and copies are assumed to be spread evenly over the zones that they may
 * use.
 */

import { UsageFacts } from './options';
import { SOFTWARE } from '../../catalogue/systems';
import { DataFacts, CostGap } from '../../support/cost/model';

export interface Traffic {
  readonly writeGigabytes?: number;
  readonly replicationGigabytes?: number;
  readonly readGigabytes?: number;
  readonly gaps: readonly CostGap[];
}

/**
 * Whether the system is an event log, whose writes at least one consumer group reads once. Nothing is known about the
 * reads of a database.
 */
export function isEventLog({ engine }: DataFacts): boolean {
  return SOFTWARE.get(engine)?.isEventLog === true;
}

/** Returns the number of copies that are in another zone than the first. */
export function crossZoneCopies({ copies, zones: pinned = Infinity }: DataFacts, zones: number): number {
  return copies - Math.ceil(copies / Math.min(zones, pinned));
}

export function estimateTraffic(
  data: DataFacts,
  { writes, reads = isEventLog(data) ? writes : undefined }: UsageFacts,
  zones: number,
): Traffic {
  if (zones === 1) return { writeGigabytes: 0, replicationGigabytes: 0, readGigabytes: 0, gaps: [] };
  const crossZoneShare = (gigabytes?: number) =>
    gigabytes === undefined ? undefined : (gigabytes * (zones - 1)) / zones;
  return {
    writeGigabytes: crossZoneShare(writes),
    replicationGigabytes: writes === undefined ? undefined : writes * crossZoneCopies(data, zones),
    readGigabytes: crossZoneShare(reads),
    gaps: trafficGaps(writes, reads),
  };
}

function trafficGaps(writes: number | undefined, reads: number | undefined): CostGap[] {
  const gap = (what: string, option: string): CostGap[] => [
    { kind: 'traffic', what, next: `add --${option} <name>=10MB/s, with your own figure` },
  ];
  if (writes === undefined) return gap('traffic between zones', 'writes');
  return reads === undefined ? gap('reads from other zones', 'reads') : [];
}
