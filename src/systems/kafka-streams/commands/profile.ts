import { Skill } from '../../../core/props/decision';
import { BUILT_IN_MECHANISM, SystemProfile } from '../../../support/decide/profile';
import { pauseGaps } from '../../../support/decide/risks';
import { OPERATIONS } from '../operations';

/** Kafka Streams is a library inside the team's program, so it has neither an operator nor a managed service. */
export const KAFKA_STREAMS_PROFILE: SystemProfile = {
  id: 'kafka-streams',
  aliases: ['kafkastreams'],
  title: 'Kafka Streams',
  kind: 'stream',
  skill: Skill.KAFKA_STREAMS,
  fallbackAdvice: 'run it like your other applications',
  features: { autoscaling: 'autoscaling' },
  // The pods don't vote, so a standby replica in a second zone is enough.
  minimumSize: () => ({ zones: 2 }),
  gaps: pauseGaps,
  mechanisms: () => [{ ...BUILT_IN_MECHANISM, operations: OPERATIONS }],
};
