// One broker on Strimzi with two idle clients: `web` has a certificate, and `legacy` a password.
import { App, Chart, Size } from 'cdk8s';
import { Cpu, Deployment, ImagePullPolicy } from 'cdk8s-plus-27';
import { KAFKA_VERSION, OPERATOR_NAMESPACE, STRIMZI_VERSION } from './release';
import { KubeObject } from '../../../harness/kubernetes/api';
import {
  KafkaAuthentication,
  KafkaCluster,
  KafkaOperation,
  KafkaResource,
  Platform,
  PodSecurity,
  RemovalPolicy,
  Risk,
  Rule,
  StrimziOperator,
} from 'cdk8s-data';

export const NAMESPACE = 'strimzi-options';
export const CLUSTER = 'events';
export const PASSWORD_PORT = 9096;
export const ANONYMOUS_PORT = 9097;
/** The only node that the affinity permits. */
export const NODE = 'node-2';

export type Client = 'web' | 'legacy';

export interface StrimziDeclaration {
  readonly hasListeners?: boolean;
  /** Whether the topics `team-notes` and `team-drafts` are removed. Only the second has `RemovalPolicy.DESTROY`. */
  readonly lacksTopics?: boolean;
  readonly lacksLegacyUser?: boolean;
  /** Whether the cluster has its default settings, which delete no topic, and three separate controllers. */
  readonly hasDefaults?: boolean;
}

const LISTENER_PROPS = {
  addedListeners: [
    { name: 'password', port: PASSWORD_PORT, tls: false },
    { name: 'anonymous', port: ANONYMOUS_PORT, tls: false, anonymous: true },
  ],
  acceptedRisks: [Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED].map((rule) =>
    Risk.accept(rule, 'the legacy client has no TLS'),
  ),
};

export function declare({ hasListeners, lacksTopics, lacksLegacyUser, hasDefaults }: StrimziDeclaration): KubeObject[] {
  const app = new App();
  // On two cores, Java's optimizing compiler (C2) delays each start.
  const pods = { environment: { JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1' } };
  Platform.onPrem({ kubernetesVersion: '1.34', pods }).applyTo(app);
  const chart = new Chart(app, 'kafka', { namespace: NAMESPACE });
  const events = KafkaCluster.development(chart, CLUSTER, {
    version: KAFKA_VERSION,
    operator: StrimziOperator.existing({
      version: STRIMZI_VERSION,
      namespaceName: OPERATOR_NAMESPACE,
      watches: [NAMESPACE],
    }),
    combined: !hasDefaults,
    ...(hasDefaults ? { controllers: 3 } : { config: { 'delete.topic.enable': 'true' } }),
    resources: { memory: { request: Size.mebibytes(768), limit: Size.gibibytes(1) } },
    pods: { nodeAffinity: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [NODE] }] },
    ...(hasListeners && LISTENER_PROPS),
  });
  events.addTopic('team-facts', { partitions: 1 });
  if (!lacksTopics) {
    events.addTopic('team-notes', { partitions: 1 });
    if (!hasDefaults) events.addTopic('team-drafts', { partitions: 1, removalPolicy: RemovalPolicy.DESTROY });
  }
  const web = events.grantConnect(idleClient(chart, 'web'));
  web.allow(KafkaResource.topicPrefix('team-'), [KafkaOperation.ALL]);
  web.allow(KafkaResource.group('readers'), [KafkaOperation.ALL]);

  const legacy = idleClient(chart, 'legacy');
  if (!lacksLegacyUser) {
    events.addUser('legacy', { authentication: KafkaAuthentication.scram() }).allowConsume('team-facts', 'readers');
  }
  if (hasListeners) {
    for (const { name } of LISTENER_PROPS.addedListeners) events.admitToListener(legacy, name);
  }
  return chart.toJson();
}

function idleClient(chart: Chart, name: Client): Deployment {
  const client = new Deployment(chart, name, {
    replicas: 1,
    metadata: { name },
    podMetadata: { labels: { client: name } },
  });
  client.addContainer({
    image: `docker.io/apache/kafka:${KAFKA_VERSION.version}`,
    imagePullPolicy: ImagePullPolicy.IF_NOT_PRESENT,
    command: ['bash', '-c', 'sleep infinity & trap "exit 0" TERM; wait'],
    envVariables: { KAFKA_JVM_PERFORMANCE_OPTS: { value: '-XX:+UseSerialGC -XX:TieredStopAtLevel=1' } },
    resources: { cpu: { request: Cpu.millis(10) }, memory: { limit: Size.gibibytes(1) } },
    securityContext: { user: 1000, group: 1000, readOnlyRootFilesystem: false },
  });
  PodSecurity.restrict(client);
  return client;
}
