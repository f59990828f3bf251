import { checkApplicationId, SYSTEM } from './identity';
import { KafkaStreamsOptions } from './kafka-streams-options';
import { kafkaStreamsPlan } from './kafka-streams-plan';
import { resolveTransactionSeconds } from './timeouts';
import { FlowOptions } from '../../core/flow/flow-client';
import { refuse } from '../../core/guarantees/message';
import { WorkloadPlan } from '../../core/plan';
import { StreamProcessorProps, IStreamApplication } from '../../workloads/stream/stream-processor-props';
import { StreamRequest } from '../../workloads/stream/stream-request';

const STATE_IS_IN_KAFKA = 'Kafka Streams keeps its state in topics, and a copy on the volumes of its pods';
const NO_SAVEPOINTS =
  'Kafka Streams has no savepoints: a changed program is rolled out pod by pod, and continues with its state';

/** The props of a processor that only other systems have, with the reason and the fix. */
const UNSUPPORTED_PROPS: [keyof StreamProcessorProps, string, string][] = [
  ['state', STATE_IS_IN_KAFKA, 'remove state, and write the size in volume of the application'],
  [
    'checkpointEvery',
    'Kafka Streams makes no checkpoints, but commits its offsets',
    "remove it, or write config: { 'commit.interval.ms': '1000' } in the application",
  ],
  ['release', 'Kafka Streams rolls out each change without a number, and continues with its state', 'remove release'],
  ['upgrade', NO_SAVEPOINTS, 'remove upgrade'],
  ['restoreFrom', NO_SAVEPOINTS, 'remove restoreFrom'],
  ['operator', 'Kafka Streams runs on built-in objects only', 'remove operator'],
];

/**
 * A program that uses the library Kafka Streams, 3.5 or later. It runs as a StatefulSet, and loads its settings from
 * the file that the environment variable `KAFKA_STREAMS_CONFIG` names.
 */
export class KafkaStreamsApplication implements IStreamApplication {
  /** A program in an image. */
  public static image(options: KafkaStreamsOptions): KafkaStreamsApplication {
    return new KafkaStreamsApplication(options);
  }

  /** The system's name, `kafka-streams`. */
  public readonly system: string = SYSTEM;

  private constructor(private readonly options: KafkaStreamsOptions) {}

  /** @internal */
  public _resolveFlowOptions(path: string, props: StreamProcessorProps): FlowOptions {
    for (const [what, problem, change] of UNSUPPORTED_PROPS) {
      if (props[what] !== undefined) refuse({ path, what, problem, change });
    }
    const { applicationId, config } = this.options;
    return {
      ...(applicationId !== undefined && { consumerGroup: checkApplicationId(path, applicationId) }),
      externalServers: config?.['bootstrap.servers'],
      createsInternalTopics: true,
      transactionSeconds: resolveTransactionSeconds(path, this.options),
    };
  }

  /** Returns the plan for a declaration. @throws if Kafka Streams does not support the declaration @internal */
  public _plan(request: StreamRequest): WorkloadPlan {
    return kafkaStreamsPlan(request, this.options);
  }
}
