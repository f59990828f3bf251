import { FindHoldConflicts } from '../core/changes/held-server';
import { kafkaHoldConflicts } from '../systems/kafka/commands/changes/hold-conflicts';
import { postgresHoldConflicts } from '../systems/postgresql/commands/changes/hold-conflicts';
import { valkeyHoldConflicts } from '../systems/valkey/commands/hold-conflicts';

/** The changes of each system that `holdRestarts` can't defer, besides those of all systems. */
export const HOLD_CONFLICTS: Readonly<Record<string, FindHoldConflicts>> = {
  kafka: kafkaHoldConflicts,
  postgresql: postgresHoldConflicts,
  valkey: valkeyHoldConflicts,
};

/** The systems whose job stops when one of its pods restarts, by the name in the labels of their objects. */
export const STOPPED_BY_RESTART: readonly string[] = ['flink', 'spark'];
