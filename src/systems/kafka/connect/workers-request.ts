import { ConnectPlugin } from './plugins';
import { FlowConnection } from '../../../core/flow/flow-client';
import { MetricsRequest } from '../../../core/metrics/metrics';
import { AcceptedRisk, PodOptions, GuaranteeFacts, SitePlan } from '../../../core/plan';
import { ResourceRequest } from '../../../core/props/resources';

/** The checked props of a `KafkaConnect`. */
export interface WorkersRequest {
  readonly path: string;
  readonly name: string;
  /** The workers' group, and the first part of their topics. */
  readonly group: string;
  /** The replication factor of their topics, if they may create these themselves. */
  readonly topicReplicationFactor?: number;
  readonly namespaceName: string;
  readonly replicas: number;
  readonly onStrimzi: boolean;
  /** The version of the Kafka cluster. */
  readonly version: string;
  /** The workers as a client of the Kafka cluster. */
  readonly kafka: Pick<FlowConnection, 'secrets' | 'configMaps' | 'server'>;
  readonly guarantees: GuaranteeFacts;
  readonly site: SitePlan;
  readonly image?: string;
  readonly imageRegistry?: string;
  readonly plugins: ConnectPlugin[];
  readonly config?: Record<string, string>;
  readonly resources: ResourceRequest;
  readonly metrics?: MetricsRequest;
  readonly pods?: PodOptions;
  readonly acceptedRisks: AcceptedRisk[];
}
