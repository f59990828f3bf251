import { Chart } from 'cdk8s';
import { IConstruct } from 'constructs';
import { KafkaClientOptions } from './clients/client-properties';
import { KafkaClients } from './clients/kafka-clients';
import { KafkaGrantOptions, KafkaTopic, KafkaTopicOptions } from './kafka-topic';
import { KafkaUser, KafkaUserOptions } from './kafka-user';
import { GrantOptions } from '../../workloads/cluster/clients/grant-options';
import { ShareOptions } from '../../workloads/cluster/clients/share-options';

/**
 * Kafka as its clients see it: a `KafkaCluster`, or the result of `KafkaCluster.existing()`. **On an existing cluster
 * without `acls`, a grant limits nothing.** It connects the workload, which then has all permissions of its login.
 */
export interface IKafkaCluster extends IConstruct {
  /** Its name in this program. */
  readonly clusterName: string;
  /** The namespace of its objects. */
  readonly namespaceName: string;
  /** Its topics and clients. @internal */
  readonly _clients: KafkaClients;

  /** Declares a topic. On an existing cluster it is created only with `admin`. */
  addTopic(name: string, options: KafkaTopicOptions): KafkaTopic;

  /** Declares a user. On an existing cluster, it stands for the cluster's `login`, or for the one in `options`. */
  addUser(name: string, options?: KafkaUserOptions): KafkaUser;

  /** Returns the bootstrap servers for a user. */
  bootstrapServers(user?: KafkaUser): string;

  /** Returns the properties of a Java client. */
  clientProperties(user?: KafkaUser, options?: KafkaClientOptions): Record<string, string>;

  /**
   * Returns the file with the CA certificate in the containers that are connected as a user, for the values of a chart.
   */
  caFile(user: KafkaUser): string;

  /** Connects a workload as a user. */
  connect(workload: IConstruct, user: KafkaUser, options?: GrantOptions): void;

  /** Connects a workload with all options of a grant, but adds no permissions. Returns its user. */
  grantConnect(workload: IConstruct, options?: KafkaGrantOptions): KafkaUser;

  /**
   * Admits pods that are no workloads of this program in the network policy. An existing cluster has no such policy, so
   * nothing is written for it.
   */
  admit(peer: IConstruct, user?: KafkaUser): void;

  /** Provides the credentials and the properties of a user in the namespace of a chart. */
  share(user: KafkaUser, chart: Chart, options?: ShareOptions): void;
}
