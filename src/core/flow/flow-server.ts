import { Failure } from '../plan';

/**
 * A cluster that a stream processor reads from or writes to, for applications that write the settings of their clients
 * themselves.
 */
export interface FlowServer {
  /** The system's name in lower case: `kafka`. */
  readonly system: string;
  /** The cluster's name. The names of its flows begin with it and a slash. */
  readonly name: string;
  /** The settings of a client: addresses, and references to the mounted credentials. */
  readonly clientSettings: Record<string, string>;
  /** The settings that are declared for the servers. */
  readonly serverSettings: Record<string, string>;
  /** The number of copies that a new topic has by default. */
  readonly copies: number;
  /** The largest failure that the cluster survives. */
  readonly survives: Failure;
  /** The number of partitions of each topic that the processor reads, by the topic's name. */
  readonly partitions: Record<string, number>;
}
