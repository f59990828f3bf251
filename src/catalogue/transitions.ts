import { DATABASE_TRANSITIONS } from './database-transitions';
import { UpgradeValidator } from '../core/changes/transition';
import { cassandraTransition } from '../systems/cassandra/commands/transition';
import { kafkaTransition } from '../systems/kafka/commands/transition';
import { valkeyTransition } from '../systems/valkey/commands/changes';

/** The upgrade checks of each system, by the system's name in object labels. */
export const TRANSITIONS: Record<string, UpgradeValidator> = {
  ...DATABASE_TRANSITIONS,
  cassandra: cassandraTransition,
  kafka: kafkaTransition,
  valkey: valkeyTransition,
};
