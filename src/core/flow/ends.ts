import { FlowClient, FlowConnection, SinkUse } from './flow-client';

/**
 * A source that can be read from: `KafkaTopic`, `PostgresDatabase`, `CassandraKeyspace`, `ObjectStore`, `SharedVolume`,
 * `Source`.
 */
export interface ISource {
  /** A readable name. */
  readonly flowName: string;
  /** Gives a client read access, and returns the flow with the files that its pods mount. @internal */
  _connectSource(client: FlowClient): FlowConnection;
}

/**
 * A sink that can be written to: `KafkaTopic`, `PostgresDatabase`, `CassandraKeyspace`, `ObjectStore`, `SharedVolume`,
 * `Sink`.
 */
export interface ISink {
  /** A readable name. */
  readonly flowName: string;
  /**
   * Gives a client write access, and returns the flow with the files that its pods mount.
   * @param use the declared delivery capability. By default it follows from the client's delivery guarantee.
   * @internal
   */
  _connectSink(client: FlowClient, use?: SinkUse): FlowConnection;
}
