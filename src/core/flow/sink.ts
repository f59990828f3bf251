import { Duration } from 'cdk8s';
import { ISink } from './ends';
import { checkExternalName } from './external';
import { FlowClient, FlowConnection, SinkUse } from './flow-client';
import { FlowDirection, FlowEnd } from '../plan';
import { checkWholeSeconds } from '../props/values';

/**
 * Options of a transactional sink.
 */
export interface TransactionOptions {
  /**
   * The transaction timeout: a whole number of seconds, at least 1. The records of a transaction that times out are
   * lost, so it must cover a checkpoint interval, the checkpoint timeout, and a failure with its restart. For Flink it
   * must be longer than `checkpointEvery` plus 710 s.
   * @default - the longest timeout that the other system allows, if it is known
   */
  readonly timeout?: Duration;
  /**
   * The longest transaction timeout that the other system allows. A `KafkaTopic` reads it from its cluster.
   * @default - the limit that the sink defines
   */
  readonly longestTimeout?: Duration;
}

/**
 * Declares how a program writes to a sink, and external sinks.
 */
export class Sink implements ISink {
  /**
   * Declares an external sink without a delivery capability: repeated records appear more than once. Wrap it in
   * `Sink.transactional` or `Sink.idempotent` if it has one.
   * @throws if the name is not valid
   */
  public static external(name: string): Sink {
    return new Sink(checkExternalName('Sink.external', name), { end: FlowEnd.PLAIN });
  }

  /**
   * Declares that the program writes in transactions, which become visible with the checkpoint that they belong to. In
   * Flink this is a sink with `DeliveryGuarantee.EXACTLY_ONCE`.
   * @throws if a timeout is not a whole number of seconds
   */
  public static transactional(sink: ISink, options: TransactionOptions = {}): Sink {
    const path = 'Sink.transactional';
    const transactionSeconds =
      options.timeout && checkWholeSeconds(path, 'timeout', options.timeout, 'Duration.minutes(15)');
    const longestTransactionSeconds =
      options.longestTimeout &&
      checkWholeSeconds(path, 'longestTimeout', options.longestTimeout, 'Duration.minutes(15)');
    return Sink.wrap(sink, {
      end: FlowEnd.TRANSACTIONAL,
      transactionSeconds,
      longestTransactionSeconds,
    });
  }

  /**
   * Declares that repeated writes have no further effect, as with upserts, or with a compacted topic if its readers use
   * the last value of each key.
   */
  public static idempotent(sink: ISink): Sink {
    return Sink.wrap(sink, { end: FlowEnd.IDEMPOTENT });
  }

  /** Declares that repeated records appear more than once. */
  public static atLeastOnce(sink: ISink): Sink {
    return Sink.wrap(sink, { end: FlowEnd.PLAIN });
  }

  private static wrap(sink: ISink, use: SinkUse): Sink {
    return new Sink(sink.flowName, use, sink);
  }

  public readonly flowName: string;

  private constructor(
    name: string,
    private readonly use: SinkUse,
    private readonly inner?: ISink,
  ) {
    this.flowName = name;
  }

  /** The outermost declaration of a sink is used. @internal */
  public _connectSink(client: FlowClient, use: SinkUse = this.use): FlowConnection {
    return (
      this.inner?._connectSink(client, use) ?? {
        flow: { name: this.flowName, direction: FlowDirection.OUT, ...use },
        secrets: [],
        configMaps: [],
      }
    );
  }
}
