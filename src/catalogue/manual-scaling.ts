import { ManualScaling } from '../core/changes/manual-scaling';
import { CASSANDRA_SCALING } from '../systems/cassandra/commands/changes/scaling';

/** The systems in which `draining` does not empty members, by the name in the labels of their objects. */
export const MANUAL_SCALING: ReadonlyMap<string | undefined, ManualScaling> = new Map([
  ['cassandra', CASSANDRA_SCALING],
]);
