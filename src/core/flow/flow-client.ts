import { INetworkPolicyPeer } from 'cdk8s-plus-27';
import { FlowDatabase } from './flow-database';
import { FlowServer } from './flow-server';
import { ConfigMapMountPlan, Delivery, FlowEnd, FlowPlan, SecretMountPlan } from '../plan';
import type { StoreRequest } from '../store/store';

/** How a system uses its sources and sinks, if that differs from the defaults. */
export interface FlowOptions {
  /** The consumer group, which is also the prefix of transactional IDs. By default it is the client's name. */
  readonly consumerGroup?: string;
  /** The `bootstrap.servers` of a Kafka cluster that only the settings of the application name. */
  readonly externalServers?: string;
  /** Whether the client's ConfigMap lists the topics that it reads, because no other part of its manifests does. */
  readonly listsSourceTopics?: boolean;
  /** Whether it creates topics whose names begin with the group and a hyphen. */
  readonly createsInternalTopics?: boolean;
  /**
   * The transaction timeout in seconds for sinks that declare none. By default it is the longest that the other system
   * allows.
   */
  readonly transactionSeconds?: number;
  /** Whether it can use object stores and shared volumes as sources and sinks. */
  readonly supportsStores?: boolean;
  /**
   * The delivery capability with which it writes to a store, unless the sink declares one. By default, repeated records
   * appear more than once.
   */
  readonly storeSinkCapability?: FlowEnd;
  /**
   * The Java package into which a shaded build of the system's connector relocates the client's classes. The workload
   * gets client properties for both the plain and the shaded build.
   */
  readonly shadedPackage?: string;
}

/** A workload that reads from a source or writes to a sink. */
export interface FlowClient extends FlowOptions {
  /** Its construct path, for messages. */
  readonly path: string;
  /** Its name. It is also the name of its user. */
  readonly name: string;
  /** The prop that sets its name, for hints. By default it is `processorName`. */
  readonly nameProp?: string;
  /** Its Kubernetes namespace. */
  readonly namespaceName: string;
  /** Its pods, for network policies. */
  readonly peer: INetworkPolicyPeer;
  /** Its delivery guarantee. */
  readonly delivery: Delivery;
  /** Postpones a grant to `peer` until it has a plan. */
  whenPlanned(grant: () => void): void;
}

/** How a client writes to a sink. */
export interface SinkUse {
  /** The delivery capability. */
  readonly end: FlowEnd;
  /**
   * The transaction timeout in seconds.
   * @default - the longest timeout that the other system allows, if it is known
   */
  readonly transactionSeconds?: number;
  /**
   * The longest transaction timeout that the other system allows, in seconds. Needed if the sink does not define it.
   * @default - the limit that the sink defines
   */
  readonly longestTransactionSeconds?: number;
}

/** The connection of a client: the flow for the rules, and the mounted files. */
export interface FlowConnection {
  readonly flow: FlowPlan;
  /** How many readers can share the work, such as the partitions of a topic; undefined if unknown. */
  readonly partitionCount?: number;
  /**
   * The cluster; undefined for an external source or sink. All connections of a client to one cluster have the same
   * object.
   */
  readonly server?: FlowServer;
  /** The database or keyspace, if the source or sink is one. */
  readonly database?: FlowDatabase;
  /** The object store or shared volume, if the source or sink is one. */
  readonly store?: StoreRequest;
  /** Secrets with credentials and trusted certificates. */
  readonly secrets: SecretMountPlan[];
  /** ConfigMaps with client properties. */
  readonly configMaps: ConfigMapMountPlan[];
}
