import { DATABASE_TRANSITIONS } from './database-transitions';
import { UpgradeValidator } from '../core/changes/transition';
import { cassandraTransition } from '../systems/cassandra/changes/transition';
import { kafkaTransition } from '../systems/kafka/changes/transition';
import { valkeyTransition } from '../systems/valkey/changes';

/** The upgrade checks of each system, by the system's name in object labels. */
export const TRANSITIONS: Record<string, UpgradeValidator> = {
  ...DATABASE_TRANSITIONS,
  cassandra: cassandraTransition,
  kafka: kafkaTransition,
  valkey: valkeyTransition,
};
