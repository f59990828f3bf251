import { App, Chart, Size, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import {
  DataStorage,
  KafkaAuthentication,
  KafkaCluster,
  KafkaTopic,
  KafkaTopicOptions,
  KafkaVersion,
  Platform,
} from '../../../src';

export interface Events {
  /** The options of topics by name. @default - 12 partitions for each topic */
  readonly topics?: Record<string, Partial<KafkaTopicOptions>>;
  /** The topics that the Deployment `shop` writes to. @default - there is no such Deployment */
  readonly shopWrites?: string[];
  /** Whether the user `report` with a password exists. */
  readonly report?: boolean;
  /** The consumer group of the user `report`. */
  readonly group?: string;
  readonly revoked?: string[];
  readonly config?: Record<string, string>;
}

/** Returns the manifests of a Kafka cluster with topics and users. */
export function events({
  topics = { orders: {} },
  shopWrites = [],
  report,
  group = 'report',
  revoked = [],
  config,
}: Events = {}): any[] {
  const chart = new Chart(new App(), 'kafka', { namespace: 'orders' });
  const cluster = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 4,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    platform: Platform.onPrem({ kubernetesVersion: '1.34' }),
    config,
  });
  const declared = new Map<string, KafkaTopic>();
  for (const [name, options] of Object.entries(topics)) {
    declared.set(name, cluster.addTopic(name, { partitions: 12, ...options }));
  }
  if (shopWrites.length > 0) {
    const shop = new Deployment(chart, 'shop', { containers: [{ image: 'registry.example.com/shop:1.0' }] });
    for (const name of shopWrites) declared.get(name)!.grantProduce(shop);
  }
  if (report) cluster.addUser('report', { authentication: KafkaAuthentication.scram() }).allowConsume('orders', group);
  for (const principal of revoked) cluster.revoke(principal);
  return Testing.synth(chart);
}
